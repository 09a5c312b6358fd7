/** Answers a story's questions about a trace: what a message says, where it comes from, and whether it is late. */
import { groupBy } from "../../base/group-by";
import { listed } from "../../base/text/shown";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { RAFT_NUMBERS, type Numbers } from "../../engine/trace/numbers";
import type { MessagePhrases, RequestPhrase } from "../../explain/message-phrases";
import { pictureOf } from "../../explain/pictures";
import { TraceIndex } from "../../explain/trace-index";

export type Arrival = EventOf<"deliver" | "return">;

interface OfCall {
  call: number;
}

export function isArrival(event: TraceEvent): event is Arrival {
  return event.kind === "deliver" || event.kind === "return";
}

export class StoryRun extends TraceIndex {
  readonly numbers: Numbers = pictureOf(this.run.protocol).numbers ?? RAFT_NUMBERS;
  readonly states = this.eventsOf("state");
  private readonly byCall = groupBy(this.events, (event) => ("call" in event ? event.call : undefined));
  private readonly late = new Set<TraceEvent>();

  constructor(readonly phrases: MessagePhrases) {
    super(phrases.events);
    this.findLate();
  }

  names(nodes: readonly NodeId[]): string {
    return listed([...new Set(nodes)].map(this.name));
  }

  ofCall<Kind extends TraceEvent["kind"]>(kind: Kind, { call }: OfCall): EventOf<Kind>[] {
    return this.byCall.get(call)!.filter((event): event is EventOf<Kind> => event.kind === kind);
  }

  sendOf({ call }: OfCall): EventOf<"send"> {
    return this.calls.get(call)!.send;
  }

  request(event: OfCall): RequestPhrase {
    return this.phrases.request(this.sendOf(event));
  }

  reply(answer: EventOf<"answer"> | undefined): ReturnType<MessagePhrases["reply"]> {
    return answer === undefined ? {} : this.phrases.reply(answer, this.sendOf(answer));
  }

  /** If copies of a request got several replies, the trace doesn't say which of them arrived. */
  answerOf(arrival: EventOf<"return">): EventOf<"answer"> | undefined {
    const answers = this.ofCall("answer", arrival).filter(({ n }) => n < arrival.n);
    return answers.length === 1 ? answers[0] : undefined;
  }

  originOf(arrival: Arrival): TraceEvent | undefined {
    return arrival.kind === "deliver" ? this.sendOf(arrival) : this.answerOf(arrival);
  }

  stateBefore(node: NodeId, { n }: TraceEvent): EventOf<"state"> | undefined {
    return this.states.findLast((state) => state.server === node && state.n < n);
  }

  /** Returns the servers that share a log with this one. */
  groupOf(server: NodeId): readonly NodeId[] {
    return this.run.facts.groups?.find(({ servers }) => servers.includes(server))?.servers ?? this.ids;
  }

  isLate(event: TraceEvent): boolean {
    return this.late.has(event);
  }

  /** A message is late if a newer one has overtaken it, or if its receiver has since moved beyond the call's term. */
  private findLate(): void {
    const newest = new Map<string, number>();
    for (const arrival of this.events.filter(isArrival)) {
      const { kind, server, from } = arrival;
      const send = this.sendOf(arrival);
      const link = `${kind} ${from} ${server}`;
      const { term = this.stateBefore(send.server, send)?.term ?? Infinity } = this.request(send);
      const state = this.groupOf(server).includes(from) ? this.stateBefore(server, arrival) : undefined;
      const isOutdated = state !== undefined && state.term > term && !this.isUpTo(state, send);
      if (isOutdated || send.n < (newest.get(link) ?? 0)) this.late.add(arrival);
      newest.set(link, Math.max(send.n, newest.get(link) ?? 0));
    }
  }

  /** A turn's `state` event comes after its sends, even if the change came first. */
  private isUpTo(state: EventOf<"state">, send: EventOf<"send">): boolean {
    return state.n < send.n || this.turnOf(state) === this.turnOf(send);
  }
}
