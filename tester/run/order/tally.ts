/**
 * A tally tracks the runs of one test in a suite: it hands out the seeds, collects their outcomes, picks the run to
 * report and computes the result. A seed's "position" is its index in the test's list of seeds. A run's "work" is its
 * cost in events.
 *
 * The list can grow. A test gets a retry if its runs have missed a goal. In a grade, it may also get spare seeds to
 * steady its score (spare-seeds.ts).
 *
 * A passing run may be followed by audits and walks, which are extra runs with injected faults. A tally's "twin" plays
 * the same seeds without them, only to find a failure sooner.
 */
import { sumBy } from "../../base/sum";
import { SEEDS_MAX, AUDITED_QUICK_SEEDS, type SeedSchedule, type SeedCounts } from "../../course/tiers";
import type { RunReply } from "../child/child-messages";
import { workOf, type RunOutcome } from "../outcome";
import type { ScenarioCard, ScenarioResult } from "../result";
import { judgeRuns, worstVerdict } from "../verdict";
import { nextSeed } from "./schedule";
import { bySimplicity } from "./simplicity";
import { shouldEndTest, planSeedCounts, forfeitsSpares, nextSpareSeed, type SampledTest } from "./spare-seeds";
import { breaksOnlyUnchecked, isFailure, isOrdinaryFailure } from "../../score/run";
import { scoreTest, type TestScore } from "../../score/test-score";

/** The scenario data that the suite needs. Only the child processes need the rest. */
export interface PlannedScenario extends SeedCounts {
  name: string;
  title: string;
  lab: string;
  points: number;
  /** Set if it runs on request, beyond the course's scope. */
  beyond?: string | undefined;
}

interface TallyOptions {
  /** The failed runs after which no further seed runs: none, those that cost the test its points, or any. */
  stopsAt: "nothing" | "lost points" | "any failure";
  notesAbstractStates?: boolean | undefined;
  /** Whether the test waits for the rest of its lab part, and then runs spare seeds. */
  takesSpares?: boolean | undefined;
  /** Whether a later seed is shown if it fails in a simpler way. It must then have a trace. */
  showsSimplest?: boolean | undefined;
}

/**
 * Gives spare seeds to the tests of each lab part whose runs so far call for them. Returns whether any test has more to
 * run.
 */
export function addSpareSeeds(tallies: readonly Tally[], eventWeight = 1): boolean {
  const scored = tallies.filter((tally) => tally.scenario.points > 0 && tally.sample.runs.length > 0);
  const added = [...Map.groupBy(scored, ({ scenario }) => scenario.lab).values()].flatMap((part) => {
    const seedCounts = planSeedCounts(
      part.map(({ sample }) => sample),
      eventWeight,
    );
    return part.map((tally, i) => tally.raiseSeedCount(seedCounts[i]));
  });
  return added.includes(true);
}

/** Returns the number of runs that the tests need, based on their results so far. */
export function totalOf(tallies: readonly Tally[]): number {
  return sumBy(tallies, ({ total }) => total);
}

/** Hands out seeds and collects their outcomes. The result doesn't depend on the order in which runs finish. */
export class Tally {
  private readonly ending = Promise.withResolvers<void>();
  readonly ended = this.ending.promise;
  /** Resolves `ended`. */
  end = this.ending.resolve;
  // Set if the suite has skipped this test's audits and walks, because they could no longer change what it reports.
  isUnaudited: true | undefined;
  private takesSpares: boolean;
  /**
   * Set once the test gets spare seeds: how many seeds it had before, and the number of seeds and the work at which the
   * current round ends.
   */
  private spares: { planned: number; seeds: number; work: number } | undefined;
  /** The seeds that are known to be needed. The list grows when a run misses a goal, and with spare seeds. */
  private readonly seeds: number[];
  /** Indexed by the seed's position. */
  private readonly outcomes: RunOutcome[] = [];
  private readonly abstractStates: number[][] = [];
  /** The position of the next seed to hand out, and the number of seeds without an outcome yet. */
  private nextPosition = 0;
  private pendingCount = 0;
  /** The positions that were handed out early. */
  private readonly takenEarly = new Set<number>();
  /** The position of the last seed that counts: the first seed whose failure stops the test, or else the final one. */
  private lastPosition: number;
  /** The best run to report so far. Only this run's trace is kept. */
  private runToShow: { position: number; reply: RunReply } | undefined;
  /**
   * Tracks wall time: the number of active runs, the start of the current busy period, and the total of earlier
   * periods.
   */
  private running = 0;
  private runningSinceMs = 0;
  private spentMs = 0;

  constructor(
    readonly scenario: PlannedScenario,
    private readonly schedule: SeedSchedule,
    private readonly options: TallyOptions,
    /** Set in a twin: the tally that has the test's result. */
    readonly original?: Tally,
  ) {
    this.seeds = [...schedule.seeds];
    this.lastPosition = this.seeds.length - 1;
    this.takesSpares = options.takesSpares ?? false;
  }

  /** Whether this tally only has a test's ordinary runs (run-order.ts). */
  get isTwin(): boolean {
    return this.original !== undefined;
  }

  /** The number of runs needed, based on the results so far. */
  get total(): number {
    return this.lastPosition + 1;
  }

  /** Returns -1 if the seed isn't planned. A retry gets the position of the seed that leads to it. */
  positionOf(seed: number): number {
    const { seeds, retries = [] } = this.schedule;
    return retries.includes(seed) ? seeds.length - 1 : seeds.indexOf(seed);
  }

  /** The first of the seeds that always run. The quick tier audits these. */
  get auditedSeeds(): number[] {
    return this.schedule.seeds.slice(0, AUDITED_QUICK_SEEDS);
  }

  /**
   * Returns a tally for the same test's ordinary runs, with the planned seeds at the positions that `isIncluded`
   * accepts.
   */
  createTwin(isIncluded: (position: number) => boolean): Tally {
    const { seeds, retries } = this.schedule;
    const schedule = { seeds: seeds.filter((_, position) => isIncluded(position)), retries };
    return new Tally(this.scenario, schedule, { ...this.options, takesSpares: false }, this);
  }

  /**
   * Hands out the seed at a position, by default the next one. Returns undefined if it is already taken or isn't
   * needed.
   */
  take(position = this.nextPosition): { position: number; seed: number } | undefined {
    if (position < this.nextPosition || position > this.lastPosition || this.takenEarly.has(position)) return undefined;
    this.takenEarly.add(position);
    while (this.takenEarly.delete(this.nextPosition)) this.nextPosition++;
    this.pendingCount++;
    return { position, seed: this.seeds[position] };
  }

  /** Records that a run has left the queue and started. */
  begin(): void {
    if (this.running++ === 0) this.runningSinceMs = performance.now();
  }

  /** Records that a started run has ended, for any reason. */
  stop(): void {
    if (--this.running === 0) this.spentMs += performance.now() - this.runningSinceMs;
  }

  /**
   * Records a seed's reply, which is undefined if the run was canceled. Returns true if the test now needs one more
   * seed.
   */
  recordReply(position: number, reply: RunReply | undefined): boolean {
    this.pendingCount--;
    if (reply !== undefined) this.storeOutcome(position, reply);
    return this.addSeedOrEnd();
  }

  /** Raises the number of seeds that the test should run. Returns true if it now needs one more seed. */
  raiseSeedCount(seedCount: number): boolean {
    if (!this.takesSpares || seedCount <= this.total) return false;
    const work = (this.work * seedCount) / this.total;
    this.spares = { planned: this.spares?.planned ?? this.total, seeds: seedCount, work };
    return this.addSeedOrEnd();
  }

  private get work(): number {
    return sumBy(this.countedRuns(), workOf);
  }

  /** The test's runs so far, in the form that `planSeedCounts` needs. */
  get sample(): SampledTest {
    const { scenario, schedule, spares } = this;
    return { points: scenario.points, runs: this.countedRuns(), planned: spares?.planned ?? this.total, schedule };
  }

  /** Lets the test end without further spare seeds. Its points are then only an estimate. */
  forgoSpares(): void {
    this.takesSpares = false;
    if (this.isIdle) this.end();
  }

  /** Whether the next run gets audits and walks. A spare seed gets them only if no run has had them. */
  get shouldFollowUp(): boolean {
    return this.spares === undefined ? !this.isUnaudited : this.countedRuns().every(isOrdinaryFailure);
  }

  /** Whether a grade spends its larger budget of walks on this seed. */
  hasLargerWalkBudget(seed: number): boolean {
    return seed === this.schedule.seeds.at(-1);
  }

  /** Only a lab part without failures reports its abstract states, so spare seeds record none. */
  get needsAbstractStates(): boolean {
    return this.spares === undefined;
  }

  /** Whether the run that has just been handed out is a spare one that can't become the run to show. */
  get isOnlyCounted(): boolean {
    const outcome = this.runToShow?.reply.outcome;
    const isShown = outcome?.verdict === "fail" && this.isDecisive(outcome);
    return this.spares !== undefined && isShown;
  }

  /** Whether all the runs that are known to be needed have finished. */
  get isIdle(): boolean {
    return this.pendingCount === 0 && this.nextPosition > this.lastPosition;
  }

  /**
   * Once all needed runs have finished, appends a further seed if the test needs one, and returns whether it did.
   * Otherwise it ends the test, unless that still waits for spare seeds.
   */
  private addSeedOrEnd(): boolean {
    if (!this.isIdle) return false;
    const seed = this.chooseFurtherSeed();
    if (seed !== undefined) this.lastPosition = this.seeds.push(seed) - 1;
    else if (!this.takesSpares) this.end();
    return seed !== undefined;
  }

  private chooseFurtherSeed(): number | undefined {
    const runs = this.countedRuns();
    // A failure has stopped the test, or a run was canceled.
    if (runs.length < this.seeds.length) return undefined;
    if (this.spares !== undefined) {
      const isNeeded = this.takesSpares && runs.length < this.spares.seeds && this.work < this.spares.work;
      return isNeeded ? nextSpareSeed(this.schedule, runs) : undefined;
    }
    const isLost = runs.some((run) => this.isDecisive(run));
    return nextSeed(this.schedule, runs, isLost);
  }

  private countedRuns(): RunOutcome[] {
    return this.outcomes.filter((_, position) => position <= this.lastPosition);
  }

  private storeOutcome(position: number, reply: RunReply): void {
    this.outcomes[position] = reply.outcome;
    if (reply.abstractStates !== undefined) this.abstractStates[position] = reply.abstractStates.map(({ id }) => id);
    if (this.shouldStopAfter(reply.outcome)) this.lastPosition = Math.min(this.lastPosition, position);
    if (this.runToShow !== undefined && this.runToShow.position > this.lastPosition) this.runToShow = undefined;
    if (position <= this.lastPosition && this.isBetterToShow(position, reply.outcome))
      this.runToShow = { position, reply };
  }

  private shouldStopAfter(run: RunOutcome): boolean {
    const { takesSpares, stopsAt } = this.options;
    return takesSpares ? shouldEndTest(run) : stopsAt !== "nothing" && this.isDecisive(run);
  }

  /**
   * Whether a run is a failure that matters: any failure if the user chose the seeds, or else one that costs the test
   * its points.
   */
  private isDecisive(run: RunOutcome): boolean {
    return this.options.stopsAt === "any failure" ? isFailure(run) : isOrdinaryFailure(run);
  }

  /**
   * Prefers a run that costs the test its points, then the worse verdict, a law that the course checks, the simpler
   * failure, and the earlier seed.
   */
  private isBetterToShow(position: number, run: RunOutcome): boolean {
    if (this.runToShow === undefined) return true;
    const current = this.runToShow.reply.outcome;
    if (this.isDecisive(run) !== this.isDecisive(current)) return this.isDecisive(run);
    if (run.verdict !== current.verdict) return worstVerdict([run.verdict, current.verdict]) === run.verdict;
    if (breaksOnlyUnchecked(run) !== breaksOnlyUnchecked(current)) return breaksOnlyUnchecked(current);
    const order = this.options.showsSimplest ? bySimplicity(run, current) : 0;
    return order === 0 ? position < this.runToShow.position : order < 0;
  }

  /**
   * Returns a provisional result from a single run. `seedsPlanned: Infinity` tells the score that more runs are to
   * come.
   */
  resultOf({ outcome, trace, traceExceeds, beginning, states }: RunReply): ScenarioResult {
    const run = { ...judgeRuns([outcome], 1), shown: outcome, trace, traceExceeds, beginning, states };
    return {
      ...cardOf(this.scenario),
      ...run,
      ...scoreTest({ points: this.scenario.points, runs: [outcome], seedsPlanned: Infinity }),
      seedsPlanned: this.seeds.length,
      isComplete: false,
      wallMs: 0,
    };
  }

  result(): ScenarioResult {
    const runs = this.countedRuns();
    const { total } = this;
    const isComplete = runs.length === total;
    const { takesSpares } = this.options;
    const seedsPlanned = takesSpares && forfeitsSpares(this.schedule, runs) ? SEEDS_MAX : this.seeds.length;
    // An estimate counts only the seeds that ran.
    const needed = takesSpares && runs.some(isOrdinaryFailure) ? seedsPlanned : total;
    const score = scoreTest({ points: this.scenario.points, runs, seedsPlanned: needed });
    return {
      ...cardOf(this.scenario),
      ...judgeRuns(runs, total),
      ...score,
      lacks: this.lacks(score, isComplete),
      seedsPlanned,
      ...(this.options.notesAbstractStates && {
        abstractStates: this.abstractStates.filter((_, position) => position <= this.lastPosition),
      }),
      shown: this.runToShow?.reply.outcome,
      trace: this.runToShow?.reply.trace,
      traceExceeds: this.runToShow?.reply.traceExceeds,
      beginning: this.runToShow?.reply.beginning,
      isComplete,
      wallMs: this.spentMs,
    };
  }

  /** Names what is missing from a full grade of this test, if anything. */
  private lacks({ lacks }: TestScore, isComplete: boolean): TestScore["lacks"] {
    const missing = lacks ?? (this.isUnaudited && "audits");
    const runs = this.countedRuns();
    // The seeds after a run that ends the test count as failed.
    if (isComplete && runs.some(shouldEndTest) && runs.every(({ verdict }) => verdict !== "unknown")) return undefined;
    return missing ?? (this.takesSpares ? undefined : "spare seeds");
  }
}

function cardOf({ lab, name, title, points }: PlannedScenario): ScenarioCard {
  return { lab, scenario: name, title, points };
}
