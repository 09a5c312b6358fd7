/**
 * Checks that a leader's snapshot replaces the entries it covers. Later entries may stay only if the log matches
 * (Figure 13).
 */
import type { EventOf } from "../../../../engine/trace/event";
import { parseJson } from "../../../../engine/trace/json-text";
import type { InstallRequest } from "../../message";
import { listsIn } from "../../reading/json";
import { lastIndex, termOfEntry, type SavedState } from "../../saved-state";
import type { Seen } from "../../seen";
import type { Scene } from "../../world";
import { Detector, firstIn } from "../detector";
import { discardedEntriesText } from "./log-cuts";

export class InstalledSnapshots extends Detector {
  override end({ now, before, call, turn }: Scene): void {
    if (turn.isCut || turn.trigger.kind !== "deliver" || call?.request?.kind !== "install") return;
    const [had, has, save] = [before.disk, now.disk, firstIn(turn, "save")];
    if (had === undefined || has === undefined || save === undefined || before.term > call.request.term) return;
    if (hasEntries(call.send)) return;
    this.check({ save, had, has }, call.request, now);
  }

  private check(change: DiskChange, request: InstallRequest, { id, applied }: Seen): void {
    const { save, had, has } = change;
    const { lastIncludedIndex: index, lastIncludedTerm: term } = request;
    // The server has applied entries that its disk lacks, so its saved log doesn't show what it had in memory.
    if (lastIndex(had) < applied && applied > index) return;
    if (has.base === had.base || has.base !== index) return;
    if (has.baseTerm !== term) {
      const what = `${this.name(id)} treats index ${index}, the last one that a snapshot covers, as an entry with term ${has.baseTerm}, but its term is ${term}`;
      this.report("positions-count-the-snapshot", save, [id], what, { index });
    }
    this.checkLaterEntries(change, term);
  }

  private checkLaterEntries({ save, had, has }: DiskChange, term: number): void {
    const index = has.base;
    const own = termOfEntry(had, index);
    if (own === term && lastIndex(has) < lastIndex(had)) {
      const what = discardedEntriesText(this.name(save.server), had, has);
      this.report("snapshot-replaces-its-prefix", save, [save.server], what, { index });
    } else if (own !== undefined && own !== term && lastIndex(has) > index) {
      const what = `${this.name(save.server)} keeps entries after index ${index}, although its entry at that index has a different term than the snapshot`;
      this.report("snapshot-replaces-its-prefix", save, [save.server], what, { index });
    }
  }
}

/** The first save of a turn, and the saved log before and after that turn. */
interface DiskChange {
  save: EventOf<"save">;
  had: SavedState;
  has: SavedState;
}

/** Whether a message that carries a snapshot also carries the entries after it. */
function hasEntries({ args }: EventOf<"send">): boolean {
  return listsIn(parseJson(args)).some(({ items }) => items.some(([, item]) => typeof item === "object"));
}
