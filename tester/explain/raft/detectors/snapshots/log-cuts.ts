/**
 * Checks that log compaction keeps the entries after the snapshot, and the term of the last discarded entry (Raft §7).
 */
import type { EventOf } from "../../../../engine/trace/event";
import { mayCarryMore, type ObservedEntry } from "../../message";
import { isSettled } from "../../observed-node";
import { lastIndex, termOfEntry, type SavedState } from "../../saved-state";
import { Detector, type Scene } from "../detector";
import type { SnapshotMistake } from "../mistakes";

export class LogCuts extends Detector {
  /**
   * Checks a save whose log starts at a later index than the previous save's log. A log's `base` and `baseTerm` are the
   * index and term of the last entry that its snapshot covers.
   */
  check(save: EventOf<"save">, logBefore: SavedState, logAfter: SavedState, scene: Scene): void {
    if (isOwnSnapshot(scene, logBefore)) this.checkOwnCompaction(save, logBefore, logAfter);
    else if (isInstalledInPause(scene, logBefore, logAfter) && lastIndex(logAfter) < lastIndex(logBefore)) {
      this.blame("snapshot-replaces-its-prefix", save, discardedEntries(logBefore, logAfter), {
        index: logAfter.base,
      });
    }
  }

  private checkOwnCompaction(save: EventOf<"save">, logBefore: SavedState, logAfter: SavedState): void {
    const index = logAfter.base;
    const term = termOfEntry(logBefore, index);
    if (term === undefined) return;
    if (logAfter.baseTerm !== term) {
      this.blame(
        "positions-count-the-snapshot",
        save,
        { kind: "compacts-with-wrong-term", index, term, wrongTerm: logAfter.baseTerm },
        { index },
      );
    }
    const rest = logBefore.entries.slice(index - logBefore.base);
    if (isPrefix(rest, logAfter.entries)) return;
    this.blame(
      "snapshot-replaces-its-prefix",
      save,
      {
        kind: "compaction-changes-entries",
        index,
        oldEnd: lastIndex(logBefore),
        hasFewer: logAfter.entries.length < rest.length,
      },
      { index },
    );
  }
}

export function discardedEntries(logBefore: SavedState, logAfter: SavedState): SnapshotMistake {
  return {
    kind: "matching-entries-discarded",
    index: logAfter.base,
    oldEnd: lastIndex(logBefore),
    newEnd: lastIndex(logAfter),
  };
}

function isPrefix(prefix: readonly ObservedEntry[], log: readonly ObservedEntry[]): boolean {
  return prefix.every(({ term, command }, i) => log[i]?.term === term && log[i].command === command);
}

/**
 * Whether only the server's own snapshot can have shortened the log in this turn. That is not so if the log in memory
 * has unsaved changes, or if the turn handled a reply, events that queued up during a pause (`waited`), or a request
 * that may remove entries.
 */
function isOwnSnapshot({ turn: { trigger, waited }, node, call }: Scene, logBefore: SavedState): boolean {
  if (trigger.kind === "return" || waited.length > 0) return false;
  if (trigger.kind !== "deliver") return isSettled(node);
  if (!isSettled(node, trigger.call) || (call !== undefined && mayCarryMore(call.request))) return false;
  const request = call?.request;
  return request?.kind !== "install" && (request?.kind !== "append" || request.prevLogIndex >= lastIndex(logBefore));
}

/**
 * Whether a snapshot that matches the log arrived during a pause. The log must also end in the sender's term, so that
 * no other queued message can have removed its entries.
 */
function isInstalledInPause({ turn, world }: Scene, logBefore: SavedState, logAfter: SavedState): boolean {
  return turn.waited.some((each) => {
    const request = each.kind === "deliver" ? world.requestOf(each) : undefined;
    if (request?.kind !== "install" || request.lastIncludedIndex !== logAfter.base) return false;
    return (
      termOfEntry(logBefore, logAfter.base) === request.lastIncludedTerm &&
      logBefore.entries.at(-1)?.term === request.term
    );
  });
}
