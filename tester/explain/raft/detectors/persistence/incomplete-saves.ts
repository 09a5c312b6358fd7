/**
 * Checks that a save doesn't drop what the last save had and the server still holds. A save in the background may lag
 * behind the server's memory, but not behind an earlier save.
 */
import type { EventOf } from "../../../../engine/trace/event";
import type { Remembered } from "../../memory";
import { lastIndex, logEnd, type SavedState } from "../../saved-state";
import type { Scene } from "../../world";
import { Detector } from "../detector";

export class IncompleteSaves extends Detector {
  protected override onSave(save: EventOf<"save">, has: SavedState, { now: { disk: had }, turn, world }: Scene): void {
    // The fields are known only between turns, and a server may undo a change between two saves of one turn.
    if (had === undefined || turn.effects.some(({ kind, n }) => kind === "save" && n > save.n)) return;
    const around = [world.memory.before(turn.trigger), world.memory.after(turn)];
    const always = (holds: (fields: Remembered) => boolean | undefined): boolean => around.every(holds);
    const { term, votedFor } = had;
    const index = lastIndex(had);
    if (lastIndex(has) < index && always(({ log }) => log?.has(logEnd(had)))) {
      const did = `still has index ${index} in memory, but saves a log that ends at index ${lastIndex(has)}`;
      this.blame("saved-before-answered", save, did, { index, subcase: "incomplete-save" });
    }
    const isVoteGone = has.term === term && has.votedFor === null && typeof votedFor === "number";
    if (isVoteGone && always((fields) => fields.votedFor === votedFor)) {
      const did = `still has its vote for ${this.name(votedFor)} in term ${term} in memory, but saves its state without it`;
      this.blame("saved-before-answered", save, did, { term, subcase: "incomplete-save" });
    }
  }
}
