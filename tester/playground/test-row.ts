/** Turns a test's result into a row of the playground's list of tests. */
import { counted } from "../base/text/counted";
import { paragraph } from "../base/text/shown";
import { traceOf } from "../explain/parsed-trace";
import type { ExplainedResult } from "../explain/explain";
import { renderBriefFailure } from "../report/brief-failure";
import { describeBrokenRule } from "../report/rule-text";
import { DEFAULT_IMPL, withoutFetching } from "../report/run-commands";
import { logSection, replayLine } from "../report/failure-sections";
import { failureName } from "../report/terminal/failure-name";
import { notStartedText } from "../report/terminal/not-started";
import { createPaint } from "../report/terminal/paint";
import { collectServerOutput } from "../report/terminal/server-logs";
import type { TestRow } from "./messages";

const paint = createPaint(true);

/** @param width the number of characters on a line of the report */
export function buildTestRow(result: ExplainedResult, width: number): TestRow {
  // Of a test's runs, `shown` is the one that its report describes.
  const { scenario: name, title, verdict, shown: run, trace, runs, runReport } = result;
  const row = { name, title, verdict, cause: "", note: "", report: "" };
  if (verdict === "pass") {
    const printed = run === undefined || trace === undefined ? [] : collectServerOutput(traceOf(run, trace));
    const report = paragraph(logSection(printed, paint, width, Infinity));
    return { ...row, note: `(${counted(runs.length, "seed")})`, report };
  }
  if (run === undefined) return { ...row, verdict: "not-run" };
  if (verdict === "not-started") {
    const todo = run.violation?.todo;
    const report = notStartedText(run.violation ?? { frames: [] }, DEFAULT_IMPL, paint, width);
    return { ...row, cause: todo === undefined ? "" : `Write ${todo.what}.`, report };
  }
  if (verdict === "unknown") return { ...row, cause: run.reason ?? "", note: run.token };
  const failed = { ...row, title: failureName(title, run), cause: describeBrokenRule(runReport!).text };
  if (trace !== undefined) return { ...failed, hasPage: true };
  const report = paragraph([
    ...renderBriefFailure(runReport!, { impl: DEFAULT_IMPL, paint, width }, Infinity),
    ...logSection(run.logs, paint, width).slice(1),
    withoutFetching(replayLine(run.token, DEFAULT_IMPL)),
  ]);
  return { ...failed, report };
}
