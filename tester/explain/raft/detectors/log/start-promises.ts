/**
 * Checks that `start` accepts a command only on a leader, and that the entry gets the returned index and term (Raft
 * §5.3).
 */
import { getOrInsert } from "../../../../base/get-or-insert";
import type { EventOf, JsonText, NodeId } from "../../../../engine/trace/event";
import { lastIndex, type SavedState } from "../../saved-state";
import { Detector, firstEffectOf, type Scene } from "../detector";
import type { LogMistake } from "../mistakes";

export class StartPromises extends Detector {
  /** The result of `start` on a leader, for each command that was passed to `start` only once. */
  private readonly returned = new Map<JsonText, EventOf<"started">>();
  /** The results of `start` for commands that haven't appeared in a save yet, by server and command. */
  private readonly unsavedStartsByServer = new Map<NodeId, Map<JsonText, EventOf<"started">>>();

  protected override onSave(save: EventOf<"save">, log: SavedState, { node, turn }: Scene): void {
    const unsavedStarts = this.unsavedStartsByServer.get(node.id);
    if (unsavedStarts === undefined) return;
    for (const [command, { index, term, n }] of unsavedStarts) {
      const at = log.entries.findIndex((entry) => entry.command === command);
      if (at < 0) continue;
      unsavedStarts.delete(command);
      // Compare only the term. The index proves nothing, because the log may have lost earlier entries in the meantime.
      if (log.entries[at].term === term || turn.waited.length > 0) continue;
      this.blame(
        "start-keeps-its-word",
        save,
        {
          kind: "started-entry-moved",
          command,
          promised: { index, term },
          saved: { index: log.base + 1 + at, term: log.entries[at].term },
        },
        { index, ranAt: [n] },
      );
    }
  }

  /** A leader only appends to its log, so a command stays at its index for as long as the server is leader. */
  protected override onApply(apply: EventOf<"apply">, { node }: Scene): void {
    const { command, index } = apply;
    const started = this.returned.get(command);
    if (started?.server !== node.id || started.n < node.bootAt || !node.isLeader || started.term !== node.term) return;
    if (started.index === index || index !== node.applied + 1) return;
    const mistake: LogMistake = { kind: "applied-at-other-index", command, promised: started.index, index };
    this.blame("start-keeps-its-word", started, mistake, { index, ranAt: [started.n, apply.n] });
  }

  override end(scene: Scene): void {
    const { trigger } = scene.turn;
    const started = firstEffectOf(scene.turn, "started");
    if (trigger.kind !== "start" || started === undefined) return;
    if (!started.isLeader) return this.checkRefusedStart(trigger, scene);
    // Two entries with the same command can't be told apart.
    if (scene.world.timesStarted(trigger.command) !== 1) return;
    this.returned.set(trigger.command, started);
    getOrInsert(this.unsavedStartsByServer, started.server, () => new Map()).set(trigger.command, started);
  }

  /**
   * Reports a `start` that refuses a command but appends it anyway. A turn that ended early (`isCut`) proves nothing.
   */
  private checkRefusedStart(start: EventOf<"start">, { turn, node, before }: Scene): void {
    if (turn.isCut || before.disk === undefined || node.disk === undefined) return;
    const index = lastIndex(node.disk);
    if (index !== lastIndex(before.disk) + 1 || node.disk.entries.at(-1)?.command !== start.command) return;
    this.blame("start-keeps-its-word", start, { kind: "refused-command-saved", index }, { index });
  }
}
