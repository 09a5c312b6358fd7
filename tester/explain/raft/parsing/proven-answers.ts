/**
 * Finds the replies that must have been a yes or a no, judging by what the servers did next. This assumes a correct
 * program. replies.ts uses them to infer which field of a student's reply holds the verdict.
 */
import { isTrigger } from "../../../engine/trace/turns";
import type { EventOf, JsonText, NodeId, TraceEvent } from "../../../engine/trace/event";
import type { RaftRequest } from "../message";
import type { Evidence } from "./evidence";

type RequestOf = (call: number) => RaftRequest | undefined;

/** Returns, for each call whose outcome is proven, whether its reply was a yes. */
export function findProvenAnswers(
  events: readonly TraceEvent[],
  requestOf: RequestOf,
  evidence: Evidence,
): ReadonlyMap<number, boolean> {
  const prover = new Prover(requestOf, evidence);
  for (const event of events) prover.see(event);
  for (const call of prover.doubtful) prover.isYes.delete(call);
  return prover.isYes;
}

class Prover {
  readonly isYes = new Map<number, boolean>();
  /** The calls whose duplicates got different replies. We can't tell which reply the sender acted on. */
  readonly doubtful = new Set<number>();
  private readonly replies = new Map<number, JsonText>();
  /** The event that started each server's current turn. */
  private readonly triggers = new Map<NodeId, TraceEvent>();
  /**
   * The latest AppendEntries whose reply arrived, keyed by `leader follower`. It is removed at the leader's next send.
   */
  private readonly returned = new Map<string, number>();

  constructor(
    private readonly requestOf: RequestOf,
    private readonly evidence: Evidence,
  ) {}

  see(event: TraceEvent): void {
    if (!("server" in event)) return;
    if (isTrigger(event)) this.triggers.set(event.server, event);
    if (event.kind === "return" && this.requestOf(event.call)?.kind === "append") {
      this.returned.set(`${event.server} ${event.from}`, event.call);
    }
    if (event.kind === "state" || event.kind === "apply") this.seeProgress(event);
    if (event.kind === "answer") this.seeAnswer(event);
    if (event.kind === "send") this.seeSend(event);
  }

  /** A reply was a yes if it makes its receiver win the election or apply an entry. */
  private seeProgress(event: EventOf<"state" | "apply">): void {
    const trigger = this.triggers.get(event.server);
    if (trigger?.kind !== "return") return;
    const request = this.requestOf(trigger.call);
    const wins = event.kind === "state" && event.isLeader && request?.kind === "vote" && request.term === event.term;
    if (wins || (event.kind === "apply" && request?.kind === "append")) this.isYes.set(trigger.call, true);
  }

  /** A server in a later term must have refused to vote. */
  private seeAnswer({ call, reply, n }: EventOf<"answer">): void {
    if ((this.replies.get(call) ?? reply) !== reply) this.doubtful.add(call);
    this.replies.set(call, reply);
    const request = this.requestOf(call);
    if (request?.kind === "vote" && (this.evidence.at(n).term ?? 0) > request.term) this.isYes.set(call, false);
  }

  /** If a leader lowers prevLogIndex, its previous request was rejected. */
  private seeSend({ server, to, call }: EventOf<"send">): void {
    const before = this.returned.get(`${server} ${to}`);
    if (before === undefined) return;
    this.returned.delete(`${server} ${to}`);
    const last = this.requestOf(before);
    const next = this.requestOf(call);
    const isSameTerm = last?.kind === "append" && next?.kind === "append" && next.term === last.term;
    if (isSameTerm && next.prevLogIndex < last.prevLogIndex) this.isYes.set(before, false);
  }
}
