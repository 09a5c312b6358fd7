/** A candidate that hears from the leader of its term becomes a follower (Raft §5.2). */
import type { AppendRequest } from "../../message";
import { termOfEntry, type Saved } from "../../saved-state";
import type { Scene } from "../../world";
import { Detector, firstIn } from "../detector";

export class CandidateYields extends Detector {
  override end({ turn, now, call, before, world }: Scene): void {
    if (turn.trigger.kind !== "deliver" || call?.request?.kind !== "append") return;
    const answer = firstIn(turn, "answer");
    if (answer?.call !== turn.trigger.call) return;
    const { term, prevLogIndex } = call.request;
    const reply = world.replyOf(answer);
    if (reply.yes !== false || before.term !== term || !now.stood.has(term) || now.led.has(term)) return;
    if ((prevLogIndex > 0 && reply.term === undefined) || !hasPrevious(before.disk, call.request)) return;
    const what = `${this.name(now.id)}, a candidate of term ${term}, refuses the AppendEntries of ${this.name(call.send.server)}, which leads that term`;
    this.report("candidate-yields", answer, [now.id, call.send.server], what, { term });
  }
}

/** Whether the log surely has the entry before the new ones. If not, the refusal may be right. */
function hasPrevious(log: Saved | undefined, { prevLogIndex, prevLogTerm }: AppendRequest): boolean {
  return log !== undefined && (prevLogIndex <= log.base || termOfEntry(log, prevLogIndex) === prevLogTerm);
}
