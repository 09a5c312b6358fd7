/** Tests one lab part for `make watch`, and prints the failure to work on as soon as it is known. */
import { defer } from "../../../base/deferred";
import { line, type Shown } from "../../../base/text/shown";
import type { ListedScenario } from "../../../course/choose-tests";
import { AFTER_STEPS, inOrderOfWork, stepOfTest } from "../../../course/order-of-work";
import type { ExplainedResult } from "../../../explain/explain";
import { runWarnings, untriedLocks } from "../../../report/run-warnings";
import { EXIT } from "../../../run/outcome";
import type { ScenarioResult } from "../../../run/result";
import type { WarmProcesses } from "../../../run/suite-in-children";
import { exitCodeOf } from "../../../run/verdict";
import { keepLatest } from "../../latest-results";
import { runForStudent, type StudentSuite } from "../../student-suite/student-suite";
import { terminalReport } from "../../output";
import { widthOfOutput } from "../../say";
import { suiteAskedFor, type TestOptions } from "../test";
import { keepCoverage } from "../../kept-coverage";

/** A part is `undecided` if its code doesn't compile, if a run has no verdict, or if the check was aborted. */
export type Standing =
  | { kind: "passed"; warnings: Shown[] }
  | { kind: "unfinished"; first: ExplainedResult; headlines: readonly Shown[] }
  | { kind: "undecided" };

export interface CheckContext {
  options: TestOptions;
  warm: WarmProcesses;
  signal: AbortSignal;
  /** Receives each suite, which may outlast its check. */
  suites: Promise<unknown>[];
}

/** The keys take one row below the failure. */
const FOOTER = line``;

/** Returns the tests that belong to a lab step (a stage in the suggested order of work). */
export function testsOfSteps(tests: readonly ListedScenario[]): ListedScenario[] {
  return tests.filter((test) => stepOfTest(test) !== AFTER_STEPS);
}

/** Makes only the tests' own runs, without extra runs (audits and walks). That is much faster than the final check. */
export function checkOwnRuns(tests: readonly ListedScenario[], context: CheckContext): Promise<Standing> {
  const suite = suiteAskedFor(inOrderOfWork(tests), context.options);
  return check({ ...suite, edits: "", kept: [], startsWithLastFailure: false }, context);
}

/** Plays all tests with their extra runs, as `raftlab test` does. */
export function checkAll(tests: readonly ListedScenario[], context: CheckContext): Promise<Standing> {
  return check(suiteAskedFor(tests, context.options), context);
}

function withoutAudits(result: ScenarioResult): ScenarioResult {
  return result.verdict === "pass" ? { ...result, lacks: "audits" } : result;
}

/** After a failure, the suite goes on silently. That keeps its processes warm, and `raftlab progress` up to date. */
function check(asked: StudentSuite & { protocol: string }, { warm, signal, suites }: CheckContext): Promise<Standing> {
  const { impl, protocol } = asked;
  const shown = defer<Standing>();
  const guide = (first: ExplainedResult): void => {
    // A key may end the suite before it stores its results.
    if (report.keptFailure === undefined) keepLatest({ impl, scenarios: [first] });
    shown.resolve({ kind: "unfinished", first, headlines: report.headlines });
  };
  const hasTimelineKey = process.stdin.isTTY && process.stdout.isTTY;
  const report = terminalReport(
    impl,
    { verbose: false, guide, hasTimelineKey },
    { footer: FOOTER, parts: 1, protocol },
  );
  const finished = runForStudent({ ...asked, isOneScreen: true, signal }, report, warm).then((suite): Standing => {
    report.abandon();
    if (signal.aborted) return { kind: "undecided" };
    const known = asked.edits === undefined ? suite : { ...suite, scenarios: suite.scenarios.map(withoutAudits) };
    keepLatest(known);
    report.endPart();
    report.tidyUp(known);
    if (asked.edits === undefined) keepCoverage(suite, widthOfOutput());
    if (report.firstToFix !== undefined)
      return { kind: "unfinished", first: report.firstToFix, headlines: report.headlines };
    if (exitCodeOf(suite) === EXIT.pass)
      return { kind: "passed", warnings: [...runWarnings(suite, impl, widthOfOutput()), ...untriedLocks(suite)] };
    report.end(suite);
    return { kind: "undecided" };
  });
  suites.push(finished);
  return Promise.race([shown.promise, finished]);
}
