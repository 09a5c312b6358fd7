/** `start` takes a command only on a leader, and the command gets the term that `start` returned (Raft §5.3). */
import { brief } from "../../../../engine/trace/brief";
import type { EventOf, JsonText, NodeId } from "../../../../engine/trace/event";
import { lastIndex } from "../../saved-state";
import type { Scene } from "../../world";
import { Detector, firstIn } from "../detector";

export class StartPromises extends Detector {
  /** How often leaders have taken each command. */
  readonly timesTaken = new Map<JsonText, number>();
  /** By server and command: what `start` returned for the commands that no save has shown yet. */
  private readonly promises = new Map<NodeId, Map<JsonText, EventOf<"started">>>();

  protected override onSave(save: EventOf<"save">, { now, world, turn }: Scene): void {
    const own = this.promises.get(now.id);
    if (turn.trigger.kind === "start") own?.delete(turn.trigger.command);
    const log = world.read(save.state);
    if (own === undefined || log === undefined) return;
    for (const [command, { index, term }] of own) {
      const at = log.entries.findIndex((entry) => entry.command === command);
      if (at < 0) continue;
      own.delete(command);
      // The index proves nothing: the log may have lost entries before it since.
      if (log.entries[at].term === term || turn.waited.length > 0) continue;
      const what = `${this.name(now.id)} has taken ${brief(command)} at index ${index} in term ${term}, and saves it at index ${log.base + 1 + at} as of term ${log.entries[at].term}`;
      this.report("start-keeps-its-word", save, [now.id], what, { index });
    }
  }

  override end(scene: Scene): void {
    const { trigger } = scene.turn;
    const started = firstIn(scene.turn, "started");
    if (trigger.kind !== "start" || started === undefined) return;
    if (started.isLeader) this.notePromise(trigger.command, started);
    else this.checkNotTaken(trigger, scene);
  }

  private notePromise(command: JsonText, started: EventOf<"started">): void {
    const times = this.timesTaken.get(command) ?? 0;
    this.timesTaken.set(command, times + 1);
    if (times === 0) {
      const own = this.promises.get(started.server) ?? new Map<JsonText, EventOf<"started">>();
      this.promises.set(started.server, own.set(command, started));
    } else {
      // Two entries with the same command can't be told apart.
      for (const own of this.promises.values()) own.delete(command);
    }
  }

  private checkNotTaken(start: EventOf<"start">, { turn, now, before }: Scene): void {
    if (turn.isCut || before.disk === undefined || now.disk === undefined) return;
    const index = lastIndex(now.disk);
    if (index !== lastIndex(before.disk) + 1 || now.disk.entries.at(-1)?.command !== start.command) return;
    const what = `${this.name(now.id)} says that it doesn't lead and can't take a command, and saves it at index ${index} all the same`;
    this.report("start-keeps-its-word", start, [now.id], what, { index });
  }
}
