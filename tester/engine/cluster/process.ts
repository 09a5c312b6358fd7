/**
 * The tester's record of one process of a simulated cluster: a server or a clerk, with its realm (the isolated context
 * that its code runs in).
 */
import type { Effect, EventIn, Mailbox } from "../runtime/mailbox";
import type { EventLoop } from "../runtime/event-loop";
import type { NodeId } from "../trace/event";
import type { Luck } from "../sim/unlucky-draw";

export type { Effect } from "../runtime/mailbox";

/** The result of `start`, as the server returned it. */
export interface Started {
  index: number;
  term: number;
  isLeader: boolean;
}

export class Process {
  /** The number of times that the process has booted. */
  incarnation = 0;
  /** The current realm, or undefined while the process is down. */
  realm: Mailbox | undefined;
  paused = false;
  /** Whether the process is paused as soon as a timer comes due. This survives a crash. */
  pausesAtTimer = false;
  /** Totals for the whole run: the timers set, and the visible effects (sends, saves, replies and applies). */
  timersSet = 0;
  visibleEffects = 0;

  /**
   * How far the process's clock is ahead of the run's clock. This survives a crash, so that its clock never goes
   * backward.
   */
  aheadUs = 0;

  /** The service above the replica runs slowly until this time. */
  slowUntilUs = 0;

  /** The luck that the realm gets before its next event. */
  newLuck: Readonly<Luck> | undefined;

  /** The realm's timers and immediates, or undefined while the process is down. */
  loop: EventLoop | undefined;
  /** The events that arrived during a pause, in arrival order. */
  readonly inbox: EventIn[] = [];
  /** Maps the run's call numbers to the realm's call numbers. */
  readonly calls = new Map<number, number>();
  /** The highest timer number and call number that the realm has used. It may use each number only once. */
  lastTimer = 0;
  lastCall = 0;

  /**
   * The call to `start` that hasn't returned yet. Only in a language with threads can the call still be open after its
   * event. `term` replaces the term that the call returns.
   */
  starting: { answer?: Started; term?: number } | undefined;

  /** Decides, for each event, whether the process crashes during it. */
  crashPlan: CrashPlan | undefined;

  constructor(readonly id: NodeId) {}

  get isUp(): boolean {
    return this.realm !== undefined;
  }

  get isRunning(): boolean {
    return this.isUp && !this.paused;
  }

  /**
   * Advances the process's clock, and its timers with it.
   *
   * @param alongside processes whose clocks jump too. Their timers aren't moved, so to them they just seem to fire
   *   late.
   */
  runAhead(us: number, alongside: readonly Process[]): void {
    for (const process of new Set([this, ...alongside])) process.aheadUs += us;
    this.loop?.skip(us);
  }

  /** Discards the state that a crash destroys. */
  clear(): void {
    this.realm?.ended?.();
    this.realm = undefined;
    this.paused = false;
    this.slowUntilUs = 0;
    this.newLuck = undefined;
    this.starting = undefined;
    this.crashPlan = undefined;
    this.loop?.clearAll();
    this.loop = undefined;
    this.inbox.length = 0;
    this.calls.clear();
    this.lastTimer = 0;
    this.lastCall = 0;
  }
}

/**
 * Chooses where a server crashes. It gets the effects of each event in order, and returns how many of them happen
 * before the crash, or undefined if the server survives the event.
 */
export type CrashPlan = (effects: readonly Effect[]) => number | undefined;
