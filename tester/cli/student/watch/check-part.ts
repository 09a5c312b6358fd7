/** Tests one lab part for `make watch`, and prints the failure to work on as soon as it is known. */
import { defer } from "../../../base/deferred";
import { line, type Shown } from "../../../base/text/shown";
import type { ListedScenario } from "../../../course/choose-tests";
import { AFTER_STEPS, stepOfTest } from "../../../course/order-of-work";
import type { ExplainedResult } from "../../../explain/explain";
import { runWarnings } from "../../../report/run-warnings";
import { EXIT } from "../../../run/outcome";
import type { ScenarioResult } from "../../../run/result";
import type { WarmProcesses } from "../../../run/suite-in-children";
import { exitCodeOf } from "../../../run/verdict";
import { languageIn } from "../../../submission/sources";
import { keepLatest } from "../../latest-results";
import { runForStudent, type StudentSuite } from "../../order/student-suite";
import { terminalReport } from "../../output";
import { widthOfOutput } from "../../say";
import { suiteAskedFor, type TestOptions } from "../test";

/** A part is `undecided` if its code doesn't compile, if a run has no verdict, or if the check was aborted. */
export type Standing =
  | { kind: "passed"; warnings: Shown[] }
  | { kind: "unfinished"; first: ExplainedResult }
  | { kind: "undecided" };

export interface CheckContext {
  options: TestOptions;
  warm: WarmProcesses;
  signal: AbortSignal;
}

/** The keys take one row below the failure. */
const FOOTER = line``;

/** Plays only the own runs of the steps' tests, which is much faster than the final check. */
export async function checkSteps(tests: readonly ListedScenario[], context: CheckContext): Promise<Standing> {
  const ofSteps = tests.filter((test) => stepOfTest(test) !== AFTER_STEPS);
  if (ofSteps.length === 0 || languageIn(context.options.impl) !== undefined) return { kind: "passed", warnings: [] };
  const suite = suiteAskedFor(ofSteps, context.options);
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
function check(asked: StudentSuite & { protocol: string }, { warm, signal }: CheckContext): Promise<Standing> {
  const { impl, protocol } = asked;
  const shown = defer<Standing>();
  const guide = (first: ExplainedResult): void => shown.resolve({ kind: "unfinished", first });
  const report = terminalReport(impl, { verbose: false, guide }, { footer: FOOTER, parts: 1, protocol });
  const finished = runForStudent({ ...asked, isOneScreen: true, signal }, report, warm).then((suite): Standing => {
    report.abandon();
    if (signal.aborted) return { kind: "undecided" };
    const known = asked.edits === undefined ? suite : { ...suite, scenarios: suite.scenarios.map(withoutAudits) };
    keepLatest(known);
    report.endPart();
    report.tidyUp(known);
    if (report.firstToFix !== undefined) return { kind: "unfinished", first: report.firstToFix };
    if (exitCodeOf(suite) === EXIT.pass) return { kind: "passed", warnings: runWarnings(suite, impl, widthOfOutput()) };
    report.end(suite);
    return { kind: "undecided" };
  });
  return Promise.race([shown.promise, finished]);
}
