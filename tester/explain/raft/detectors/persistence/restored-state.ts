/** Checks that a restarted server continues with the state that it saved (§5.5). */
import type { EventOf } from "../../../../engine/trace/event";
import { lastIndex, type SavedState } from "../../saved-state";
import { Detector, type Scene } from "../detector";

export class RestoredState extends Detector {
  override end({ node, turn }: Scene): void {
    // `booted` is the saved state that the server booted with, if it can be read. `isCut` means that the boot didn't
    // finish.
    if (turn.trigger.kind !== "boot" || turn.isCut || node.booted === undefined) return;
    const { term } = node.booted;
    if (node.term >= term) return;
    this.blame(
      "restored-as-saved",
      turn.trigger,
      { kind: "term-not-restored", savedTerm: term, term: node.term },
      { term },
    );
  }

  /** If the first save after a restart lacks something, the server didn't restore it. */
  protected override onSave(save: EventOf<"save">, savedNow: SavedState, { node }: Scene): void {
    if (node.incarnation === 1 || node.hasSaved) return;
    const savedAtBoot = node.booted;
    // The log may rightly differ if it has a new snapshot, or if a leader's request since the boot may have truncated
    // it.
    if (savedAtBoot === undefined || savedNow.base !== savedAtBoot.base || node.intactUpTo < lastIndex(savedAtBoot))
      return;
    const ranAt = [node.bootAt, save.n];
    if (lastIndex(savedNow) < lastIndex(savedAtBoot)) {
      return this.blame(
        "restored-as-saved",
        save,
        { kind: "log-not-restored", index: lastIndex(savedAtBoot), savedEnd: lastIndex(savedNow) },
        { index: lastIndex(savedAtBoot), ranAt },
      );
    }
    const changed = savedAtBoot.entries.findIndex(({ term }, i) => savedNow.entries[i].term !== term);
    if (changed >= 0) {
      const index = savedAtBoot.base + 1 + changed;
      this.blame(
        "restored-as-saved",
        save,
        {
          kind: "entry-not-restored",
          index,
          savedTerm: savedAtBoot.entries[changed].term,
          term: savedNow.entries[changed].term,
        },
        { index, ranAt },
      );
    }
  }
}
