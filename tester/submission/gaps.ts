/**
 * Finds the gaps that a submission still has: the starter's `todo` calls, which mark code that the student has yet to
 * write.
 */
import { blankCommentsAndStrings } from "./blank";
import type { SubmittedFile } from "./file-selection";

/** A `todo` call that remains in a submission. */
export interface RemainingGap {
  lab: string;
  /** The unwritten function, such as `Raft.start`. */
  what: string;
  file: string;
  line: number;
}

const TODO = /(?<![\w$.])todo\(\s*["'`]([\w-]+)["'`],\s*(["'`])(.{1,200}?)\2/g;

/** Returns a file's `todo` calls with two string arguments, in source order. Ignores comments and strings. */
export function findGapsInFile({ name, text }: SubmittedFile): (RemainingGap & { column: number })[] {
  const code = blankCommentsAndStrings(text);
  let line = 1;
  let lineStart = 0;
  // A match inside a comment or a string is blank in `code`, so its first letter is no longer "t".
  const calls = [...text.matchAll(TODO)].filter(({ index }) => code[index] === "t");
  return calls.map(({ 1: lab, 3: what, index }) => {
    const lines = text.slice(lineStart, index).split(/\r\n?|\n/);
    line += lines.length - 1;
    lineStart = index - lines.at(-1)!.length;
    return { lab: lab.toLowerCase(), what, file: name, line, column: index - lineStart + 1 };
  });
}

export function findGaps(files: readonly SubmittedFile[]): RemainingGap[] {
  return files.flatMap(findGapsInFile).map(({ lab, what, file, line }) => ({ lab, what, file, line }));
}
