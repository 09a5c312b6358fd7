/** Turns a test's result into a row of the page's list of tests. */
import { counted } from "../base/text/counted";
import { paragraph } from "../base/text/shown";
import { traceOf } from "../explain/parsed-trace";
import type { ExplainedResult } from "../explain/explain";
import { briefFailure } from "../report/brief-failure";
import { codeContextOf } from "../report/code-context";
import { DEFAULT_IMPL, withoutFetching } from "../report/run-commands";
import { logSection, replayLine } from "../report/failure";
import { failureName } from "../report/terminal/failure-name";
import { notStartedText } from "../report/terminal/not-started";
import { paintFor } from "../report/terminal/paint";
import { printedIn } from "../report/terminal/server-logs";
import type { TestRow } from "./messages";

const paint = paintFor(true);

/** @param width the number of characters on a line of the report */
export function rowOf(result: ExplainedResult, width: number): TestRow {
  const { scenario: name, verdict, shown: run, trace, runs, runReport } = result;
  if (verdict === "pass") {
    const printed = run === undefined || trace === undefined ? [] : printedIn(traceOf(run, trace));
    const report = paragraph(logSection(printed, paint, width, Infinity));
    return { name, verdict, note: counted(runs.length, "seed"), report };
  }
  if (run === undefined) return { name, verdict: "not-run", note: "", report: "" };
  if (verdict === "not-started") {
    const gap = run.violation ?? { frames: [] };
    const note = run.violation?.todo === undefined ? "" : `needs ${run.violation.todo.what}`;
    return { name, verdict, note, report: notStartedText(gap, DEFAULT_IMPL, paint, width) };
  }
  if (verdict === "unknown") return { name, verdict, note: run.reason ?? "", report: run.token };
  const options = { impl: DEFAULT_IMPL, paint, width, codeContext: codeContextOf(result) };
  const printed = logSection(run.logs, paint, width).slice(1);
  const report = paragraph([
    ...briefFailure(runReport!, options, Infinity),
    ...printed,
    withoutFetching(replayLine(run.token, DEFAULT_IMPL)),
  ]);
  return { name, verdict, title: failureName(result.title, run), note: run.violation?.title ?? "", report };
}
