/**
 * Runs a suite: the tests of one command, each on its seeds. A submission compiles to one program for each role (Raft
 * alone, or a service on top of it) and protocol. Each program is compiled and then tested, while its type check is
 * under way.
 *
 * This file connects the parts. A `Tally` tracks one test's seeds, `Workers` hand them out in rounds, `SeedRuns`
 * executes them, `FirstFailure` picks the failure to show first, and `Reports` passes the results to the listener.
 * `SavedRuns` replays the runs that failed in earlier commands.
 */
import { KitError, KitGap } from "../../base/fault";
import { getOrInsert } from "../../base/get-or-insert";
import { describeMachineError } from "../../base/machine-error";
import { labPart, protocolOfLab } from "../../course/registry";
import { scheduleFor } from "../../course/tiers";
import type { Program } from "../../engine/runtime/program";
import type { Role } from "../../submission/compiler/compile";
import { languageOf } from "../../submission/languages";
import { compileIn } from "../gate/compile-in-child";
import { whyUntestableInLab, preferTscErrors } from "../gate/gate";
import { Typecheck } from "../gate/typecheck";
import { scheduleEarlyRuns } from "../order/early-runs";
import { Inspector, type Runnable } from "./inspector";
import { buildInstrumented } from "./instrumented";
import { FirstFailure, type Chooser } from "../order/first-failure";
import { planOrdinaryRunsFirst, twinsIn, type Round } from "../order/run-order";
import { isOrdinaryFailure } from "../../score/run";
import { Tally, totalOf, type PlannedScenario } from "../order/tally";
import type { RunOutcome } from "../outcome";
import type { Problem, SuiteResult } from "../result";
import { defaultConfinement } from "../sandbox/sandbox";
import { SavedRuns, type SavedRunResults } from "./saved-runs";
import type { RoleJob, SuiteJob, SuiteListener, SuiteOptions } from "./options";
import { Reports } from "./reports";
import { SeedRuns } from "./seed-runs";
import { Workers, initialWorkerCount, type Work } from "./workers";

/**
 * Runs scenarios on seeds, and notifies the listener as results arrive.
 *
 * Never rejects: an internal error is returned in the result's `fault`.
 */
export async function runSuiteWith(options: SuiteJob, listener: SuiteListener): Promise<SuiteResult> {
  const beganAtMs = performance.now();
  const suite: SuiteResult = { impl: options.impl, problems: [], scenarios: [], isInterrupted: false, wallMs: 0 };
  try {
    for (const group of groupScenarios(options)) await runGroup(group, suite, options, listener);
  } catch (error) {
    suite.fault = describeFault(error);
    if (error instanceof KitGap) suite.faultCause = "gap";
    else if (describeMachineError(error) !== undefined) suite.faultCause = "machine";
  }
  suite.isInterrupted = options.signal?.aborted ?? false;
  if (!suite.isInterrupted && suite.scenarios.length > 0) {
    suite.leftOut = options.scenarios.length - suite.scenarios.length;
  }
  suite.wallMs = performance.now() - beganAtMs;
  return suite;
}

/** The scenarios that share a role and a protocol, and therefore a program. */
interface ScenarioGroup {
  role: Role;
  protocol: string;
  scenarios: PlannedScenario[];
}

function groupScenarios({ scenarios, protocol }: SuiteOptions): ScenarioGroup[] {
  const groups = new Map<string, ScenarioGroup>();
  for (const role of new Set(["raft", ...scenarios.map(({ lab }) => labPart(lab).role)])) {
    for (const scenario of scenarios.filter(({ lab }) => labPart(lab).role === role)) {
      const groupProtocol = protocol ?? protocolOfLab(scenario.lab);
      const key = `${role} ${groupProtocol}`;
      getOrInsert(groups, key, () => ({ role, protocol: groupProtocol, scenarios: [] })).scenarios.push(scenario);
    }
  }
  return [...groups.values()];
}

async function runGroup(
  { role, protocol, scenarios }: ScenarioGroup,
  suite: SuiteResult,
  options: SuiteJob,
  listener: SuiteListener,
): Promise<void> {
  if (suite.problems.length > 0 || suite.hasTakenLong || options.signal?.aborted) return;
  if (options.endsAfter !== undefined && suite.scenarios.some(options.endsAfter)) return;
  const roleSuite = new RoleSuite(role, scenarios, { ...options, protocol }, listener);
  try {
    suite.problems = await roleSuite.run();
  } finally {
    addResults(suite, roleSuite);
  }
  if (suite.problems.length > 0) listener.problems?.(suite.problems);
}

function addResults(suite: SuiteResult, { hash, buildWarnings, started }: RoleSuite): void {
  suite.submissionHash ??= hash;
  if (buildWarnings.length > 0) (suite.buildWarnings ??= []).push(...buildWarnings);
  if (started === undefined) return;
  const { results, hasTakenLong } = started.reports;
  const { coverage } = started.runs;
  suite.scenarios.push(...results);
  if (hasTakenLong) suite.hasTakenLong = true;
  if (coverage !== undefined && results.length > 0) (suite.coverage ??= []).push(coverage);
}

/** Describes a kit or machine error. Known errors get a short message, and others get their stack trace. */
export function describeFault(error: unknown): string {
  if (error instanceof KitError) return error.message;
  const sentence = describeMachineError(error);
  if (sentence !== undefined) return sentence;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

function createTally(scenario: PlannedScenario, options: RoleJob): Tally {
  const { seeds, base, scheduleOf, keepGoing, notesAbstractStates } = options;
  return new Tally(scenario, scheduleOf?.(scenario) ?? scheduleFor(seeds, base, scenario), {
    // A user who chooses the seeds, instead of a preset tier, is looking for a failure. So any failure ends the test,
    // even that of an extra run.
    stopsAt: keepGoing ? "nothing" : seeds.kind === "tier" ? "lost points" : "any failure",
    notesAbstractStates,
    takesSpares: options.takesSpares && scenario.points > 0,
    showsSimplest: scheduleOf === undefined && !options.takesSpares,
  });
}

/** Without a chooser of the first failure, each run has its audits and walks right away. */
function planRounds(tallies: readonly Tally[], { chooseFirst, early = [], seeds }: RoleJob): Round[] {
  return chooseFirst === undefined
    ? [{ early: scheduleEarlyRuns(early, tallies), tallies }]
    : planOrdinaryRunsFirst(tallies, early, seeds.kind === "tier");
}

/** The parts of a suite that need its compiled program. */
interface StartedSuite {
  runnable: Runnable;
  inspector: Inspector;
  runs: SeedRuns;
  reports: Reports;
  savedRuns: SavedRuns;
}

/** The part of a suite that tests one program. */
class RoleSuite {
  private readonly options: RoleJob;
  private readonly tallies: Tally[];
  private readonly rounds: Round[];
  private readonly typechecked = Promise.withResolvers<void>();
  started: StartedSuite | undefined;
  /** A run that is no longer needed may end after the suite, and must not draw a progress bar below the report. */
  private isOver = false;
  hash: string | undefined;
  buildWarnings: readonly Problem[] = [];

  constructor(
    private readonly role: Role,
    scenarios: readonly PlannedScenario[],
    job: SuiteJob,
    private readonly listener: SuiteListener,
  ) {
    this.options = { ...job, takesSpares: job.seeds.kind === "tier" && job.seeds.tier === "grade" };
    this.tallies = scenarios.map((each) => createTally(each, this.options));
    this.rounds = planRounds(this.tallies, this.options);
  }

  /** Runs the scenarios. Returns the submission's compile errors, in which case there are no results. */
  async run(): Promise<Problem[]> {
    // `gated` is a program that has already been compiled and type-checked.
    const { gated, impl, protocol, checker, confinement = defaultConfinement() } = this.options;
    this.options.prepare?.(Math.min(totalOf(this.tallies), initialWorkerCount(this.options.jobs, this.rounds)));
    const typecheck =
      gated === undefined ? new Typecheck(impl, this.role, confinement.sandbox, { protocol, checker }) : undefined;
    const stop = () => {
      typecheck?.stop();
      void this.started?.inspector.close();
      this.started?.runnable.runner.close();
    };
    this.options.signal?.addEventListener("abort", stop);
    let hasSucceeded = false;
    try {
      const problems = await this.runDuringTypecheck(typecheck);
      hasSucceeded = true;
      return problems;
    } catch (error) {
      if (error instanceof KitError && this.options.signal?.aborted) return [];
      throw error;
    } finally {
      this.isOver = true;
      // A runner that the caller supplied stays open, unless the suite was canceled or threw.
      if (!hasSucceeded || this.options.runner === undefined) stop();
      this.options.signal?.removeEventListener("abort", stop);
      await this.started?.inspector.close();
    }
  }

  /**
   * Compiles the program and starts its runs without waiting for the type check. Nothing is reported until that check
   * has passed.
   */
  private async runDuringTypecheck(typecheck: Typecheck | undefined): Promise<Problem[]> {
    const { gated, impl, protocol, signal, environment, confinement = defaultConfinement() } = this.options;
    const compiled =
      gated === undefined
        ? await compileIn(confinement.sandbox, impl, this.role, { protocol, signal, environment })
        : ({ ok: true, program: gated, lint: undefined } as const);
    if (!compiled.ok) return preferTscErrors(compiled, typecheck);
    const { program, lint = [] } = compiled;
    this.hash = program.hash;
    this.buildWarnings = [...(program.warnings ?? []), ...lint];
    if (signal?.aborted) return [];
    const started = this.start({
      program,
      runner: this.options.runner ?? this.options.newRunner(program, confinement),
    });
    // A run that failed last time will probably fail again.
    const prepared = this.rounds.some(({ early }) => early.length > 0) && this.prepareInspection(started);
    const saved = await this.playSavedFirst(started);
    const firstFailure = this.createFirstFailure(started);
    const work = this.createWorkers(started, firstFailure).runAll(Promise.allSettled([typecheck?.problems, prepared]));
    // Avoid an unhandled rejection if it fails before it is awaited below.
    void Promise.allSettled([work]);
    const problems = (await typecheck?.problems) ?? [];
    if (problems.length > 0) return problems;
    await this.reportWarnings(typecheck);
    await started.reports.reportSaved(saved);
    this.typechecked.resolve();
    // If the workers fail, no test ends, so each wait also ends with them.
    await started.reports.reportAll(this.tallies, async (tally) => {
      await Promise.race([tally.ended, work]);
      await Promise.race([firstFailure.waitUntilSettled(), work]);
    });
    return [];
  }

  private async reportWarnings(typecheck: Typecheck | undefined): Promise<void> {
    const warnings = [...this.buildWarnings, ...((await typecheck?.warnings()) ?? [])];
    if (warnings.length > 0) this.listener.warnings?.(warnings);
  }

  private selectSavedRuns(program: Program): SavedRuns {
    const isTested = (lab: string): boolean =>
      this.tallies.some(({ scenario }) => scenario.lab === lab) && whyUntestableInLab(program, lab) === undefined;
    return new SavedRuns((this.options.savedRuns ?? []).filter(({ lab }) => isTested(lab)));
  }

  /**
   * Replays saved runs before the tests start. If the suite picks a first failure, saved extra runs wait until their
   * lab part's ordinary runs are over (`playSavedRest`).
   */
  private async playSavedFirst({ savedRuns, reports, runs }: StartedSuite): Promise<SavedRunResults | undefined> {
    if (!this.options.savedRuns?.length) return undefined;
    if (this.options.chooseFirst === undefined) return reports.playSavedRuns((runner) => savedRuns.playRest(runner));
    return reports.playSavedRuns((runner) => savedRuns.playOrdinary(runner, (run) => this.breaksSameLaw(run, runs)));
  }

  /**
   * Whether the test of a saved run also fails in an ordinary run (one without injected extra faults), and the first
   * such run breaks the same law. A test's twin is the tally that plays only its ordinary runs.
   */
  private async breaksSameLaw({ lab, scenario: name, violation }: RunOutcome, runs: SeedRuns): Promise<boolean> {
    const twin = twinsIn(this.rounds).find(({ scenario }) => scenario.lab === lab && scenario.name === name);
    for (const seed of twin?.auditedSeeds ?? []) {
      const { outcome } = (await runs.run(twin!, seed)) ?? {};
      if (outcome !== undefined && isOrdinaryFailure(outcome)) return outcome.violation!.law === violation!.law;
    }
    return false;
  }

  /** Replays a lab part's saved extra runs, unless there is a failure to show already. */
  private async playSavedRest(
    { savedRuns, reports }: StartedSuite,
    firstFailure: FirstFailure,
    lab: string,
  ): Promise<void> {
    if (firstFailure.isOver || this.isOver || this.options.signal?.aborted || !this.options.savedRuns?.length) return;
    const results = await reports.playSavedRuns((runner) => savedRuns.playRest(runner, lab));
    if (results === undefined) return;
    await this.typechecked.promise;
    await reports.reportSaved(results);
  }

  private start(runnable: Runnable): StartedSuite {
    const inspector = new Inspector(runnable, (signal) =>
      buildInstrumented(runnable.program, this.role, { ...this.options, signal }),
    );
    const reports = new Reports(runnable, inspector, this.options, this.listener);
    const runs = new SeedRuns(runnable, this.options, (lab) => reports.hasLostPoints(lab));
    this.started = { runnable, inspector, runs, reports, savedRuns: this.selectSavedRuns(runnable.program) };
    return this.started;
  }

  /** Builds ahead only if that leaves two cores to the runs that choose the failure, whose verdict comes first. */
  private async prepareInspection({ inspector }: StartedSuite): Promise<void> {
    if (this.options.inspects !== undefined && this.options.jobs > 2) await inspector.prepare();
  }

  private createFirstFailure(started: StartedSuite): FirstFailure {
    const { runs, reports } = started;
    const { chooseFirst, endsAfter = () => false } = this.options;
    const choose: Chooser = (failures) => {
      void this.prepareInspection(started);
      return chooseFirst!(failures);
    };
    return new FirstFailure({
      rounds: this.rounds,
      choose: chooseFirst && choose,
      run: (twin, seed) => runs.run(twin, seed),
      endsAfter,
      report: (failure) => reports.reportEarly(failure, this.typechecked.promise),
    });
  }

  private createWorkers(started: StartedSuite, firstFailure: FirstFailure): Workers {
    const work: Work = {
      tallies: this.tallies,
      rounds: this.rounds,
      first: firstFailure,
      eventWeight: languageOf(started.runnable.program)?.eventWeight,
      run: (tally, seed) => started.runs.run(tally, seed),
      runAhead: (tally, seed) => started.runs.runAhead(tally, seed),
      afterOrdinaryRuns: (lab) => this.playSavedRest(started, firstFailure, lab),
      progress: (done, total) => {
        if (!this.isOver) this.listener.progress?.(done, total);
      },
    };
    return new Workers(work, this.options);
  }
}
