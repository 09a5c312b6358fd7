/** Checks that a follower removes from its memory only entries that conflict with its leader's (Raft §5.3). */
import type { LogInMemory } from "../../memory";
import { endOfAppend, type AppendRequest } from "../../message";
import { Detector, type Scene } from "../detector";
import type { LogMistake } from "../mistakes";
import { findingDetails } from "./append-success";
import { answeredAppendIn } from "./log-after-append";

export class RemovedEntries extends Detector {
  /**
   * Compares the log in memory, which is known only in a replay that recorded the server's fields, before and after an
   * AppendEntries. The request must be the only possible cause: no events queued up during a pause (`turn.waited`), and
   * no earlier request is unanswered (`isAlone`).
   */
  override end(scene: Scene): void {
    const { turn, world } = scene;
    const append = turn.waited.length === 0 ? answeredAppendIn(scene) : undefined;
    if (append === undefined || !append.call.delivery!.isAlone) return;
    const logBefore = world.memory.before(turn.trigger).log;
    const logAfter = world.memory.after(turn).log;
    if (logBefore === undefined || logAfter === undefined) return;
    const { request, answer, isSuccess } = append;
    if (logAfter.lastIndex >= lastUndisputed(request, logBefore)) return;
    const cut = { from: answer.to, oldEnd: logBefore.lastIndex, newEnd: logAfter.lastIndex };
    const details = findingDetails(append, logAfter.lastIndex + 1);
    if (isSuccess === false) {
      const mistake: LogMistake = { kind: "cut-on-rejection", ...cut, prevLogIndex: request.prevLogIndex };
      this.blame("refusal-changes-nothing", answer, mistake, details);
    } else {
      const mistake: LogMistake = { kind: "cut-without-conflict", ...cut };
      this.blame("matching-entries-kept", answer, mistake, details);
    }
  }
}

/** Returns the index before the first entry that the request contradicts, or else the end of the log. */
function lastUndisputed(request: AppendRequest, log: LogInMemory): number {
  const { prevLogTerm, entries } = request;
  const first = endOfAppend(request) - entries.length;
  const terms = [prevLogTerm, ...entries.map(({ term }) => term)];
  const conflict = terms.findIndex((term, i) => first + i > 0 && (log.termOfIndex(first + i) ?? term) !== term);
  return conflict < 0 ? log.lastIndex : first + conflict - 1;
}
