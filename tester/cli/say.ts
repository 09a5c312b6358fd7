/**
 * All output of the commands goes through this module. Text must be {@link Shown} (escaped), so that a submission, a
 * file or an argument can't send control sequences to a terminal or a CI server.
 */
import { fitToWidth, terminalWidthOf } from "../report/terminal/wrap";
import { isColoured, createPaint, type Paint } from "../report/terminal/paint";
import { Page } from "../report/terminal/page";
import { SCREEN_ROWS } from "../report/terminal/rows";
import { line, type Shown } from "../base/text/shown";

let page: Page | undefined;

/** Limits the output to this many rows, until {@link endPage}. */
export function startPage(rows: number): void {
  page = new Page(rows, widthOfOutput());
}

/** Returns the output that didn't fit. */
export function endPage(): Shown | undefined {
  const rest = page?.rest;
  page = undefined;
  return rest;
}

/**
 * Returns the rows that are left on the current page. A report can fit itself into them, so that its best parts are on
 * the first page.
 */
export function rowsLeft(): number {
  return page?.rowsLeft ?? Infinity;
}

/** Prints a line to standard output. */
export function say(text: Shown): void {
  print(line`${text}\n`);
}

/** Prints a text, wrapped to the width of standard output. */
export function sayWrapped(text: Shown): void {
  say(fitToWidth(text, widthOfOutput()));
}

/** Prints a line to standard error, and remembers it for {@link takeStderrLines}. */
export function sayToStderr(text: Shown): void {
  stderrLines = [...stderrLines, text].slice(-SCREEN_ROWS);
  printToStderr(line`${text}\n`);
}

let stderrLines: Shown[] = [];

/** Returns the notes printed to standard error since the last call, up to one screenful. */
export function takeStderrLines(): Shown[] {
  return stderrLines.splice(0);
}

export function print(text: Shown): void {
  process.stdout.write(page?.take(text) ?? text);
}

export function printToStderr(text: Shown): void {
  process.stderr.write(page && process.stderr.isTTY ? page.take(text) : text);
}

/** Prints unescaped data to standard output, for another program to read. */
export function printData(text: string): void {
  process.stdout.write(text);
}

export function paintOfOutput(): Paint {
  return createPaint(isColoured(process.stdout, process.env));
}

export function widthOfOutput(): number {
  return terminalWidthOf(process.stdout, process.env);
}

/** Calls `done` once both output streams are flushed. */
export function whenPrinted(done: () => void): void {
  process.stdout.write("", () => process.stderr.write("", done));
}
