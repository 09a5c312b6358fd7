/** One server or clerk inside a live cluster's process: its sandbox (realm), its timers and its disk. */
import { endOfEvent } from "../../base/platform/end-of-event";
import { EventLoop, type LoopClock } from "../../engine/runtime/event-loop";
import type { Effect, EventIn, Mailbox } from "../../engine/runtime/mailbox";
import type { NodeId } from "../../engine/trace/event";
import type { FromNode, KillTrap } from "../node-messages";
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
  sendOutput: (output: FromNode) => void;
  /** Queues work behind the events that are waiting. */
  later: (work: () => Promise<void>) => void;
}

export class LiveNode {
  /**
   * The time from which new timers count. It stands still between saves, so that timers that are set together expire
   * together.
   */
  private readonly timerClock: LoopClock;
  private readonly loop: EventLoop;
  private readonly delaysUs = new Map<number, number>();
  private killTrap: KillTrap | undefined;

  constructor(
    private readonly id: NodeId,
    private readonly realm: Mailbox,
    private readonly services: NodeServices,
  ) {
    const { clock, later } = services;
    this.timerClock = { nowUs: clock.nowUs, at: clock.at.bind(clock), cancel: clock.cancel.bind(clock) };
    this.loop = new EventLoop(this.timerClock, () => later(() => this.runRound()));
  }

  /** Makes the process kill itself right after the RPC reply that `trap` selects. */
  trap(trap: KillTrap): void {
    this.killTrap = trap;
  }

  /**
   * Handles one event. The event is recorded before its effects are performed, so no other node can see an effect that
   * the record lacks.
   */
  async turn(event: EventIn, more: Pick<RecordedTurn, "call" | "incarnation"> = {}): Promise<void> {
    const { clock, record, disk } = this.services;
    // Events and effects are tuples that start with their kind, such as `["fire", timer]` and `["save", state,
    // snapshot]`.
    if (event[0] === "fire") this.delaysUs.delete(event[1]);
    else this.loop.beforeInput();
    const atUs = clock.nowUs;
    this.realm.deliver(atUs, event);
    await endOfEvent();
    const effects = this.realm.collect();
    const count = effects.filter(([kind]) => kind === "save").length;
    // The disk's count of saves once these are done. After a kill, comparing it with the disk shows which effects
    // happened.
    const saves = count === 0 || disk === undefined ? undefined : disk.number + count;
    record.append({ kind: "turn", atUs, node: this.id, event, effects, saves, ...more });
    this.perform(atUs, effects);
  }

  /** Runs one round of the event loop. Waiting messages come before the next one, so that timers can't starve them. */
  private async runRound(): Promise<void> {
    do {
      const timer = this.loop.next();
      if (timer === undefined) return;
      await this.turn(["fire", timer]);
    } while (this.loop.isAmidRound);
    this.services.later(() => this.runRound());
  }

  /** Performs effects in order. A message that comes after a save isn't sent until the state is on disk. */
  private perform(atUs: number, effects: readonly Effect[]): void {
    let outgoing: Effect[] = [];
    const hasSave = effects.some(([kind]) => kind === "save");
    const shouldKillAfterAnswer = this.killTrap === "answer" || (this.killTrap !== undefined && hasSave);
    const flush = (): void => {
      if (outgoing.length > 0)
        this.services.sendOutput({ node: this.id, atUs, effects: outgoing, timers: [...this.delaysUs] });
      if (shouldKillAfterAnswer && outgoing.some(([kind]) => kind === "answer")) process.kill(process.pid, "SIGKILL");
      outgoing = [];
    };
    this.timerClock.nowUs = this.services.clock.nowUs;
    for (const effect of effects) {
      if (effect[0] === "arm") this.arm(effect[1], effect[2]);
      else if (effect[0] === "disarm") this.disarm(effect[1]);
      else if (effect[0] === "save") {
        flush();
        this.services.disk?.save(effect[1], effect[2]);
        this.timerClock.nowUs = this.services.clock.nowUs;
      } else outgoing.push(effect);
    }
    flush();
  }

  private arm(timer: number, delayUs: number): void {
    this.delaysUs.set(timer, delayUs);
    if (this.delaysUs.size > TIMERS_REPORTED) this.delaysUs.delete(this.delaysUs.keys().next().value!);
    this.loop.set(timer, delayUs);
  }

  private disarm(timer: number): void {
    this.loop.clear(timer);
    this.delaysUs.delete(timer);
  }
}
