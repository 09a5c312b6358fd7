/** One server or clerk inside a live cluster's process: its sandbox (realm), its timers and its disk. */
import { endOfEvent } from "../../base/platform/end-of-event";
import type { Effect, EventIn, Mailbox } from "../../engine/realm/mailbox";
import type { Scheduled } from "../../engine/sim/simulator";
import type { NodeId } from "../../engine/trace/event";
import type { FromNode, Trap } from "../frame";
import type { RecordedTurn, RecordWriter } from "../record/record";
import type { SavedFile } from "./saved-file";
import type { WallClock } from "./wall-clock";

/** The maximum number of timers that a node reports to the switchboard. */
const TIMERS_REPORTED = 8;

export interface NodeServices {
  clock: WallClock;
  record: RecordWriter;
  /** Undefined for a clerk. */
  disk: SavedFile | undefined;
  /** Sends effects to the switchboard immediately, without queuing them. */
  tell: (told: FromNode) => void;
  /** Queues the event for a timer that has fired. */
  later: (event: EventIn) => void;
}

export class LiveNode {
  private readonly timers = new Map<number, Scheduled>();

  private readonly delaysUs = new Map<number, number>();
  private trapped: Trap | undefined;

  constructor(
    private readonly id: NodeId,
    private readonly realm: Mailbox,
    private readonly around: NodeServices,
  ) {}

  trap(trap: Trap): void {
    this.trapped = trap;
  }

  /**
   * Handles one event. The event is recorded before its effects are performed, so no other node can see an effect that the record
   * lacks.
   */
  async turn(event: EventIn, more: Pick<RecordedTurn, "call" | "incarnation"> = {}): Promise<void> {
    const { clock, record, disk } = this.around;
    // Skip a timer that was canceled while its event was queued.
    if (event[0] === "fire" && !this.timers.delete(event[1])) return;
    if (event[0] === "fire") this.delaysUs.delete(event[1]);
    const atUs = clock.nowUs;
    this.realm.deliver(atUs, event);
    await endOfEvent();
    const effects = this.realm.collect();
    const count = effects.filter(([kind]) => kind === "save").length;
    const saves = count === 0 || disk === undefined ? undefined : disk.number + count;
    record.append({ kind: "turn", atUs, node: this.id, event, effects, saves, ...more });
    this.perform(atUs, effects);
  }

  /** Performs effects in order. A message that comes after a save isn't sent until the state is on disk. */
  private perform(atUs: number, effects: readonly Effect[]): void {
    let seen: Effect[] = [];
    const saves = effects.some(([kind]) => kind === "save");
    const isCaught = this.trapped === "answer" || (this.trapped !== undefined && saves);
    const tell = (): void => {
      if (seen.length > 0) this.around.tell({ node: this.id, atUs, effects: seen, timers: [...this.delaysUs] });
      if (isCaught && seen.some(([kind]) => kind === "answer")) process.kill(process.pid, "SIGKILL");
      seen = [];
    };
    for (const effect of effects) {
      if (effect[0] === "arm") this.arm(effect[1], effect[2]);
      else if (effect[0] === "disarm") this.disarm(effect[1]);
      else if (effect[0] === "save") {
        tell();
        this.around.disk?.save(effect[1], effect[2]);
      } else seen.push(effect);
    }
    tell();
  }

  private arm(timer: number, delayUs: number): void {
    const { clock, later } = this.around;
    this.delaysUs.set(timer, delayUs);
    if (this.delaysUs.size > TIMERS_REPORTED) this.delaysUs.delete(this.delaysUs.keys().next().value!);
    this.timers.set(
      timer,
      clock.after(delayUs, () => later(["fire", timer])),
    );
  }

  private disarm(timer: number): void {
    const scheduled = this.timers.get(timer);
    if (scheduled !== undefined) this.around.clock.cancel(scheduled);
    this.timers.delete(timer);
    this.delaysUs.delete(timer);
  }
}
