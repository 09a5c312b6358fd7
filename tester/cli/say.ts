/**
 * All output of the commands goes through this module. Text must be {@link Shown} (escaped), so that a submission, a
 * file or an argument can't send control sequences to a terminal or a CI server.
 */
import { fitToWidth } from "../report/terminal/wrap";
import { isColoured, paintFor, type Paint } from "../report/terminal/paint";
import { SCREEN_ROWS } from "../report/terminal/rows";
import { widthOf } from "../report/terminal/width";
import type { Shown } from "../base/text/shown";

export function say(text: Shown): void {
  process.stdout.write(`${text}\n`);
}

/** Prints a text, wrapped to the width of standard output. */
export function sayWrapped(text: Shown): void {
  say(fitToWidth(text, widthOfOutput()));
}

/** Prints a line to standard error, and remembers it for {@link takeAsides}. */
export function sayAside(text: Shown): void {
  asides = [...asides, text].slice(-SCREEN_ROWS);
  process.stderr.write(`${text}\n`);
}

let asides: Shown[] = [];

/** Returns the notes printed to standard error since the last call, up to one screenful. */
export function takeAsides(): Shown[] {
  return asides.splice(0);
}

export function print(text: Shown): void {
  process.stdout.write(text);
}

export function printAside(text: Shown): void {
  process.stderr.write(text);
}

/** Prints unescaped data to standard output, for another program to read. */
export function printData(text: string): void {
  process.stdout.write(text);
}

export function paintOfOutput(): Paint {
  return paintFor(isColoured(process.stdout, process.env));
}

export function widthOfOutput(): number {
  return widthOf(process.stdout, process.env);
}

/** Calls `done` once both output streams are flushed. */
export function whenPrinted(done: () => void): void {
  process.stdout.write("", () => process.stderr.write("", done));
}
