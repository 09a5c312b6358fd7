/** Runs scenarios on many seeds and aggregates the results. */
import type { Role } from "../submission/compiler/compile";
import type { Program } from "../engine/realm/program";
import { Inspector, type Runnable } from "./inspector";
import { compileIn } from "./gate/compile-in-child";
import { languageOf } from "../submission/languages";
import { deferred } from "../base/deferred";
import { GivenUp, KitFault, KitGap } from "../base/fault";
import { machineSentence } from "../base/machine-error";
import type { RunReply, RunRequest } from "./child/child-messages";
import { addRun, noCoverage, type Coverage } from "./coverage";
import { earlySteps, type EarlyRun, type EarlyStep } from "./order/early-runs";
import { FirstFailure, type Chooser } from "./order/first-failure";
import { longTestsBefore } from "./order/long-runs";
import type { Problem, ScenarioResult, SuiteResult } from "./result";
import { courseRules, labPart, protocolOfLab, scenariosOf } from "../course/registry";
import { UNCONFINED, type Confinement } from "./sandbox/sandbox";
import { verifyChecksum } from "./gate/checksum";
import { AUDITED_QUICK_SEEDS, scheduleFor, type Schedule, type SeedChoice } from "../course/tiers";
import { Typecheck, type TypecheckOptions } from "./gate/typecheck";
import { addSpareSeeds, Tally, type Planned } from "./order/tally";
import type { Runner } from "./runner";
import { areAuditsMoot } from "../score/part-score";
import type { PartRules } from "../score/rules";
import { LAB_POINTS } from "../score/rules";
import { sumBy } from "../base/sum";

export type { Planned } from "./order/tally";

/**
 * Picks one of a lab part's failures, and adds other runs that help explain it. Executes those runs with `runner` (which it may
 * close), using at most `cpuMs`. Returns undefined if it has nothing to add.
 */
export type Comparer = (
  failed: readonly ScenarioResult[],
  runner: Runner,
  cpuMs: number,
) => Promise<ScenarioResult | undefined>;

export interface SuiteOptions {
  /** The submission's folder. */
  impl: string;
  /** The submission's protocol. Defaults to each lab part's own. */
  protocol?: string;
  scenarios: readonly Planned[];
  seeds: SeedChoice;
  /** The first seed, unless `seeds` is a range. */
  base: number;
  /** Returns a scenario's seeds. Overrides `seeds` and `base`. */
  scheduleOf?: (scenario: Planned) => Schedule;
  /** The schedule edits for every run, or `""` for none. Passing runs get follow-ups only if this is absent. */
  edits?: string;
  /** Runs to execute first, in this order. */
  early?: readonly EarlyRun[];
  /** Picks the failure for the listener's `early`, once an early run or a test has failed. */
  chooseFirst?: Chooser | undefined;
  jobs: number;
  /** Whether to run a scenario's remaining seeds after one fails. */
  keepGoing: boolean;
  /** The rules by which the tests earn points. The default is the course's. */
  rules?: PartRules;
  /** Called with each result. Returning true stops the suite and skips the remaining scenarios. */
  endsAfter?: ((result: ScenarioResult) => boolean) | undefined;
  /** Once this returns true, only the score matters. Failures aren't inspected, and audits that can't change it are skipped. */
  needsOnlyScore?: (() => boolean) | undefined;
  /** Whether to keep the traces of passing runs too. */
  traceAlways?: boolean | undefined;
  /** Whether to record the situations that each run reaches, for thoroughness.ts. */
  notesSituations?: boolean;
  /** Whether to record branch coverage. */
  notesBranches?: true;
  /** A program that {@link gate} has already compiled and checked. All scenarios must then have its role. */
  gated?: Program;
  /** An existing runner for {@link gated}. The suite closes it only when it cancels runs. */
  runner?: Runner;
  /** Called once for each lab part with failures, after its last scenario. */
  compare?: Comparer | undefined;
  /** Which results get the servers' fields and the executed lines. Recording them may take a second run. */
  inspects?: "failed" | "all" | undefined;
  /** Extra environment variables for a program in another language. */
  environment?: Readonly<Record<string, string>> | undefined;
  /** The sandbox and limits of child processes. The default is no sandbox. */
  confinement?: Confinement;
  signal?: AbortSignal;
}

/** A suite's options, plus the functions that execute its runs. */
interface Job extends SuiteOptions, Pick<TypecheckOptions, "checker"> {
  /** Called before the submission is compiled, with the number of runs that can start at once. */
  prepare?: (runs: number) => void;
  /** Creates a program's runner. The suite closes it. */
  newRunner: (program: Program, confinement: Confinement) => Runner;
}

/** Receives a suite's progress. Results arrive in scenario order, regardless of which finishes first. */
export interface SuiteListener {
  /** Called once, before any result, if the code has errors. In that case, no scenario results count. */
  problems?(problems: Problem[]): void;
  /** Called before any result, if the type check finds likely mistakes. */
  warnings?(warnings: Problem[]): void;
  /** Called with the failure that `chooseFirst` picks, before the result of any failed test. */
  early?(failure: ScenarioResult, program: Program): void;
  scenario?(result: ScenarioResult, program: Program): void;
  /** Called again for a failed scenario, with the runs that explain it. */
  compared?(result: ScenarioResult, program: Program): void;
  /** `total` shrinks when a scenario stops early, and grows when one misses a goal. */
  progress?(done: number, total: number): void;
}

/** A run that is about to start. */
interface Step {
  tally: Tally;
  position: number;
  seed: number;
  early?: EarlyStep | undefined;
}

/** One submission in one role: compiled and type-checked once, and run by one runner. */
class RoleSuite {
  private readonly tallies: Tally[];
  private runner: Runner | undefined;
  private program: Program | undefined;
  private readonly early: EarlyStep[];
  /** Set once an early run's result will stop the suite, so that further early runs would be wasted. */
  private isEarlyCut = false;
  private earlyFailure: ScenarioResult | undefined;
  private readonly first: FirstFailure;
  private readonly typechecked = deferred<void>();
  private readonly rules: PartRules;
  /** Whether the suite does all the runs that the scale asks for: spare seeds, and the audits after a failed one. */
  private readonly takesSpares: boolean;
  private done = 0;
  private inspector: Inspector | undefined;
  readonly results: ScenarioResult[] = [];
  hash: string | undefined;
  coverage: Coverage | undefined;

  constructor(
    private readonly role: Role,
    scenarios: readonly Planned[],
    private readonly options: Job,
    private readonly listener: SuiteListener,
  ) {
    const { scheduleOf = (scenario) => scheduleFor(options.seeds, options.base, scenario) } = options;
    const { rules = courseRules(), keepGoing, notesSituations } = options;
    // A user who chooses the seeds is looking for a failure, so a failed audit ends the test too.
    const stopsAt = keepGoing ? "nothing" : options.seeds.kind === "tier" ? "lost points" : "any failure";
    this.rules = rules;
    this.takesSpares = rules.safetyCap === "scale" && options.seeds.kind === "tier" && options.seeds.tier === "grade";
    const showsSimplest = options.scheduleOf === undefined && !this.takesSpares;
    this.tallies = scenarios.map((each) => {
      const takesSpares = this.takesSpares && each.points > 0;
      return new Tally(each, scheduleOf(each), { rules, stopsAt, notesSituations, takesSpares, showsSimplest });
    });
    this.early = earlySteps(options.early ?? [], this.tallies);
    this.first = new FirstFailure({
      tallies: this.tallies,
      early: this.early,
      choose: options.chooseFirst,
      // With a user's own seeds, a failed audit ends its test, so only the first seed is sure to run.
      seedsMax: options.seeds.kind === "tier" ? AUDITED_QUICK_SEEDS : 1,
      runAlone: (tally, seed) => this.runAlone(tally, seed),
      endsAfter: options.endsAfter ?? (() => false),
      report: (failure) => this.reportEarly(failure),
    });
  }

  /** Runs the scenarios. Returns the submission's compile errors, in which case there are no results. */
  async run(): Promise<Problem[]> {
    const { gated, impl, protocol, checker, confinement = UNCONFINED } = this.options;
    this.options.prepare?.(Math.min(this.total, this.workersAtFirst));
    const typecheck =
      gated === undefined ? new Typecheck(impl, this.role, confinement.sandbox, { protocol, checker }) : undefined;
    const stop = () => {
      typecheck?.stop();
      this.inspector?.close();
      this.runner?.close();
    };
    this.options.signal?.addEventListener("abort", stop);
    let isDone = false;
    try {
      const problems = await this.runDuringTypecheck(typecheck);
      isDone = true;
      return problems;
    } catch (error) {
      if (error instanceof KitFault && this.options.signal?.aborted) return [];
      throw error;
    } finally {
      this.inspector?.close();
      if (!isDone || this.options.runner === undefined) stop();
      this.options.signal?.removeEventListener("abort", stop);
    }
  }

  private async runDuringTypecheck(typecheck: Typecheck | undefined): Promise<Problem[]> {
    const { gated, impl, protocol, signal, environment, confinement = UNCONFINED } = this.options;
    const compiled =
      gated === undefined
        ? await compileIn(confinement.sandbox, impl, this.role, { protocol, signal, environment })
        : ({ ok: true, program: gated } as const);
    if (!compiled.ok) return preferTscErrors(compiled.problems, typecheck);
    this.program = compiled.program;
    this.hash = compiled.program.hash;
    if (this.options.signal?.aborted) return [];
    this.runner = this.options.runner ?? this.options.newRunner(compiled.program, confinement);
    this.inspector = new Inspector({ program: this.program, runner: this.runner }, () => this.instrumented());
    const work = this.work(typecheck);
    // Avoid an unhandled rejection if it fails before it is awaited below.
    void Promise.allSettled([work]);
    const problems = (await typecheck?.problems) ?? [];
    if (problems.length > 0) return problems;
    const warnings = (await typecheck?.warnings()) ?? [];
    if (warnings.length > 0) this.listener.warnings?.(warnings);
    this.typechecked.resolve();
    await this.reportResults(work);
    return [];
  }

  /** Reports the results in scenario order. Rejects as soon as `work` does. */
  private async reportResults(work: Promise<void>): Promise<void> {
    for (const [i, tally] of this.tallies.entries()) {
      const gap = this.opensPart(i) ? gapInLab(this.program!, tally.scenario.lab) : undefined;
      if (gap !== undefined) throw new KitGap(gap);
      await Promise.race([tally.ended, work]);
      await Promise.race([this.first.settled(), work]);
      const result = await this.inspected(tally.result());
      this.results.push(result);
      this.listener.scenario?.(result, this.program!);
      const isLast = this.options.endsAfter?.(result) ?? false;
      if (isLast) this.runner!.close();
      if (isLast || this.tallies[i + 1]?.scenario.lab !== result.lab) await this.compare(result.lab);
      if (isLast) return;
    }
  }

  private opensPart(index: number): boolean {
    return this.tallies[index - 1]?.scenario.lab !== this.tallies[index].scenario.lab;
  }

  private async reportEarly(chosen: ScenarioResult): Promise<void> {
    const failure = await this.inspected(chosen);
    await this.typechecked.promise;
    if (this.options.signal?.aborted) return;
    this.earlyFailure = failure;
    this.listener.early?.(failure, this.program!);
  }

  /** Explains one of a lab part's failures by comparing it with other runs. */
  private async compare(lab: string): Promise<void> {
    const { compare, signal } = this.options;
    const failed = this.results.filter((each) => each.lab === lab && each.verdict === "fail");
    if (failed.length === 0 || compare === undefined || signal?.aborted) return;
    const runner = this.runner!.beside();
    const stop = (): void => runner.close();
    signal?.addEventListener("abort", stop);
    try {
      const compared = await compare(failed, runner, this.comparingCpuMs(lab));
      if (compared === undefined) return;
      this.results[this.results.findIndex(({ shown }) => shown?.token === compared.shown?.token)] = compared;
      this.listener.compared?.(compared, this.program!);
    } finally {
      signal?.removeEventListener("abort", stop);
      stop();
    }
  }

  /** Returns the CPU budget for comparing runs. In a language with slow runs, it is a fraction of the lab part's own CPU time. */
  private comparingCpuMs(lab: string): number {
    const share = languageOf(this.program!)?.comparingShare;
    if (share === undefined) return Infinity;
    const runs = this.results.flatMap((each) => (each.lab === lab ? each.runs : []));
    return share * runs.reduce((sum, { cpuMs }) => sum + cpuMs, 0);
  }

  /** Adds the servers' states and the code for the shown run, by repeating it. */
  private async inspected(result: ScenarioResult): Promise<ScenarioResult> {
    const { shown, trace, verdict } = result;
    const { inspects, needsOnlyScore } = this.options;
    const isWanted = inspects === "all" || (inspects === "failed" && verdict === "fail");
    if (!isWanted || trace === undefined || shown === undefined) return result;
    return needsOnlyScore?.() && !this.inspector!.has(shown)
      ? result
      : { ...result, ...(await this.inspector!.of(shown)) };
  }

  /** Builds a program in another language again, to report what it does. Returns undefined if that fails, or its files have changed. */
  private async instrumented(): Promise<Runnable | undefined> {
    const { impl, protocol, signal, environment, confinement = UNCONFINED, newRunner } = this.options;
    if (languageOf(this.program!) === undefined) return undefined;
    const options = { protocol, signal, environment, isInstrumented: true };
    const compiled = await compileIn(confinement.sandbox, impl, this.role, options);
    if (!compiled.ok || compiled.program.hash !== this.hash) return undefined;
    return { program: compiled.program, runner: newRunner(compiled.program, confinement) };
  }

  /** An early failure can't be reported until the type check ends, so one worker leaves its core to the check. */
  private get workersAtFirst(): number {
    const { jobs } = this.options;
    return this.early.length === 0 ? jobs : Math.max(1, jobs - 1);
  }

  /** Executes all runs. Seeds are handed out one at a time, so even a million seeds need no memory up front. */
  private async work(typecheck: Typecheck | undefined): Promise<void> {
    await this.runRound(this.steps(), typecheck);
    while (addSpareSeeds(this.tallies)) await this.runRound(this.spareSteps(), undefined);
    for (const tally of this.tallies) tally.end();
  }

  private async runRound(steps: Iterator<Step, undefined>, typecheck: Typecheck | undefined): Promise<void> {
    const workers = Array.from({ length: this.options.jobs }, async (_, i) => {
      if (i >= this.workersAtFirst) await typecheck?.problems;
      await this.runSteps(steps);
    });
    await Promise.all(workers);
  }

  /** Yields all runs in starting order. Each is taken only when a worker is free. */
  private *steps(): Generator<Step, undefined> {
    yield* this.earlySteps();
    for (const tally of this.tallies) {
      for (const long of longTestsBefore(tally, this.tallies, this.options.jobs)) {
        const first = long.take(0);
        if (first !== undefined) yield { tally: long, ...first };
      }
      for (let next = tally.take(); next !== undefined; next = tally.take()) yield { tally, ...next };
    }
  }

  /** Yields each test's next spare seed. The worker that runs it also runs the test's further ones. */
  private *spareSteps(): Generator<Step, undefined> {
    for (const tally of this.tallies) {
      const next = tally.take();
      if (next !== undefined) yield { tally, ...next };
    }
  }

  private *earlySteps(): Generator<Step> {
    for (const early of this.early) {
      const next = this.isEarlyCut ? undefined : early.tally.take(early.position);
      if (next === undefined) early.isDone = true;
      else yield { tally: early.tally, ...next, early };
    }
  }

  private async runSteps(steps: Iterator<Step, undefined>): Promise<void> {
    for (let step = steps.next().value; step !== undefined;) {
      const { tally, position, seed, early }: Step = step;
      const reply = await this.runSeed(tally, seed);
      const needsMore = tally.put(position, reply);
      const isRetried = needsMore && reply?.outcome.verdict === "pass";
      if (early !== undefined && !isRetried) Object.assign(early, { isDone: true, reply });
      if (reply === undefined) return;
      if (early !== undefined && this.options.endsAfter?.(tally.resultOf(reply))) this.isEarlyCut = true;
      this.forgoSparesIfLast(tally);
      this.reportProgress();
      step = needsMore ? { tally, ...tally.take()!, early: isRetried ? early : undefined } : undefined;
      await this.first.afterRun();
      step ??= steps.next().value;
    }
  }

  /** A suite that will stop at this test needs no spare seeds. Its tests end now, so that their results are reported. */
  private forgoSparesIfLast(tally: Tally): void {
    if (!this.takesSpares || !tally.isIdle || !this.options.endsAfter?.(tally.result())) return;
    for (const each of this.tallies) each.forgoSpares();
  }

  private requestOf(tally: Tally, seed: number): RunRequest {
    const { edits, traceAlways, notesSituations, notesBranches: branches } = this.options;
    const { lab, name: scenario } = tally.scenario;
    const followsUp = (edits === undefined && tally.followsUp) || undefined;
    const run = {
      lab,
      scenario,
      seed,
      edits: edits ?? "",
      followsUp,
      branches,
      auditsAll: this.takesSpares || undefined,
    };
    if (tally.isOnlyCounted(seed)) return { ...run, trace: "never" };
    const situations = (notesSituations && tally.needsSituations) || undefined;
    const traceMax = traceAlways ? undefined : languageOf(this.program!)?.traceMax;
    return {
      ...run,
      trace: traceAlways ? "always" : "unless passed",
      ...(situations && { situations }),
      ...(traceMax !== undefined && { traceMax }),
    };
  }

  /** Executes one seed. Returns undefined if the suite was canceled. */
  private async runSeed(tally: Tally, seed: number): Promise<RunReply | undefined> {
    const { lab, name: scenario } = tally.scenario;
    if (this.skipsFollowUps(lab)) tally.isUnaudited = true;
    let hasBegun = false;
    const begins = (): void => {
      hasBegun = true;
      tally.begin();
    };
    try {
      const reply = await this.runner!.run(this.requestOf(tally, seed), begins);
      if (reply.branches !== undefined)
        addRun((this.coverage ??= noCoverage(this.program!)), `${lab}/${scenario}`, reply.branches);
      return reply;
    } catch (error) {
      if (error instanceof GivenUp) return undefined;
      throw error;
    } finally {
      if (hasBegun) tally.stop();
    }
  }

  /** Executes a seed without follow-ups, and outside its test's result. Returns undefined if the suite was canceled. */
  private async runAlone(tally: Tally, seed: number): Promise<RunReply | undefined> {
    try {
      return await this.runner!.run({ ...this.requestOf(tally, seed), followsUp: undefined, branches: undefined });
    } catch (error) {
      if (error instanceof GivenUp) return undefined;
      throw error;
    }
  }

  private skipsFollowUps(lab: string): boolean {
    if (this.options.seeds.kind !== "tier" || this.takesSpares || !this.options.needsOnlyScore?.()) return false;
    const known = [...this.results, ...(this.earlyFailure?.cappedBy ? [this.earlyFailure] : [])];
    const own = known.filter((each) => each.lab === lab);
    return areAuditsMoot(own, this.rules, Math.max(0, LAB_POINTS - sumBy(own, (test) => test.points)));
  }

  private reportProgress(): void {
    this.done++;
    this.listener.progress?.(Math.min(this.done, this.total), this.total);
  }

  private get total(): number {
    return this.tallies.reduce((sum, each) => sum + each.total, 0);
  }
}

/** Picks the clearest errors: ours for forbidden imports and missing files, tsc's for syntax errors, and otherwise esbuild's. */
async function preferTscErrors(problems: Problem[], typecheck: Typecheck | undefined): Promise<Problem[]> {
  const isOurs = ({ line, text }: Problem) => line === undefined || /^(imports|uses) /.test(text);
  const ours = problems.filter(isOurs);
  if (ours.length === problems.length) return ours;
  const tscs = (await typecheck?.problems.catch(() => [])) ?? [];
  const better = [...ours, ...tscs];
  return better.length > 0 ? better : problems;
}

export type Gated = { program: Program } | { problems: Problem[] };

/**
 * Compiles and type-checks a submission for a role, before any of its code runs.
 * @throws KitFault if the check itself fails, or the files don't match the checksum
 */
export async function gate(
  impl: string,
  role: Role,
  { sandbox }: Confinement = UNCONFINED,
  options: TypecheckOptions = {},
): Promise<Gated> {
  verifyChecksum(impl, options.checksum);
  const typecheck = new Typecheck(impl, role, sandbox, options);
  try {
    const compiled = await compileIn(sandbox, impl, role, options);
    const problems = compiled.ok ? await typecheck.problems : await preferTscErrors(compiled.problems, typecheck);
    return compiled.ok && problems.length === 0 ? { program: compiled.program } : { problems };
  } finally {
    typecheck.stop();
  }
}

/**
 * Runs scenarios on seeds, and notifies the listener as results arrive.
 *
 * Never rejects: an internal error is returned in the result's `fault`.
 */
export async function runSuiteWith(options: Job, listener: SuiteListener): Promise<SuiteResult> {
  const beganAtMs = performance.now();
  const suite: SuiteResult = { impl: options.impl, problems: [], scenarios: [], isInterrupted: false, wallMs: 0 };
  try {
    for (const group of groupsOf(options)) await runGroup(group, suite, options, listener);
  } catch (error) {
    suite.fault = faultText(error);
    if (error instanceof KitGap) suite.faultCause = "gap";
    else if (machineSentence(error) !== undefined) suite.faultCause = "machine";
  }
  suite.isInterrupted = options.signal?.aborted ?? false;
  if (!suite.isInterrupted && suite.scenarios.length > 0) {
    suite.leftOut = options.scenarios.length - suite.scenarios.length;
  }
  suite.wallMs = performance.now() - beganAtMs;
  return suite;
}

/** The scenarios that share a role and a protocol, and therefore a program. */
interface Group {
  role: Role;
  protocol: string;
  scenarios: Planned[];
}

function groupsOf({ scenarios, protocol }: SuiteOptions): Group[] {
  const groups = new Map<string, Group>();
  for (const role of new Set(["raft", ...scenarios.map(({ lab }) => labPart(lab).role)])) {
    for (const scenario of scenarios.filter(({ lab }) => labPart(lab).role === role)) {
      const spoken = protocol ?? protocolOfLab(scenario.lab);
      const key = `${role} ${spoken}`;
      if (!groups.has(key)) groups.set(key, { role, protocol: spoken, scenarios: [] });
      groups.get(key)!.scenarios.push(scenario);
    }
  }
  return [...groups.values()];
}

async function runGroup(
  { role, protocol, scenarios }: Group,
  suite: SuiteResult,
  options: Job,
  listener: SuiteListener,
): Promise<void> {
  if (suite.problems.length > 0 || options.signal?.aborted) return;
  if (options.endsAfter !== undefined && suite.scenarios.some(options.endsAfter)) return;
  const part = new RoleSuite(role, scenarios, { ...options, protocol }, listener);
  try {
    suite.problems = await part.run();
  } finally {
    suite.submissionHash ??= part.hash;
    suite.scenarios.push(...part.results);
    if (part.coverage !== undefined && part.results.length > 0) (suite.coverage ??= []).push(part.coverage);
  }
  if (suite.problems.length > 0) listener.problems?.(suite.problems);
}

/** Describes a kit or machine error. Known errors get a short message, and others get their stack trace. */
export function faultText(error: unknown): string {
  if (error instanceof KitFault) return error.message;
  const sentence = machineSentence(error);
  if (sentence !== undefined) return sentence;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

/** Returns why a program that builds can't be tested in a lab part, or undefined if it can be. */
export function gapInLab(program: Program, lab: string): string | undefined {
  return languageOf(program)?.gapIn(program, scenariosOf(lab));
}
