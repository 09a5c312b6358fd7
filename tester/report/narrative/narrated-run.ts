/**
 * An index of a run's trace for the code that writes its narrative (its account in sentences). It answers what a
 * message says, where it came from, and whether it arrived late.
 *
 * An RPC is four events with the same `call` number: `send` and `deliver` for the request, and `answer` and `return`
 * for the reply. A `state` event records a server's term and whether it leads.
 */
import { listed } from "../../base/text/shown";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { RAFT_NUMBERS, type Numbers } from "../../engine/trace/numbers";
import { pictureOf } from "../../explain/pictures";
import { TraceIndex } from "../../explain/trace-index";
import { describeClientRequest } from "../../explain/wording/clerks/operations";
import type { MessagePhrases, ReplyPhrase, RequestPhrase } from "../../explain/wording/story/phrases";

export type Arrival = EventOf<"deliver" | "return">;

interface CallEvent {
  call: number;
}

export function isArrival(event: TraceEvent): event is Arrival {
  return event.kind === "deliver" || event.kind === "return";
}

export class NarratedRun extends TraceIndex {
  /** The protocol's words for a term and an index. */
  readonly numbers: Numbers = pictureOf(this.run.protocol).numbers ?? RAFT_NUMBERS;
  readonly states = this.eventsOf("state");
  private readonly late = new Set<TraceEvent>();

  /** @param slowUs a message that was overtaken is late only if it took this long */
  constructor(
    readonly phrases: MessagePhrases,
    private readonly slowUs = 0,
    items?: TraceIndex["items"],
  ) {
    super(phrases.events, items);
    this.findLate();
  }

  names(nodes: readonly NodeId[]): string {
    return listed([...new Set(nodes)].map(this.name));
  }

  sendOf({ call }: CallEvent): EventOf<"send"> {
    return this.calls.get(call)!.send;
  }

  /** Returns what an RPC's request says, in words. A clerk's request is described by the operation that it serves. */
  request(event: CallEvent): RequestPhrase {
    const send = this.sendOf(event);
    const operation = send.server < this.servers ? undefined : this.eventsOf("invoke", send.server, 0, send.n).at(-1);
    return operation === undefined ? this.phrases.request(send) : { text: describeClientRequest(send, operation) };
  }

  /** Returns what a reply says, or an empty phrase if there was none. */
  reply(answer: EventOf<"answer"> | undefined): ReplyPhrase {
    return answer === undefined ? {} : this.phrases.reply(answer, this.sendOf(answer));
  }

  /**
   * Returns the event that sent a reply. Returns undefined if copies of the request got several replies, because the
   * trace doesn't say which of them arrived.
   */
  answerOf(arrival: EventOf<"return">): EventOf<"answer"> | undefined {
    const answers = this.eventsOfCall("answer", arrival).filter(({ n }) => n < arrival.n);
    return answers.length === 1 ? answers[0] : undefined;
  }

  /** Returns the event that sent an arriving request or reply. */
  originOf(arrival: Arrival): TraceEvent | undefined {
    return arrival.kind === "deliver" ? this.sendOf(arrival) : this.answerOf(arrival);
  }

  stateBefore(node: NodeId, { n }: TraceEvent): EventOf<"state"> | undefined {
    return this.states.findLast((state) => state.server === node && state.n < n);
  }

  /** Returns the sender's term when it sent a message, or Infinity if it has none. */
  termAsOf(send: EventOf<"send" | "answer">): number {
    return (
      this.states.findLast((state) => state.server === send.server && this.isStateAsOf(state, send))?.term ?? Infinity
    );
  }

  /** Returns the servers that share a log with this one. */
  groupOf(server: NodeId): readonly NodeId[] {
    return this.run.facts.groups?.find(({ servers }) => servers.includes(server))?.servers ?? this.ids;
  }

  /** Whether a message arrives after a newer, different one on its link, or is outdated. */
  isLate(event: TraceEvent): boolean {
    return this.late.has(event);
  }

  private findLate(): void {
    const newest = new Map<string, EventOf<"send">>();
    for (const arrival of this.events.filter(isArrival)) {
      const send = this.sendOf(arrival);
      const link = `${arrival.kind} ${arrival.from} ${arrival.server}`;
      const other = newest.get(link) ?? send;
      const isOvertaken = send.atUs < other.atUs && send.args !== other.args && arrival.atUs - send.atUs >= this.slowUs;
      if (isOvertaken || this.isOutdated(arrival, send)) this.late.add(arrival);
      if (send.n >= other.n) newest.set(link, send);
    }
  }

  /** Whether the receiver has moved beyond the call's term since it began, or has won without this reply. */
  private isOutdated(arrival: Arrival, send: EventOf<"send">): boolean {
    const { kind, server, from } = arrival;
    const state = this.stateBefore(server, arrival);
    if (state === undefined || !this.groupOf(server).includes(from) || this.isStateAsOf(state, send)) return false;
    const { election, term = this.termAsOf(send) } = this.request(send);
    // `election === "ask"` marks a request for a vote.
    return state.term > term || (kind === "return" && election === "ask" && state.isLeader);
  }

  /**
   * Whether a state change happened no later than a send. A turn's `state` event is recorded after its sends, even if
   * the change came first.
   */
  private isStateAsOf(state: EventOf<"state">, send: TraceEvent): boolean {
    return state.n < send.n || this.turnOf(state) === this.turnOf(send);
  }
}
