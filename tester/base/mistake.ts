import type { BuildFailure } from "esbuild";
import { UsageError } from "./usage-error";

/** A mistake in a course's or a student's code. */
export class CodeMistake extends UsageError {
  constructor(
    readonly file: string,
    message: string,
  ) {
    super(message);
  }
}

/** Returns the error for a mistake, whose message has the file, the line and one sentence. */
export function mistakeAt(file: string, line: number | undefined, text: string): CodeMistake {
  const sentence = text.split("\n")[0].replace(/[^.?]$/, "$&.");
  return new CodeMistake(file, `${file}${line === undefined ? "" : `:${line}`}: ${sentence}`);
}

/** Converts an esbuild failure to an error for its first mistake. Any other error is returned unchanged. */
export function toCodeMistake(error: unknown): unknown {
  const first = (error as Partial<BuildFailure>).errors?.[0];
  return first?.location ? mistakeAt(first.location.file, first.location.line, first.text) : error;
}
