/** Checks that a server saves its whole state before it answers, and restores it after a crash (Raft, Figure 2). */
import type { EventOf } from "../../../engine/trace/event";
import type { InstallRequest } from "../message";
import type { ObservedNode, ObservedCall } from "../observed-node";
import { lastIndex, logEnd, type SavedState } from "../saved-state";
import { Detector, type Answered, type Scene } from "./detector";
import type { FieldsInMemory } from "../memory";
import type { PersistenceMistake } from "./mistakes";

/** Checks that a server saves its term, its vote and a leader's snapshot before it replies (Raft §5.5). */
export class SavedBeforeAnswered extends Detector {
  /** The event in which a server entered a term, keyed by `server term`. */
  private readonly enteredAt = new Map<string, number>();

  protected override onState({ server, term, n }: EventOf<"state">, { before }: Scene): void {
    if (term > before.term) this.enteredAt.set(`${server} ${term}`, n);
  }

  protected override onAnswer({ answer, call, request, term, isSuccess }: Answered, { node }: Scene): void {
    const { id, disk } = node;
    if (disk === undefined) return;
    if (term !== undefined && term > disk.term) {
      this.blame(
        "saved-before-answered",
        answer,
        { kind: "term-unsaved", to: answer.to, term },
        { peer: answer.to, term, subcase: "unsaved-term", ranAt: [this.enteredAt.get(`${id} ${term}`) ?? answer.n] },
      );
    }
    if (request.kind === "vote" && isSuccess === true && disk.term === request.term && disk.votedFor === null) {
      this.blame(
        "saved-before-answered",
        answer,
        { kind: "vote-unsaved", to: answer.to, term: request.term },
        { peer: answer.to, term: request.term, subcase: "unsaved-vote" },
      );
    }
    if (request.kind === "install") this.checkSnapshot(answer, call, request, node);
  }

  private checkSnapshot(
    answer: EventOf<"answer">,
    call: ObservedCall,
    request: InstallRequest,
    node: ObservedNode,
  ): void {
    const disk = node.disk!;
    const index = request.lastIncludedIndex;
    const isOld = (call.delivery?.before.term ?? 0) > request.term;
    // Nothing needs saving if the request is from an old term, the saved log already reaches the index, or the server
    // hasn't applied the snapshot.
    if (isOld || lastIndex(disk) >= index || node.applied < index) return;
    this.blame(
      "saved-before-answered",
      answer,
      { kind: "snapshot-unsaved", to: answer.to, index, savedEnd: disk.base },
      { peer: answer.to, index, subcase: "unsaved-snapshot" },
    );
  }
}

/**
 * Checks that a save doesn't drop what the last save had and the server still holds. A save in the background may lag
 * behind the server's memory, but not behind an earlier save.
 */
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

/** Checks that a restarted server continues with the state that it saved (§5.5). */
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
