/**
 * Hands a suite's seeds to its parallel workers. In each round, the early runs (seeds that failed last time) come
 * first, and then each test's seeds with their retries. The spare seeds, which steady a score, come after the last
 * round.
 *
 * A `Tally` tracks one test's seeds. Its twin plays the same seeds without audits and walks, in an earlier round
 * (order/run-order.ts).
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { ScheduledEarlyRun } from "../order/early-runs";
import type { RunReply } from "../child/child-messages";
import type { FirstFailure } from "../order/first-failure";
import type { Round } from "../order/run-order";
import { hasWalks, longTestsBefore } from "../order/long-runs";
import { addSpareSeeds, totalOf, type Tally } from "../order/tally";
import type { RoleJob } from "./options";

/** A run that is about to start. */
interface NextRun {
  tally: Tally;
  position: number;
  seed: number;
  early?: ScheduledEarlyRun | undefined;
}

type RunQueue = Generator<NextRun, undefined>;

/** The runs that the workers share, and what they do with each. */
export interface Work {
  tallies: readonly Tally[];
  rounds: readonly Round[];
  // The search for the failure that the student sees first.
  first: Pick<FirstFailure, "afterRun" | "ended" | "isOver">;
  // The cost of an event in the program's language, relative to TypeScript.
  eventWeight: number | undefined;
  /** Executes a seed. Returns undefined if the suite was canceled. */
  run(tally: Tally, seed: number): Promise<RunReply | undefined>;
  /** Plays the follow-ups of a twin's run ahead of their round. `tally` is the test's own. */
  runAhead(tally: Tally, seed: number): Promise<void>;
  /** Called between a lab part's ordinary runs and its audits and walks. The workers wait for it. */
  afterOrdinaryRuns(lab: string): Promise<void>;
  progress(done: number, total: number): void;
}

/**
 * An early failure can't be reported until the type check ends, or in another language the instrumented build. So one
 * worker leaves its core to that preparation.
 */
export function initialWorkerCount(jobs: number, rounds: readonly Round[]): number {
  return rounds.every(({ early }) => early.length === 0) ? jobs : Math.max(1, jobs - 1);
}

export class Workers {
  /** Set once an early run's result will stop the suite, so that further early runs would be wasted. */
  private skipsEarlyRuns = false;
  /** The worker that has played the twin's run, by the test and the position of its seed. */
  private readonly playedBy = new Map<Tally, number[]>();
  private isWalkingAhead = false;
  private finishedRuns = 0;
  private finishedTwinRuns = 0;

  constructor(
    private readonly work: Work,
    private readonly options: Pick<RoleJob, "jobs" | "endsAfter" | "takesSpares" | "needsOnlyScore">,
  ) {}

  /** Executes all runs. Seeds are handed out one at a time, so even a million seeds need no memory up front. */
  async runAll(prepared: Promise<unknown> | undefined): Promise<void> {
    const { tallies, rounds, first, eventWeight } = this.work;
    for (const round of rounds) {
      if (round.follows !== undefined) await this.work.afterOrdinaryRuns(round.follows);
      const running = this.runRound(this.queuesOfRound(round), prepared);
      // Once the first failure is known, a twin's slow run must not hold up the results before it.
      await (round.isOrdinary ? Promise.race([running, first.ended]) : running);
    }
    while (addSpareSeeds(tallies, eventWeight)) {
      const queue = this.spareRuns();
      await this.runRound(() => queue, undefined);
    }
    for (const tally of tallies) tally.end();
  }

  /**
   * Runs all workers until their queues are empty. A worker that was held back for the preparation starts when that
   * or another worker ends.
   */
  private async runRound(queueOf: (worker: number) => RunQueue, prepared: Promise<unknown> | undefined): Promise<void> {
    const { jobs } = this.options;
    const emptied = Promise.withResolvers<void>();
    const start = (worker: number): Promise<void> =>
      this.runQueue(worker, queueOf(worker), emptied.promise).then(emptied.resolve);
    const initialWorkers = Array.from({ length: initialWorkerCount(jobs, this.work.rounds) }, (_, worker) =>
      start(worker),
    );
    const delayedWorkers = Array.from({ length: jobs - initialWorkers.length }, (_, i) =>
      Promise.race([prepared, ...initialWorkers]).then(() => start(initialWorkers.length + i)),
    );
    await Promise.all([...initialWorkers, ...delayedWorkers]);
  }

  /**
   * Returns each worker's runs in starting order. A run is taken only when a worker is free. A worker follows up its
   * own ordinary runs before those of others, because its child process still holds their traces.
   *
   * If an early run fails again, the choice of the failure waits for the earlier tests' ordinary runs. So only one
   * worker starts with the early runs, and the others with those tests.
   */
  private queuesOfRound(round: Round): (worker: number) => RunQueue {
    const early = this.earlyRuns(round.early);
    const rest = this.runsOfRound(round, () => true);
    const followUpsOf = (worker: number): RunQueue =>
      this.runsOfRound(round, (tally, position) => this.playedBy.get(tally)?.[position] === worker);
    const notEarly = this.runsOfRound(round, (tally) => round.early.every((run) => run.tally !== tally));
    return function* (worker): RunQueue {
      if (round.isOrdinary && worker > 0) yield* notEarly;
      yield* early;
      if (round.follows !== undefined) yield* followUpsOf(worker);
      yield* rest;
    };
  }

  /** Yields the selected seeds that nobody has taken. */
  private *runsOfRound(round: Round, isSelected: (tally: Tally, position: number) => boolean): RunQueue {
    for (const tally of round.tallies) {
      for (const long of longTestsBefore(tally, round, this.options.jobs)) {
        const first = isSelected(long, 0) ? long.take(0) : undefined;
        if (first !== undefined) yield { tally: long, ...first };
      }
      for (let position = 0; position < tally.total; position++) {
        const next = isSelected(tally, position) ? this.take(tally, position) : undefined;
        if (next !== undefined) yield { tally, ...next };
      }
    }
  }

  /** Yields each test's next spare seed. The worker that runs it also runs the test's further ones. */
  private *spareRuns(): RunQueue {
    for (const tally of this.work.tallies) {
      const next = tally.take();
      if (next !== undefined) yield { tally, ...next };
    }
  }

  private *earlyRuns(scheduled: readonly ScheduledEarlyRun[]): RunQueue {
    for (const early of scheduled) {
      const isNeeded = !this.skipsEarlyRuns && !this.options.needsOnlyScore?.();
      const next = isNeeded ? this.take(early.tally, early.position) : undefined;
      if (next === undefined) early.isDone = true;
      else yield { tally: early.tally, ...next, early };
    }
  }

  /** A twin's seeds are needed only during the search for the first failure. */
  private take(tally: Tally, position: number): ReturnType<Tally["take"]> {
    return tally.isTwin && this.work.first.isOver ? undefined : tally.take(position);
  }

  /** @param emptied resolves when another worker has run out of runs */
  private async runQueue(worker: number, queue: RunQueue, emptied: Promise<void>): Promise<void> {
    for (let current = queue.next().value; current !== undefined;) {
      // `original` is set only in a twin. Remember which worker plays the seed, so that it also gets the follow-ups.
      const { original } = current.tally;
      if (original !== undefined)
        getOrInsert(this.playedBy, original, () => [])[original.positionOf(current.seed)] = worker;
      const reply = await this.work.run(current.tally, current.seed);
      const further: NextRun | undefined = this.finish(current, reply);
      if (reply === undefined) return;
      await this.work.first.afterRun();
      if (further === undefined && this.shouldWalkAhead(current, reply))
        await Promise.race([this.walkAhead(original!, current.seed), emptied]);
      current = further ?? queue.next().value;
    }
  }

  /**
   * Whether a twin's run is followed by its walks at once, while another worker plays the last ordinary runs. Walks
   * take longest, so that worker would otherwise sit idle at the end. The round never waits for them: they may flood.
   */
  private shouldWalkAhead({ tally, seed, early }: NextRun, { outcome }: RunReply): boolean {
    const isFirstSeed = tally.isTwin && early === undefined && tally.positionOf(seed) === 0;
    const canSpareWorker = this.options.jobs > 1 && !this.isWalkingAhead && !this.work.first.isOver;
    return isFirstSeed && canSpareWorker && outcome.verdict === "pass" && hasWalks(tally);
  }

  private async walkAhead(tally: Tally, seed: number): Promise<void> {
    this.isWalkingAhead = true;
    await this.work.runAhead(tally, seed);
    this.isWalkingAhead = false;
  }

  /** Records a run's reply. Returns its test's next run, if the test now needs a retry or a spare seed. */
  private finish({ tally, position, early }: NextRun, runReply: RunReply | undefined): NextRun | undefined {
    const needsMore = tally.recordReply(position, runReply);
    // An early run that passes but misses a goal isn't done yet: its retry takes its place.
    const isRetried = needsMore && runReply?.outcome.verdict === "pass";
    if (early !== undefined && !isRetried) Object.assign(early, { isDone: true, reply: runReply });
    if (runReply === undefined) return undefined;
    if (early !== undefined && this.options.endsAfter?.(tally.resultOf(runReply))) this.skipsEarlyRuns = true;
    if (tally.isTwin) this.finishedTwinRuns++;
    else {
      this.finishedRuns++;
      this.forgoSparesIfLast(tally);
    }
    this.reportProgress();
    return needsMore ? { tally, ...tally.take()!, early: isRetried ? early : undefined } : undefined;
  }

  /** A seed is half done when its twin has played it. */
  private reportProgress(): void {
    const total = totalOf(this.work.tallies);
    const finishedRuns = Math.max(this.finishedRuns, Math.floor((this.finishedRuns + this.finishedTwinRuns) / 2));
    this.work.progress(Math.min(finishedRuns, total), total);
  }

  /**
   * A suite that will stop at this test needs no spare seeds. Its tests end now, so that their results are reported.
   */
  private forgoSparesIfLast(tally: Tally): void {
    if (!this.options.takesSpares || !tally.isIdle || !this.options.endsAfter?.(tally.result())) return;
    for (const each of this.work.tallies) each.forgoSpares();
  }
}
