/**
 * Checks that a save doesn't drop what the last save had and the server still holds. A save in the background may lag
 * behind the server's memory, but not behind an earlier save.
 */
import type { EventOf } from "../../../../engine/trace/event";
import type { FieldsInMemory } from "../../memory";
import { lastIndex, logEnd, type SavedState } from "../../saved-state";
import { Detector, type Scene } from "../detector";
import type { PersistenceMistake } from "../mistakes";

export class IncompleteSaves extends Detector {
  protected override onSave(
    save: EventOf<"save">,
    savedAfter: SavedState,
    { node: { disk: savedBefore }, turn, world }: Scene,
  ): void {
    // The fields are known only between turns, and a server may undo a change between two saves of one turn.
    if (savedBefore === undefined || turn.effects.some(({ kind, n }) => kind === "save" && n > save.n)) return;
    const memoryBeforeAndAfter = [world.memory.before(turn.trigger), world.memory.after(turn)];
    const holdsThroughout = (holds: (fields: FieldsInMemory) => boolean | undefined) =>
      memoryBeforeAndAfter.every(holds);
    const { term, votedFor } = savedBefore;
    const index = lastIndex(savedBefore);
    if (lastIndex(savedAfter) < index && holdsThroughout(({ log }) => log?.has(logEnd(savedBefore)))) {
      const mistake: PersistenceMistake = { kind: "save-lacks-entry", index, savedEnd: lastIndex(savedAfter) };
      this.blame("saved-before-answered", save, mistake, { index, subcase: "incomplete-save" });
    }
    const isVoteGone = savedAfter.term === term && savedAfter.votedFor === null && typeof votedFor === "number";
    if (isVoteGone && holdsThroughout((fields) => fields.votedFor === votedFor)) {
      const mistake: PersistenceMistake = { kind: "save-lacks-vote", term, votedFor };
      this.blame("saved-before-answered", save, mistake, { term, subcase: "incomplete-save" });
    }
  }
}
