/** Finds the `todo` calls that a submission still contains. */

export interface EditorGap {
  /** The description in the `todo` call: `Raft.start`. */
  what: string;
  file: string;
  /** The line number, starting at 1. */
  line: number;
}

/** A `todo` call as the starter writes it. A call that is commented out doesn't match. */
const TODO = /^[ \t]*(?:return )?todo\(\s*"([\w-]+)",\s*"([^"]+)"/gm;

/** Returns the `todo` calls of one lab part, ordered by file and line. */
export function gapsIn(files: Readonly<Record<string, string>>, lab: string): EditorGap[] {
  return Object.entries(files).flatMap(([file, text]) =>
    [...text.matchAll(TODO)]
      .filter(([, part]) => part === lab)
      .map(({ 2: what, index }) => ({ what, file, line: text.slice(0, index).split("\n").length })),
  );
}
