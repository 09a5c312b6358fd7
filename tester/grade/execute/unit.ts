/**
 * Grades one unit of work, which is one lab part of one compiled submission: runs its tests, checks that the runs are
 * repeatable, and scores the result. It also builds the results of lab parts that can't be graded.
 */
import { GivenUp, KitError } from "../../base/fault";
import { indexBy } from "../../base/index-by";
import { sumBy } from "../../base/sum";
import type { SpareChildren } from "../../run/child/spare-children";
import { hashCompiledProgram } from "../../run/gate/compiled-hash";
import { createFreshRuns } from "../../run/fresh-runs";
import { FURTHER_TRACE_MAX } from "../../run/limits";
import { runSuite } from "../../run/suite-in-children";
import { thoroughnessOfTests } from "../../run/thoroughness";
import type { SuiteOptions } from "../../run/suite/options";
import type { SuiteResult } from "../../run/result";
import type { Confinement } from "../../run/sandbox/sandbox";
import type { Program } from "../../engine/runtime/program";
import { languageOf } from "../../submission/languages";
import { explainFailure, explainFailureInThread, withFirstTraces } from "./failure";
import { suiteOptionsOf, type LabPlan } from "../plan";
import { applyRepetition, planSample, repeatSampleOfRuns, type Repetition } from "./repetition";
import { type LabGrade, type TestGrade, type Unit, isPending } from "../result";
import { outOfTimeGrade, buildTestGrade } from "./test-grade";
import type { WaitingChildren } from "./waiting-children";
import type { StagedSubmission } from "../candidate/staged-submission";
import { controlReasonForTests, type ControlReason } from "./control";
import { scorePart, type NamedTestScore } from "../../score/part-score";
import { scoreOf } from "../sheet";

/** The maximum number of attempts at a lab part before a machine or kit error is reported as a fault. */
const ATTEMPTS_MAX = 3;
export const NO_COST = { cpuMs: 0, wallMs: 0, attempts: 1 };

const NOT_REPEATED: Repetition = { otherwise: new Map(), unfinished: new Set(), cpuMs: 0 };

export interface UnitConditions {
  /** The number of child processes. */
  jobs: number;
  /** The wall-clock limit for one lab part. Tests that haven't finished by then are unknown. */
  timeoutMs: number;
  confinement: Confinement;
  signal: AbortSignal;
  /** Called as each test finishes, unless its result needs a control run. Called again if the lab part is retried. */
  onTestDone?(lab: string, test: TestGrade): void;
}

export interface UnitRun {
  result: LabGrade;
  cost: Unit["cost"];
  /**
   * Set if the machine may have caused lost points. The result then counts only after a control run, of a known correct
   * program, has passed.
   */
  controlReason?: ControlReason | undefined;
  /** True if a passing run printed a file name and line number, so that its trace depends on the source's layout. */
  logsLines?: true | undefined;
}

/**
 * Grades one lab part of the submission in `impl`, which has already compiled.
 *
 * @param children provides the child processes, and keeps them for the next lab part
 * @returns undefined if it was canceled
 */
export async function runUnit(
  { impl, hash }: Pick<StagedSubmission, "impl" | "hash">,
  program: Program,
  lab: LabPlan,
  conditions: UnitConditions,
  children: WaitingChildren,
): Promise<UnitRun | undefined> {
  const beganAtMs = performance.now();
  let cpuMs = 0;
  /**
   * The first pass is a quick one: it uses shared realms (JavaScript contexts) instead of fresh ones, and only the runs
   * that will be repeated are hashed. The runner's `isMixed` means that some results came from shared realms, although
   * the program has turned out to need fresh ones. That ends the pass early.
   */
  let isQuick = true;
  for (let attempts = 1; ; attempts++) {
    const needsHash = isQuick ? planSample(lab, hashCompiledProgram(program)) : undefined;
    const { suite, isMixed, repetition } = await children.use(hash, program, async (runner, repeater) => {
      runner.isShared &&= isQuick;
      const endsAfter = (): boolean => runner.isMixed;
      const firstResult = await runTestsWithTimeout(
        { impl, gated: program, runner, needsHash, endsAfter },
        lab,
        conditions,
      );
      const suite = await withFirstTraces(firstResult, lab, runner);
      const { isMixed } = runner;
      const repetition = isMixed ? NOT_REPEATED : await checkRepeatability(suite, program, lab, conditions, repeater);
      return { suite, isMixed, repetition };
    });
    if (conditions.signal.aborted) return undefined;
    const runs = suite.scenarios.flatMap((scenario) => scenario.runs);
    cpuMs += sumBy(runs, (run) => run.cpuMs) + repetition.cpuMs;
    if (suite.fault !== undefined && attempts < ATTEMPTS_MAX) continue;
    // Discard the quick pass and start over. A program that behaves differently in shared realms must not get the
    // better of two results for each run. And if it depends on the machine, each test needs a run with a hash.
    if (isQuick && (isMixed || !isRepeatable(repetition))) {
      isQuick = false;
      attempts--;
      continue;
    }
    const result = withBuildNotes(
      withholdIfInDoubt(await buildLabGrade(suite, lab, repetition), lab, program),
      program,
    );
    const controlReason =
      controlReasonForTests(suite.scenarios) ?? (repetition.otherwise.size > 0 ? "other" : undefined);
    const logsLines = runs.find((run) => run.verdict === "pass" && run.logsLines)?.logsLines;
    return { result, cost: { cpuMs, wallMs: performance.now() - beganAtMs, attempts }, controlReason, logsLines };
  }
}

async function runTestsWithTimeout(
  submission: Required<Pick<SuiteOptions, "impl" | "gated" | "runner" | "needsHash" | "endsAfter">>,
  lab: LabPlan,
  conditions: UnitConditions,
): Promise<SuiteResult> {
  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), conditions.timeoutMs);
  try {
    const options: SuiteOptions = {
      ...submission,
      ...suiteOptionsOf(lab),
      jobs: conditions.jobs,
      notesAbstractStates: true,
      traceMax: FURTHER_TRACE_MAX,
      confinement: conditions.confinement,
      signal: AbortSignal.any([conditions.signal, timeout.signal]),
    };
    return await runSuite(options, {
      scenario: (result) => {
        if (controlReasonForTests([result]) !== undefined) return;
        conditions.onTestDone?.(lab.lab, buildTestGrade(result, lab, explainFailure(result, options.impl)));
      },
    });
  } finally {
    clearTimeout(timer);
  }
}

function isRepeatable({ otherwise, unfinished }: Repetition): boolean {
  return otherwise.size + unfinished.size === 0;
}

/** Repeats a few runs in another process. Any machine error is recorded in `suite.fault`. */
async function checkRepeatability(
  suite: SuiteResult,
  program: Program,
  lab: LabPlan,
  { confinement, signal }: UnitConditions,
  repeater: SpareChildren,
): Promise<Repetition> {
  if (suite.fault !== undefined || signal.aborted) return NOT_REPEATED;
  try {
    const fresh = createFreshRuns(program, confinement, signal, repeater);
    const repetition = await repeatSampleOfRuns(suite.scenarios, lab, hashCompiledProgram(program), fresh);
    // A program that depends on its process's history must not get to warm up this one too.
    if (!isRepeatable(repetition)) repeater.dismiss();
    return repetition;
  } catch (error) {
    if (error instanceof KitError) suite.fault = error.message;
    else if (!(error instanceof GivenUp)) throw error;
    return NOT_REPEATED;
  }
}

async function buildLabGrade(suite: SuiteResult, plan: LabPlan, repetition: Repetition): Promise<LabGrade> {
  const { fault } = suite;
  if (fault !== undefined) return faultGrade(plan, fault);
  const tests: TestGrade[] = [];
  for (const result of suite.scenarios) {
    const test = buildTestGrade(result, plan, await explainFailureInThread(result, suite.impl));
    tests.push(applyRepetition(test, repetition));
  }
  const grade = gradeSoFar(plan, tests);
  const hasPassed = grade.tests.every(({ verdict, note }) => verdict === "pass" && note === undefined);
  return hasPassed ? { ...grade, thoroughness: thoroughnessOfTests(suite.scenarios) } : grade;
}

function withBuildNotes(grade: LabGrade, { warnings = [] }: Program): LabGrade {
  const notes = warnings.map(({ file, line, text }) => `${file}:${line}: ${text}`);
  return notes.length === 0 ? grade : { ...grade, notes };
}

/**
 * Withholds a service's grade if the kit may have caused a failure that costs points. This applies only to services in
 * a language other than TypeScript.
 */
function withholdIfInDoubt(grade: LabGrade, plan: LabPlan, program: Program): LabGrade {
  const language = program.service !== undefined ? languageOf(program) : undefined;
  const counted = grade.tests.filter(({ points }) => points > 0);
  if (language === undefined || !counted.some(({ failure }) => failure?.violation.isInDoubt)) return grade;
  return { ...unsupportedGrade(plan, language.doubt), isInDoubt: true };
}

/** Returns a lab part's result from the tests that have finished. The other tests count as unknown. */
export function gradeSoFar(plan: LabPlan, finished: readonly TestGrade[]): LabGrade {
  const byName = indexBy(finished, "scenario");
  const tests = plan.tests.map((test) => ({
    ...(byName.get(test.name) ?? outOfTimeGrade(test)),
    ...(test.isHidden && { hidden: test.isHidden }),
  }));
  return { ...scoreLab(plan.lab, tests, plan.hasDeductions), ...(plan.seedKey !== undefined && { hasOwnSeeds: true }) };
}

/** Returns the result of a lab part whose tests have run. */
export function scoreLab(lab: string, tests: TestGrade[], hasDeductions: boolean): LabGrade {
  // A missing run may still fail. The other tests would then have to run their spare seeds.
  const hasPendingTest = tests.some(isPending);
  const scores = tests.map((test): NamedTestScore => {
    if (test.verdict === "unknown") return { ...scoreOf(test), lacks: "runs" };
    return { ...scoreOf(test), lacks: hasPendingTest && test.seedsMax !== undefined ? "spare seeds" : undefined };
  });
  const { deductions, ...score } = scorePart(scores, hasDeductions);
  return { lab, status: "graded", ...score, ...(deductions.length > 0 && { deductions }), problems: [], tests };
}

export function faultGrade(lab: LabPlan, fault: string): LabGrade {
  const grade = makeUngraded(lab, "fault", fault.split("\n", 1)[0]);
  return lab.tests.some(({ isHidden }) => isHidden) ? { ...grade, hasHiddenTests: true } : grade;
}

export function unsupportedGrade(lab: LabPlan, reason: string): LabGrade {
  return { ...faultGrade(lab, reason), isUnsupported: true };
}

/** Returns the result of a lab part that hit a machine or kit error before any test ran. */
export function faultedUnit(lab: LabPlan, fault: string): UnitRun {
  return { result: faultGrade(lab, fault), cost: NO_COST };
}

export function makeUngraded(
  plan: LabPlan,
  status: "not-run" | "rejected" | "fault",
  because: string,
  problems: LabGrade["problems"] = [],
): LabGrade {
  const points = sumBy(plan.tests, (test) => test.points);
  return { lab: plan.lab, status, points, earned: 0, because, problems, tests: [] };
}
