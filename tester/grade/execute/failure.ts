/**
 * Builds the failure message and diagnosis that a grade stores for each failed test. A test's result has one run to
 * report, called `shown`.
 *
 * Diagnosis takes an eighth of the CPU time needed to grade a class, so long traces go to worker threads. Otherwise
 * every submission's child processes would sit idle while they waited for their next run.
 */
import { groupsBy } from "../../base/lists";
import { DEFAULT_IMPL } from "../../report/run-commands";
import type { CodeContext } from "../../report/code-context";
import { renderFailure } from "../../report/failure";
import { buildRunNarrative } from "../../report/narrative/run-narrative";
import { fitToWidth, WIDTH } from "../../report/terminal/wrap";
import { renderRedactedFailure } from "../../report/redaction";
import { createPaint } from "../../report/terminal/paint";
import { clarityOf } from "../../explain/ease-of-fixing";
import { explain } from "../../explain/explain";
import { traceOf } from "../../explain/parsed-trace";
import type { RunReport } from "../../explain/run-report";
import { runReportOf } from "../../explain/wording/failure";
import { builtFilePath } from "../../run/kit-identity";
import { GRADED_TRACE_MAX } from "../../run/limits";
import type { Runner } from "../../run/runner";
import type { RunOutcome } from "../../run/outcome";
import type { ScenarioResult, SuiteResult } from "../../run/result";
import { cutShown, paragraph, shown } from "../../base/text/shown";
import { GivenUp, KitError } from "../../base/fault";
import type { TestGrade } from "../result";
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import type { LabPlan } from "../plan";

/** The maximum length of a line in a message. Some lines quote text from the submission. */
const LINE_MAX = 500;

/**
 * Describes a test's first failing run as a student's terminal would, including the diagnosis. It doesn't shrink the
 * run, because that would take too long.
 *
 * @param sources the folder with the submission's files; the message refers to them as being in starter/
 */
export function explainFailure(result: ScenarioResult, sources: string): TestGrade["failure"] {
  const { shown: run, verdict } = result;
  const violation = run?.violation;
  if (run === undefined || violation === undefined || verdict === "unknown") return undefined;
  const runReport = buildRunReport(run, result);
  // Truncate before wrapping. Otherwise a long text would survive as many short lines.
  const options = { impl: DEFAULT_IMPL, sources, paint: createPaint(false), width: Infinity };
  const text = renderFailure(runReport, { ...options, codeContext: narrativeContext(runReport, result) });
  const lines = text.trim().split("\n");
  const message = fitToWidth(paragraph(lines.map((each) => cutShown(shown(each), LINE_MAX))), WIDTH);
  const { failure } = runReport;
  const outline = renderRedactedFailure(runReport);
  // What a long run's outcome tells is no clue to its cause, so it doesn't set the failure apart from others.
  const isUnread = result.traceExceeds !== undefined && runReport.diagnosis === undefined;
  const clarity = clarityOf(isUnread ? { ...failure!, facts: [] } : failure);
  const found = { token: run.token, violation, message, outline, cause: failure!.cause, clarity };
  return run.harm === "repeated" ? { ...found, isRepeated: true } : found;
}

/**
 * Returns what a message shows besides the failure. A grade never quotes the student's code, but it includes the
 * narrative, the numbered account of the run, if the whole trace could be diagnosed.
 */
function narrativeContext(runReport: RunReport, { trace }: ScenarioResult): CodeContext {
  if (runReport.diagnosis === undefined || trace === undefined || trace.length > GRADED_TRACE_MAX) return {};
  return { tell: () => buildRunNarrative(runReport, traceOf(runReport.run, trace).events) };
}

/** The trace comes from an untrusted child process. A malformed trace must not prevent a grade. */
function buildRunReport(run: RunOutcome, { trace, traceExceeds, beginning }: ScenarioResult): RunReport {
  try {
    const isTooLong = trace !== undefined && trace.length > GRADED_TRACE_MAX;
    return explain({ shown: run, trace, traceExceeds: isTooLong ? GRADED_TRACE_MAX : traceExceeds, beginning });
  } catch {
    return runReportOf(run);
  }
}

/** A trace with fewer characters than this takes only milliseconds to explain, so it isn't worth a thread. */
const LONG_TRACE = 50_000;

/**
 * The idle threads, which don't keep the process alive. There is at most one for each lab part being graded in
 * parallel.
 */
const idleWorkers: Worker[] = [];

/** Calls {@link explainFailure}, in a worker thread if the trace is long. */
export async function explainFailureInThread(result: ScenarioResult, sources: string): Promise<TestGrade["failure"]> {
  if ((result.trace?.length ?? 0) < LONG_TRACE) return explainFailure(result, sources);
  try {
    const worker = idleWorkers.pop() ?? new Worker(builtFilePath("failure-worker.js"));
    worker.postMessage([result, sources]);
    worker.ref();
    const [failure] = (await once(worker, "message")) as [TestGrade["failure"]];
    worker.unref();
    idleWorkers.push(worker);
    return failure;
  } catch {
    // The machine may be out of threads, so fall back to the main thread.
    return explainFailure(result, sources);
  }
}

/**
 * For each broken law, repeats one failing run to get its trace, if that was dropped as too long. It prefers a test
 * that the student may see.
 */
export async function withFirstTraces(suite: SuiteResult, { tests }: LabPlan, runner: Runner): Promise<SuiteResult> {
  const isPublic = ({ scenario }: ScenarioResult): boolean =>
    tests.some((test) => test.name === scenario && test.points > 0 && !test.isHidden);
  const failed = suite.scenarios.filter(({ shown }) => shown?.violation !== undefined);
  const laws = groupsBy(failed, ({ shown }) => shown!.violation!.law);
  const firsts = laws.map((sameLaw) => sameLaw.find(isPublic) ?? sameLaw[0]);
  const scenarios: ScenarioResult[] = [];
  for (const result of suite.scenarios) {
    const needsTrace = result.traceExceeds !== undefined && firsts.includes(result);
    scenarios.push(needsTrace ? await withTrace(result, runner) : result);
  }
  return { ...suite, scenarios };
}

/** Repeats a run to get its trace. The result is unchanged if the run can't be repeated. */
async function withTrace(result: ScenarioResult, runner: Runner): Promise<ScenarioResult> {
  const { lab, scenario, seed, edits, traceHash } = result.shown!;
  const run = { lab, scenario, seed, edits, traceMax: GRADED_TRACE_MAX };
  try {
    const { outcome, trace, traceExceeds, beginning } = await runner.run({ ...run, trace: "unless passed" });
    // Diagnoses are cached by outcome object, and the earlier one was made without the trace, so the outcome is copied.
    return outcome.traceHash === traceHash
      ? { ...result, shown: { ...result.shown! }, trace, traceExceeds, beginning }
      : result;
  } catch (error) {
    if (error instanceof GivenUp || error instanceof KitError) return result;
    throw error;
  }
}
