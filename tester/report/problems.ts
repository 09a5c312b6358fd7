/** Formats the problems that keep a submission from being tested: type errors, forbidden imports and missing files. */
import type { Problem } from "../run/result";
import { pathIn, quoteLine } from "./source-lines";
import { fitToWidth, WIDTH } from "./terminal/wrap";
import { line as words, paragraph, shown, shownLine, type Shown } from "../base/text/shown";
import type { Paint } from "./terminal/paint";
import { clipToRows, countRows } from "./terminal/rows";

/**
 * Formats a problem as tsc does: `raft.ts(12,5): error TS2322: …`. A problem without a location is printed as it is.
 */
export function problemLine({ file, line, column, text }: Problem): Shown {
  if (file === undefined || line === undefined) return shown(text);
  return words`${shownLine(file)}(${line},${column ?? 1}): ${addSeverity(text)}`;
}

function addSeverity(text: string): Shown {
  return /^(error|warning)\b/.test(text) ? shown(text) : words`error: ${shown(text)}`;
}

/**
 * Formats a problem as tsc does on a terminal: `starter/raft.ts:12:5 - error TS2322: …`. `impl` is the path's folder.
 */
export function clickableLine({ file, line, column = 1, text }: Problem, impl?: string): Shown {
  if (file === undefined || line === undefined) return shown(text);
  const path = impl === undefined ? shownLine(file) : pathIn(impl, file);
  return words`${path}:${line}:${column} - ${addSeverity(text)}`;
}

function problemLines(problem: Problem, impl: string, width: number): Shown[] {
  const { file, line } = problem;
  const quoted = file === undefined || line === undefined ? [] : quoteLine(impl, file, line, width);
  return [fitToWidth(clickableLine(problem, impl), width), ...quoted];
}

/** Formats as many problems as fit in `rows`, followed by a count of the rest. */
export function renderProblems(
  problems: readonly Problem[],
  impl: string,
  paint: Paint,
  width = WIDTH,
  rows = Infinity,
): Shown {
  const noun = problems.length === 1 ? "error" : "errors";
  const closing = clipToRows(
    [words`Fix the ${noun} in ${shownLine(impl)} first: no test counts until then.`],
    Math.floor(rows / 4),
    width,
  );
  const all = problems.map((problem) => problemLines(problem, impl, width));
  // Reserve one row for a blank line and one for the count of the rest.
  const room = rows - closing.length - 2;
  let used = 0;
  const fitting = all.filter((lines, i) => {
    used += countRows(lines, width);
    return used <= room || i === 0;
  });
  const omitted = all.length - fitting.length;
  const rest = omitted === 0 ? [] : [words`… and ${omitted} more. See all with ALL=1 or --all.`];
  return paragraph([...clipToRows(fitting.flat(), room, width), ...rest, words``, ...closing.map(paint.bad)]);
}

export function renderWarnings(warnings: readonly Problem[], impl: string, width = WIDTH): Shown {
  return paragraph(warnings.flatMap((each) => problemLines(each, impl, width)));
}
