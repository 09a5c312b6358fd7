/**
 * Reports a suite's results in scenario order. To explain a failure, it adds an inspection (a repeat that records the
 * servers' fields and executed lines) and a shrunk counterexample.
 */
import { KitGap } from "../../base/fault";
import { sumBy } from "../../base/sum";
import { losesPoints } from "../../score/part-score";
import { languageOf } from "../../submission/languages";
import { whyUntestableInLab } from "../gate/gate";
import type { Inspector, Runnable } from "./inspector";
import { isOrdinaryFailure } from "../../score/run";
import type { Tally } from "../order/tally";
import { workOf, type RunOutcome } from "../outcome";
import type { ScenarioResult } from "../result";
import type { Runner } from "../runner";
import type { SavedRunResults } from "./saved-runs";
import { needsOnlyCounts, type Inspect, type RoleJob, type SuiteListener } from "./options";

/** The work of failed runs after which a student's command stops, in events. */
const FAILED_WORK_MAX = 100_000;

/** An RPC causes at most about this many events, with its reply, timers and saves. */
const EVENTS_PER_RPC = 10;

/** Counts only the events that a run's RPCs explain. A program that ticks often is just as slow when it passes. */
function workWithoutTicks(run: RunOutcome): number {
  const events = Math.min(run.stats.events - (run.prints ?? 0), EVENTS_PER_RPC * run.stats.rpcs);
  return workOf({ ...run, stats: { ...run.stats, events }, prints: 0 });
}

export class Reports {
  private readonly reported: ScenarioResult[] = [];
  /** Whether tests were left out because the failed runs had taken long. */
  hasTakenLong = false;
  // The failure that was shown to the student before the suite had reached its test (order/first-failure.ts).
  private earlyFailure: ScenarioResult | undefined;

  constructor(
    private readonly runnable: Runnable,
    private readonly inspector: Inspector,
    private readonly options: RoleJob,
    private readonly listener: SuiteListener,
  ) {}

  /** The results in scenario order. The early failure stands in for its test if the suite didn't get that far. */
  get results(): readonly ScenarioResult[] {
    const { reported, earlyFailure: early } = this;
    if (early === undefined) return reported;
    const index = reported.findIndex(({ lab, scenario }) => lab === early.lab && scenario === early.scenario);
    if (index < 0) return [...reported, early];
    const { isComplete, verdict } = reported[index];
    return isComplete || verdict === "fail" ? reported : reported.with(index, early);
  }

  /**
   * Reports each test's result in order, and shrinks a failure at the end of each lab part.
   *
   * @param tallies one for each test, which collects that test's runs
   * @param waitUntilReportable resolves once a test's result may be reported
   */
  async reportAll(tallies: readonly Tally[], waitUntilReportable: (tally: Tally) => Promise<void>): Promise<void> {
    const { program, runner } = this.runnable;
    for (const [i, tally] of tallies.entries()) {
      const { lab } = tally.scenario;
      const whyUntestable = tallies[i - 1]?.scenario.lab === lab ? undefined : whyUntestableInLab(program, lab);
      if (whyUntestable !== undefined) throw new KitGap(whyUntestable);
      await waitUntilReportable(tally);
      const result = await this.addInspection(tally.result());
      this.reported.push(result);
      await this.listener.scenario?.(result, program, this.inspect);
      const isLast = this.shouldStopAt(result, i + 1 < tallies.length);
      if (isLast) runner.close();
      if (isLast || tallies[i + 1]?.scenario.lab !== lab) await this.shrink(lab);
      if (isLast) return;
    }
  }

  /** Reports the failure to read first. It is inspected at once, but shown only if the type check passes. */
  async reportEarly(chosen: ScenarioResult, typechecked: Promise<void>): Promise<void> {
    const failure = await this.addInspection(chosen);
    // Start the inspection that the listener is about to ask for.
    if (failure.canInspect) void Promise.allSettled([this.inspect(failure)]);
    await typechecked;
    if (this.options.signal?.aborted) return;
    this.earlyFailure = failure;
    await this.listener.early?.(failure, this.runnable.program, this.inspect);
  }

  async reportSaved(saved: SavedRunResults | undefined): Promise<void> {
    if (saved === undefined || this.options.signal?.aborted) return;
    await this.listener.savedRuns?.(saved, this.runnable.program, this.inspect);
  }

  /** Replays saved runs, and inspects one that fails. Returns undefined if there is nothing to report. */
  async playSavedRuns(play: (runner: Runner) => Promise<SavedRunResults>): Promise<SavedRunResults | undefined> {
    const { failure, obsolete } = await this.withSeparateRunner(play);
    if (failure === undefined && obsolete.length === 0) return undefined;
    return { failure: failure && (await this.addInspection(failure)), obsolete };
  }

  /** Whether a test of this lab part is known to lose points. A quick command's estimate then counts no extra run. */
  hasLostPoints(lab: string): boolean {
    const { earlyFailure: early } = this;
    return [...this.reported, ...(early?.penalizedBy ? [early] : [])].some(
      (each) => each.lab === lab && losesPoints(each),
    );
  }

  private shouldStopAt(result: ScenarioResult, hasMore: boolean): boolean {
    if (this.options.endsAfter?.(result)) return true;
    this.hasTakenLong = hasMore && this.isOverWorkBudget();
    return this.hasTakenLong;
  }

  /** Whether a failure is on the screen, and the failed runs have taken about as long as a lab part that passes. */
  private isOverWorkBudget(): boolean {
    const failed = this.reported.flatMap(({ runs }) => runs.filter(isOrdinaryFailure));
    return needsOnlyCounts(this.options) && sumBy(failed, workWithoutTicks) > FAILED_WORK_MAX;
  }

  /** Adds the servers' states and the code for the shown run, by repeating it. */
  private async addInspection(result: ScenarioResult): Promise<ScenarioResult> {
    const { shown, verdict } = result;
    const { inspects, needsOnlyScore } = this.options;
    const isEarly = shown !== undefined && shown.token === this.earlyFailure?.shown?.token;
    // The early failure keeps its trace. If only the score is still needed, any other trace is dropped, so that a run
    // that nobody will see isn't inspected or diagnosed.
    const trace = isEarly ? this.earlyFailure!.trace : needsOnlyScore?.() ? undefined : result.trace;
    const shouldInspect = inspects === "all" || (inspects !== undefined && verdict === "fail");
    if (!shouldInspect || !trace || shown === undefined) return { ...result, trace };
    return inspects === "on request" ? { ...result, trace, canInspect: true } : this.inspect({ ...result, trace });
  }

  private readonly inspect: Inspect = async ({ canInspect: _, ...result }) => ({
    ...result,
    ...(await this.inspector.of(result.shown!)),
  });

  /** Shrinks one of a lab part's failures. */
  private async shrink(lab: string): Promise<void> {
    const { shrink, signal } = this.options;
    const failed = this.reported.filter((each) => each.lab === lab && each.verdict === "fail");
    if (failed.length === 0 || shrink === undefined || signal?.aborted) return;
    const shrunk = await this.withSeparateRunner((runner) => shrink(failed, runner, this.shrinkingCpuMs(lab)));
    if (shrunk === undefined) return;
    this.reported[this.reported.findIndex(({ shown }) => shown?.token === shrunk.shown?.token)] = shrunk;
    this.listener.shrunk?.(shrunk, this.runnable.program);
  }

  /** Gives a task its own runner, so that it can't affect the tests' runs. */
  private async withSeparateRunner<Result>(task: (runner: Runner) => Promise<Result>): Promise<Result> {
    const { signal } = this.options;
    const runner = this.runnable.runner.beside();
    const stop = (): void => runner.close();
    signal?.addEventListener("abort", stop);
    try {
      return await task(runner);
    } finally {
      signal?.removeEventListener("abort", stop);
      stop();
    }
  }

  /**
   * Returns the CPU budget for shrinking. In a language with slow runs, it is a fraction of the lab part's own CPU
   * time.
   */
  private shrinkingCpuMs(lab: string): number {
    const share = languageOf(this.runnable.program)?.shrinkingShare;
    if (share === undefined) return Infinity;
    const runs = this.reported.flatMap((each) => (each.lab === lab ? each.runs : []));
    return share * sumBy(runs, ({ cpuMs }) => cpuMs);
  }
}
