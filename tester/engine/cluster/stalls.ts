/**
 * Stalls expose races in programs with threads: one thread is held at a scheduling point, such as a lock, while the
 * rest of its server keeps running (docs/internals/search.md#stalls). This file decides which threads are held, and
 * when they are released.
 *
 * A segment is the code that a thread runs up to a scheduling point, and a pass is one execution of a segment. Stalls
 * come in rounds, each under a policy that chooses them. Every round and stall has a number, so that a replay can
 * repeat only some of them. A round's number is a multiple of `NUMBERS_PER_ROUND`, and its stalls have the numbers
 * between that and the next multiple.
 */
import type { Effect, EventIn, CodeSegment } from "../runtime/mailbox";
import type { Stream } from "../sim/random";
import type { RunClock } from "../sim/simulator";
import type { NodeId } from "../trace/event";
import { isStall, NUMBERS_PER_ROUND, roundOf, type ReachedLock } from "../trace/stalls";
import type { Recorder } from "../trace/trace";
import type { Process } from "./process";

type ReleaseCondition = (event: EventIn, effects: readonly Effect[]) => boolean;

function onEffect(matches: (effect: Effect) => boolean): ReleaseCondition {
  return (_, effects) => effects.some(matches);
}

/**
 * For each kind of stall, the test of whether a later turn (the server's handling of one event) ends it. `term` waits
 * for the server to report a new state as a non-leader, and `elected` for it to become leader.
 */
const RELEASE_CONDITIONS = {
  request: ([kind]) => kind === "request" || kind === "start",
  reply: ([kind]) => kind === "reply",
  save: onEffect(([kind]) => kind === "save"),
  apply: onEffect(([kind]) => kind === "apply" || kind === "applySnapshot"),
  snapshot: onEffect((effect) => effect[0] === "applySnapshot" || (effect[0] === "save" && effect[2] !== undefined)),
  term: onEffect((effect) => effect[0] === "state" && !effect[2]),
  elected: onEffect((effect) => effect[0] === "state" && effect[2]),
} satisfies Record<string, ReleaseCondition>;

/**
 * What a stall waits for. With `idle`, it ends when the server's other threads are blocked. With `overtaken`, it ends
 * when another thread has passed the same point. With `end`, only {@link Stalls.releaseAll} ends it.
 */
export type Until = keyof typeof RELEASE_CONDITIONS | "idle" | "overtaken" | "end";

/** The rule that chooses stalls for a while. */
export interface StallPolicy {
  /** Seeds the choices. */
  draw: number;
  servers: readonly NodeId[];
  /** Whether to stall a thread. `pass` counts the server's passes through this segment, from 1. */
  wants: (segment: CodeSegment, at: { server: NodeId; pass: number; rng: Stream }) => boolean;
  /** Each stall waits for a random one of these. */
  untils: readonly Until[];
}

/**
 * A policy considers only the first few passes through each segment, so that a busy segment is no likelier than a rare
 * one.
 */
const PASSES_MAX = 3;

/** A thread that holds a lock may block its whole server, so it is released after a few heartbeats at the latest. */
const WITH_LOCK_MAX_US = 250_000;

interface Stall {
  number: number;
  server: Process;
  point: number;
  until: Until;
  /** True until the end of the turn in which it began. */
  isNew: boolean;
  /** Whether the thread is to be released at the end of its server's next turn. */
  isDue: boolean;
}

/** Returns the number of a new stall for the thread in this segment, if it gets one. */
type StallChooser = (server: NodeId, segment: CodeSegment) => number | undefined;

interface StallsOptions {
  sim: RunClock;
  record: Recorder;
  rng: Stream;
  /**
   * If set, only these stalls happen. It may also list rounds to play without a stall. By default, all rounds are
   * played, and the policies choose the stalls.
   */
  only: readonly number[] | undefined;
  turn: (server: Process, event: EventIn) => void | Promise<void>;
}

export class Stalls {
  /** Whether a round has begun. From then on, realms report their scheduling points. */
  isOn = false;
  /**
   * The value of `only` that would repeat this run: the number of each stall so far, and of each round that has had no
   * stall.
   */
  readonly played: number[] = [];
  /** The locks that threads have reached since the first round, by their points. */
  readonly locks = new Map<number, ReachedLock>();
  private round = 0;
  private policy: StallPolicy | undefined;
  private chooser: StallChooser | undefined;
  /** The number of passes under the current policy, by server and segment. */
  private readonly passes = new Map<string, number>();
  private readonly activeStalls = new Set<Stall>();
  /**
   * The stall numbers that have been drawn, whether or not a stall followed. A number that comes up again is ignored,
   * so that each number identifies one pass.
   */
  private readonly drawnNumbers = new Set<number>();

  constructor(private readonly options: StallsOptions) {}

  /** The servers that have a stalled thread. */
  get servers(): NodeId[] {
    return [...this.activeStalls].map(({ server }) => server.id);
  }

  /** Whether the run's edits choose the rounds and the stalls. */
  get areListed(): boolean {
    return this.options.only !== undefined;
  }

  /**
   * Returns false if the run's edits leave this round out.
   *
   * @param count the round's position in its audit, from 1
   */
  beginRound(count: number): boolean {
    const round = count * NUMBERS_PER_ROUND;
    if (this.options.only?.every((number) => roundOf(number) !== round)) return false;
    this.isOn = true;
    this.round = round;
    this.played.push(round);
    return true;
  }

  /** Replaces the policy, or removes it. Threads that are already stalled stay so. */
  setPolicy(policy: StallPolicy | undefined): void {
    this.policy = policy;
    this.passes.clear();
  }

  /**
   * Lets `chooser` pick the stalls, instead of rounds and policies. Such a stall lasts until it is released explicitly.
   */
  setChooser(chooser: StallChooser): void {
    this.isOn = true;
    this.chooser = chooser;
  }

  /** Returns the server whose thread a stall holds, if it still does. */
  serverOf(number: number): NodeId | undefined {
    return [...this.activeStalls].find((stall) => stall.number === number)?.server.id;
  }

  releaseOne(number: number): void {
    for (const stall of this.activeStalls) if (stall.number === number) this.release(stall);
  }

  /** Returns the number of a new stall for the thread that is in this segment, or 0 if the thread may continue. */
  choose(server: Process, segment: CodeSegment): number {
    const drawn = this.draw(server.id, segment);
    if (segment.endsAtLock) this.getOrAddLock(segment).isTried ||= drawn !== undefined;
    if (drawn !== undefined) return this.beginStall({ ...drawn, server, point: segment.point }, segment);
    for (const stall of this.activeStalls)
      // This thread passes the point freely, so it overtakes any thread of its server that is stalled there.
      stall.isDue ||= stall.until === "overtaken" && stall.server === server && stall.point === segment.point;
    return 0;
  }

  private getOrAddLock({ point, isInReplica, describe }: CodeSegment): ReachedLock {
    if (!this.locks.has(point)) this.locks.set(point, { place: describe().place, isInReplica, isTried: false });
    return this.locks.get(point)!;
  }

  /**
   * Decides whether the thread in this segment is stalled, and returns the stall's number and what it waits for. The
   * number depends only on the round, the policy, the segment and the pass, so it stays the same if a replay leaves out
   * other stalls.
   */
  private draw(id: NodeId, segment: CodeSegment): Pick<Stall, "number" | "until"> | undefined {
    const { policy, options } = this;
    const chosen = this.chooser?.(id, segment);
    if (chosen !== undefined) return { number: chosen, until: "end" };
    if (!policy?.servers.includes(id)) return undefined;
    const pass = (this.passes.get(`${id} ${segment.key}`) ?? 0) + 1;
    if (pass > PASSES_MAX) return undefined;
    this.passes.set(`${id} ${segment.key}`, pass);
    const rng = options.rng.restart(policy.draw, segment.key, policy.servers.indexOf(id) * PASSES_MAX + pass);
    const number = this.round + rng.int(1, NUMBERS_PER_ROUND - 1);
    const until = rng.pick(policy.untils);
    if (this.drawnNumbers.has(number)) return undefined;
    this.drawnNumbers.add(number);
    // A policy's choice depends on the earlier stalls, so `only` overrules it. The policy still has to see the segment.
    const policyWantsStall = policy.wants(segment, { server: id, pass, rng });
    return (options.only?.includes(number) ?? policyWantsStall) ? { number, until } : undefined;
  }

  private beginStall(drawn: Omit<Stall, "isNew" | "isDue">, segment: CodeSegment): number {
    const { sim, record } = this.options;
    const stall = { ...drawn, isNew: true, isDue: drawn.until === "idle" };
    this.activeStalls.add(stall);
    // A stall's number implies its round, so the round's first stall replaces the round's own number in the list.
    if (!isStall(this.played.at(-1)!)) this.played.pop();
    this.played.push(stall.number);
    record({ kind: "stall", server: stall.server.id, stall: stall.number, ...segment.describe() });
    if (segment.holdsLock) sim.after(WITH_LOCK_MAX_US, () => this.release(stall));
    return stall.number;
  }

  /** Releases the threads that were waiting for such a turn. */
  afterTurn(server: Process, event: EventIn, effects: readonly Effect[]): void {
    const conditions: Partial<Record<Until, ReleaseCondition>> = RELEASE_CONDITIONS;
    for (const stall of this.activeStalls) {
      if (stall.server !== server) continue;
      if (stall.isDue || (!stall.isNew && conditions[stall.until]?.(event, effects))) this.release(stall);
      stall.isNew = false;
    }
  }

  /** Releases all threads, by default the latest first. */
  releaseAll(order?: "earliest first"): void {
    const all = [...this.activeStalls];
    for (const stall of order === "earliest first" ? all : all.reverse()) this.release(stall);
  }

  /** Releases a thread in a turn of its own. On a paused server, that waits for the next turn or {@link releaseAll}. */
  private release(stall: Stall): void {
    const { sim, record, turn } = this.options;
    stall.isDue = true;
    sim.after(0, () => {
      if (stall.server.paused || !this.activeStalls.delete(stall)) return;
      record({ kind: "unstall", server: stall.server.id, stall: stall.number });
      return turn(stall.server, ["unstall", stall.number]);
    });
  }

  /** Drops the stalls of a server that has crashed. */
  forget(server: Process): void {
    for (const stall of this.activeStalls) if (stall.server === server) this.activeStalls.delete(stall);
  }
}
