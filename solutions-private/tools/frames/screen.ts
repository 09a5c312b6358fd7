/** Prints a failure as a student sees it, and reads the lines of its code frames back from the screen. */
import { explainAtOnce, type ExplainedResult } from "../../../tester/explain/explain";
import { createPaint } from "../../../tester/report/terminal/paint";
import { TerminalReport } from "../../../tester/report/terminal/terminal";
import type { Place } from "./mistakes";

export function screenOf(result: ExplainedResult): string {
  let screen = "";
  const write = (text: string): void => void (screen += text);
  const options = { write, verbose: false, impl: "starter", paint: createPaint(false), draw: () => "timeline.html" };
  // Reserve one row of the screen for the error line that `make` prints.
  const report = new TerminalReport({ ...options, rowsTaken: () => 1 });
  if (result.states === undefined) report.early(result);
  else {
    report.early(explainAtOnce({ ...result, states: undefined, code: undefined, canInspect: true }));
    report.finishFirst(result);
  }
  return screen;
}

export function framedLines(screen: string): Place[] {
  let file: string | undefined;
  return screen.split("\n").flatMap((row) => {
    file = /^ {2}(?:starter\/)?([\w./-]+):\d+, (?:in|on) /.exec(row)?.[1] ?? file;
    file = /^ {4}in ([\w./-]+):$/.exec(row)?.[1] ?? file;
    const [, line] = /^ {2}[> ] +(\d+) \|/.exec(row) ?? [];
    return file === undefined || line === undefined ? [] : { file, line: Number(line) };
  });
}
