/** Tests one lab part for `make watch`, and prints the failure to work on as soon as it is known. */
import { line, type Shown } from "../../../base/text/shown";
import type { ListedScenario } from "../../../course/choose-tests";
import { AFTER_STEPS, sortByOrderOfWork, labStepOfTest } from "../../../course/order-of-work";
import type { ExplainedResult } from "../../../explain/explain";
import { renderSuiteWarnings, describeUntriedLocks } from "../../../report/run-warnings";
import { EXIT } from "../../../run/outcome";
import type { ScenarioResult } from "../../../run/result";
import type { WarmProcesses } from "../../../run/suite-in-children";
import { exitCodeOf } from "../../../run/verdict";
import { saveLatestResults } from "../../latest-results";
import { runForStudent, type StudentSuite } from "../../student-suite/student-suite";
import { createTerminalReport } from "../../output";
import { widthOfOutput } from "../../say";
import { buildSuiteOptions, type TestOptions } from "../test";
import { saveCoverage } from "../../saved-coverage";
import { savePerformance } from "../../saved-performance";

/**
 * A part is `unfinished` if a test failed or reached a `todo`: `first` is the result to work on, and `headlines` are
 * the report's opening lines about it. If it has `passed`, `page` is the line that names the page of performance. It is
 * `undecided` if its code doesn't compile, if a run has no verdict, or if the check was aborted.
 */
export type PartStatus =
  | { kind: "passed"; warnings: Shown[]; page: Shown | undefined }
  | { kind: "unfinished"; first: ExplainedResult; headlines: readonly Shown[] }
  | { kind: "undecided" };

export interface CheckContext {
  options: TestOptions;
  warm: WarmProcesses;
  signal: AbortSignal;
  /**
   * Collects the promise of each suite. A suite may still be running after its check has returned, so the caller awaits
   * these.
   */
  suites: Promise<unknown>[];
}

/** The keys take one row below the failure. */
const FOOTER = line``;

/** Returns the tests that belong to a lab step (a stage in the suggested order of work). */
export function testsInLabSteps(tests: readonly ListedScenario[]): ListedScenario[] {
  return tests.filter((test) => labStepOfTest(test) !== AFTER_STEPS);
}

/**
 * Makes only the tests' own runs. It leaves out the extra runs, which add faults to a passing run (audits) or inject
 * random ones from the start (walks). That is much faster than the final check.
 */
export function checkOwnRuns(tests: readonly ListedScenario[], context: CheckContext): Promise<PartStatus> {
  const suite = buildSuiteOptions(sortByOrderOfWork(tests), context.options);
  // Passing runs get extra runs only if `edits` is undefined, so "" turns those off.
  return runCheck({ ...suite, edits: "", savedRuns: [], startsWithLastFailure: false }, context);
}

/** Plays all tests with their extra runs, as `raftlab test` does. */
export function checkAll(tests: readonly ListedScenario[], context: CheckContext): Promise<PartStatus> {
  return runCheck(buildSuiteOptions(tests, context.options), context);
}

/** Marks a pass as provisional, because its extra runs weren't made. */
function markAuditsMissing(result: ScenarioResult): ScenarioResult {
  return result.verdict === "pass" ? { ...result, lacks: "audits" } : result;
}

/**
 * Runs the suite, and resolves as soon as a failure has been printed, or else when the suite ends. After a failure, the
 * suite goes on silently. That keeps its processes warm, and `raftlab progress` up to date.
 */
function runCheck(
  suiteOptions: StudentSuite & { protocol: string },
  { warm, signal, suites }: CheckContext,
): Promise<PartStatus> {
  const { impl, protocol } = suiteOptions;
  const firstShown = Promise.withResolvers<PartStatus>();
  const onFirstFailure = (first: ExplainedResult): void => {
    // A key may end the suite before it stores its results.
    if (report.savedRunFailure === undefined) saveLatestResults({ impl, scenarios: [first] });
    firstShown.resolve({ kind: "unfinished", first, headlines: report.headlines });
  };
  const hasTimelineKey = process.stdin.isTTY && process.stdout.isTTY;
  const report = createTerminalReport(
    impl,
    { verbose: false, guide: onFirstFailure, hasTimelineKey },
    { footer: FOOTER, parts: 1, protocol },
  );
  const finished = runForStudent({ ...suiteOptions, isOneScreen: true, signal }, report, warm).then(
    (suite): PartStatus => {
      report.abandon();
      if (signal.aborted) return { kind: "undecided" };
      // `edits` is undefined for the final check, and "" for the fast check without extra runs.
      const suiteToSave =
        suiteOptions.edits === undefined ? suite : { ...suite, scenarios: suite.scenarios.map(markAuditsMissing) };
      saveLatestResults(suiteToSave);
      const page = savePerformance(suite);
      report.flush();
      report.tidyUp(suiteToSave);
      if (suiteOptions.edits === undefined) saveCoverage(suite, widthOfOutput());
      if (report.firstToFix !== undefined)
        return { kind: "unfinished", first: report.firstToFix, headlines: report.headlines };
      if (exitCodeOf(suite) === EXIT.pass)
        return {
          kind: "passed",
          warnings: [...renderSuiteWarnings(suite, impl, widthOfOutput()), ...describeUntriedLocks(suite)],
          page,
        };
      report.end(suite);
      return { kind: "undecided" };
    },
  );
  suites.push(finished);
  return Promise.race([firstShown.promise, finished]);
}
