/**
 * Checks that a rejected AppendEntries changes nothing, and that a successful one removes only conflicts (Raft §5.3).
 */
import { mayBeInMemory } from "../../memory";
import type { AppendRequest } from "../../message";
import { isSettledAround } from "../../observed-node";
import type { RaftFindings } from "../../rule";
import { savedEntry, lastIndex, termOfEntry, type SavedState } from "../../saved-state";
import { firstEffectOf, Detector, answerOf, type Answered, type Scene } from "../detector";
import type { LogMistake } from "../mistakes";
import { findingDetails, type AppendSuccess } from "./append-success";

export class LogAfterAppend extends Detector {
  constructor(
    findings: RaftFindings,
    private readonly successes: AppendSuccess,
  ) {
    super(findings);
  }

  /**
   * Compares the saved log before and after a turn that handled an AppendEntries. The saves show the request's effect
   * only if the disk matched the log in memory both times, so the guards skip a server with unsaved changes.
   */
  override end(scene: Scene): void {
    const { turn, node, before, world } = scene;
    const append = answeredAppendIn(scene);
    const logBefore = before.disk;
    const logAfter = node.disk;
    if (append === undefined || logBefore === undefined || logAfter === undefined) return;
    const savesLate = this.successes.lagging.has(node.id) || !isSettledAround(node, append.call);
    if (savesLate || !mayBeInMemory(logAfter, world.memory.after(turn))) return;
    const { isSuccess } = append;
    if (isSuccess === false) this.checkRefusal(append, logBefore, logAfter);
    const isSaved = firstEffectOf(turn, "save") !== undefined;
    if (isSuccess === true && isSaved && before.term <= append.request.term)
      this.checkLength(append, logBefore, logAfter);
  }

  /** Reports a rejection after which the log has a new entry with the term of one of the rejected entries. */
  private checkRefusal(append: Answered<AppendRequest>, logBefore: SavedState, logAfter: SavedState): void {
    const { prevLogIndex: prev, entries } = append.request;
    const changed = logAfter.entries.findIndex((entry, i) => {
      const index = logAfter.base + 1 + i;
      return (
        index > logBefore.base &&
        termOfEntry(logBefore, index) !== entry.term &&
        entries.some((sent) => sent.term === entry.term)
      );
    });
    if (changed < 0) return;
    const entry = { index: logAfter.base + 1 + changed, term: logAfter.entries[changed].term };
    const mistake: LogMistake = {
      kind: "rejected-entry-saved",
      from: append.answer.to,
      request: append.request,
      entry,
    };
    this.blame("refusal-changes-nothing", append.answer, mistake, findingDetails(append, prev + 1));
  }

  /**
   * Checks the log's last index after a success. After a conflict, the log must end where the request does. Otherwise
   * it must end where the longer of the old log and the request does.
   */
  private checkLength(append: Answered<AppendRequest>, logBefore: SavedState, logAfter: SavedState): void {
    const { prevLogIndex: prev, entries } = append.request;
    const sentEnd = prev + entries.length;
    const oldEnd = lastIndex(logBefore);
    const newEnd = lastIndex(logAfter);
    const from = append.answer.to;
    const conflict = entries.findIndex(({ term }, i) => (savedEntry(logBefore, prev + 1 + i)?.term ?? term) !== term);
    const hasConflict = conflict >= 0;
    const hadMore = oldEnd > sentEnd;
    if (hasConflict && hadMore && newEnd > sentEnd) {
      const mistake: LogMistake = { kind: "entries-kept-after-conflict", from, index: prev + 1 + conflict };
      this.blame("conflicts-removed", append.answer, mistake, findingDetails(append, sentEnd + 1));
    } else if (newEnd > Math.max(oldEnd, sentEnd)) {
      const mistake: LogMistake = { kind: "log-too-long", from, oldEnd, newEnd, sentEnd };
      this.blame("entries-stored-as-sent", append.answer, mistake, findingDetails(append, sentEnd + 1));
    } else if (!hasConflict && hadMore && newEnd < oldEnd && sentEnd >= logBefore.base) {
      const mistake: LogMistake = { kind: "matching-entries-cut", from, oldEnd, newEnd, sentEnd };
      this.blame("matching-entries-kept", append.answer, mistake, findingDetails(append, newEnd + 1));
    }
  }
}

/**
 * Returns the AppendEntries that started this turn, if the turn ran to completion and its first reply is to that
 * request.
 */
export function answeredAppendIn(scene: Scene): Answered<AppendRequest> | undefined {
  const { turn, call, received } = scene;
  const answer = firstEffectOf(turn, "answer");
  if (turn.isCut || received?.kind !== "append" || answer?.call !== call!.send.call) return undefined;
  return { ...answerOf(answer, scene)!, request: received };
}
