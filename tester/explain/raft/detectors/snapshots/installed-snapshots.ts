/**
 * Checks that a leader's snapshot replaces the entries it covers. Later entries may stay only if the log matches
 * (Figure 13).
 */
import type { EventOf } from "../../../../engine/trace/event";
import { parseJson } from "../../../../engine/trace/json-text";
import type { InstallRequest } from "../../message";
import type { ObservedNode } from "../../observed-node";
import { listsIn } from "../../parsing/json";
import { lastIndex, termOfEntry, type SavedState } from "../../saved-state";
import { Detector, firstEffectOf, type Scene } from "../detector";
import { discardedEntries } from "./log-cuts";

export class InstalledSnapshots extends Detector {
  /** The service must get a snapshot only if it hasn't applied that far yet (Raft §7). */
  protected override onApplySnapshot(apply: EventOf<"applySnapshot">, { node, turn }: Scene): void {
    const { index } = apply;
    if (index > node.applied || turn.trigger.kind === "boot" || node.applied === 0) return;
    this.blame(
      "old-snapshots-ignored",
      apply,
      { kind: "old-snapshot-delivered", index, applied: node.applied },
      { index },
    );
  }

  /**
   * Compares the saved log before and after a turn that handled a current InstallSnapshot and ran to completion (not
   * `isCut`). A log's `base` and `baseTerm` are the index and term of the last entry that its snapshot covers.
   */
  override end({ node, before, call, received, turn }: Scene): void {
    if (turn.isCut || received?.kind !== "install") return;
    const logBefore = before.disk;
    const logAfter = node.disk;
    const save = firstEffectOf(turn, "save");
    if (logBefore === undefined || logAfter === undefined || save === undefined || before.term > received.term) return;
    if (hasEntries(call!.send)) return;
    this.check({ save, logBefore, logAfter }, received, node);
  }

  private check(change: DiskChange, request: InstallRequest, { applied }: ObservedNode): void {
    const { save, logBefore, logAfter } = change;
    const { lastIncludedIndex: index, lastIncludedTerm: term } = request;
    // The server has applied entries that its disk lacks, so its saved log doesn't show what it had in memory.
    if (lastIndex(logBefore) < applied && applied > index) return;
    // Continue only if this turn installed this snapshot.
    if (logAfter.base === logBefore.base || logAfter.base !== index) return;
    if (logAfter.baseTerm !== term) {
      this.blame(
        "positions-count-the-snapshot",
        save,
        { kind: "installs-wrong-term", index, term, wrongTerm: logAfter.baseTerm },
        { index },
      );
    }
    this.checkLaterEntries(change, term);
  }

  private checkLaterEntries({ save, logBefore, logAfter }: DiskChange, term: number): void {
    const index = logAfter.base;
    const ownTerm = termOfEntry(logBefore, index);
    if (ownTerm === term && lastIndex(logAfter) < lastIndex(logBefore)) {
      this.blame("snapshot-replaces-its-prefix", save, discardedEntries(logBefore, logAfter), { index });
    } else if (ownTerm !== undefined && ownTerm !== term && lastIndex(logAfter) > index) {
      this.blame("snapshot-replaces-its-prefix", save, { kind: "conflict-outlasts-install", index }, { index });
    }
  }
}

/** The first save of a turn, and the saved log before and after that turn. */
interface DiskChange {
  save: EventOf<"save">;
  logBefore: SavedState;
  logAfter: SavedState;
}

/** Whether a message that carries a snapshot also carries the entries after it. */
function hasEntries({ args }: EventOf<"send">): boolean {
  return listsIn(parseJson(args)).some(({ items }) => items.some(([, item]) => typeof item === "object"));
}
