/**
 * Runs a test suite for a student's command: it reports each result as soon as it is known, can start with the runs
 * that failed last time, and saves failures for later commands.
 */
import type { Program } from "../../engine/runtime/program";
import { chooseFirstToFix } from "../../explain/first-to-fix";
import { hashCompiledProgram } from "../../run/gate/compiled-hash";
import { runSuite, type WarmProcesses } from "../../run/suite-in-children";
import type { Chooser } from "../../run/order/first-failure";
import type { ScenarioResult } from "../../run/result";
import type { Inspect, SuiteListener, SuiteOptions } from "../../run/suite/options";
import { createShownFailureShrinker } from "./shrink-shown";
import { saveFailure } from "../saved-failure";
import type { StudentResult } from "../latest-results";
import type { SuiteOutput } from "../suite-output";
import { forgetRuns, saveRun } from "./saved-runs";
import { saveLastFailures, loadLastFailures } from "./last-failures";
import { findFirstGap } from "./unwritten";

/**
 * The parts of the terminal report that a suite drives. `firstToFix` is the failure that the student is shown in full,
 * once there is one. `early` reports that failure before the other tests have ended.
 */
export type StudentOutput = Pick<
  SuiteOutput,
  "problems" | "warnings" | "progress" | "early" | "scenario" | "endPart" | "reportSmaller"
> &
  Partial<Pick<SuiteOutput, "firstToFix" | "savedRuns" | "addCode" | "waiting">>;

export interface StudentSuite extends SuiteOptions {
  /** Look for a smaller run after a failure. */
  shrinks: boolean;
  /** Start with the runs that failed last time, and show a failure before the other tests have ended. */
  startsWithLastFailure?: boolean;
}

/** Runs the suite and saves its failures for later commands. Never rejects. */
export async function runForStudent(
  options: StudentSuite,
  output: StudentOutput,
  warm?: WarmProcesses,
): Promise<StudentResult> {
  const { impl, shrinks, isOneScreen = false, startsWithLastFailure = isOneScreen } = options;
  const compiled = new Map<string, string>();
  const runsToTryFirst = startsWithLastFailure ? loadLastFailures(impl) : [];
  const shrink = shrinks && !isOneScreen ? createShownFailureShrinker(() => output.firstToFix) : undefined;
  // In one-screen mode, only the first failure is shown in full. After it, the other tests need only a score, not an
  // explanation.
  const needsOnlyScore = (): boolean => isOneScreen && output.firstToFix !== undefined;
  const chooseFirst = startsWithLastFailure ? createChooser(options, output) : undefined;
  const suiteOptions = {
    ...options,
    early: runsToTryFirst,
    chooseFirst,
    shrink,
    needsOnlyScore,
    inspects: isOneScreen ? "on request" : "failed",
    notesBranches: true,
  } as const;
  const suite = await runSuite(suiteOptions, createListener(options, output, compiled), warm);
  saveLastFailures(impl, suite.scenarios, output.firstToFix);
  return { ...suite, compiled };
}

/**
 * Returns the function that picks the failure to show early. If the lab part still has a `todo`, nothing is shown
 * early: the report waits for the part's first test, whose result decides whether to mention the `todo`.
 */
function createChooser({ impl, protocol }: StudentSuite, output: StudentOutput): Chooser {
  return async (choice) => {
    const waits = output.firstToFix !== undefined || findFirstGap(impl, choice.failure.lab, protocol) !== undefined;
    return waits ? undefined : chooseFirstToFix(choice);
  };
}

/** @param compiled receives the hash of each lab part's program */
function createListener(
  { impl, scenarios, endsAfter, signal }: SuiteOptions,
  output: StudentOutput,
  compiled: Map<string, string>,
): SuiteListener {
  const endsPart = (result: ScenarioResult): boolean =>
    scenarios.filter(({ lab }) => lab === result.lab).at(-1)!.name === result.scenario || endsAfter?.(result) === true;
  // Saving a program of several megabytes takes a while, so the report comes first.
  const save = (result: ScenarioResult, program: Program): void => {
    if (!compiled.has(result.lab)) compiled.set(result.lab, hashCompiledProgram(program));
    saveFailure(impl, result, program);
    if (result.smaller !== undefined) saveRun(impl, result.smaller.token);
  };
  // A replay runs in a child process, so the saving goes on meanwhile.
  const addCodeAndSave = async (result: ScenarioResult, program: Program, inspect: Inspect): Promise<void> => {
    const adding = output.addCode?.(inspect, signal);
    save(result, program);
    await adding;
  };
  return {
    problems: (problems) => output.problems(problems),
    warnings: (warnings) => output.warnings(warnings),
    progress: (done, total) => output.progress(done, total),
    waiting: (wait) => output.waiting?.(wait),
    // The runs saved from earlier failures have been replayed. Forget the obsolete ones, and report one that still
    // fails.
    savedRuns: async ({ failure, obsolete }, program, inspect) => {
      forgetRuns(impl, obsolete);
      if (failure === undefined) return;
      output.savedRuns?.(failure);
      saveFailure(impl, failure, program);
      await output.addCode?.(inspect, signal);
    },
    early: (failure, program, inspect) => {
      output.early(failure);
      return addCodeAndSave(failure, program, inspect);
    },
    scenario: (result, program, inspect) => {
      output.scenario(result);
      if (endsPart(result) && !signal?.aborted) output.endPart();
      return addCodeAndSave(result, program, inspect);
    },
    shrunk: (result, program) => {
      output.reportSmaller(result);
      save(result, program);
    },
  };
}
