/** Finds the gaps in the playground editor's files: the `todo` calls that mark what the student still has to write. */
import { findGapsInFile } from "../submission/gaps";

export interface EditorGap {
  /** The description in the `todo` call: `Raft.start`. */
  what: string;
  file: string;
  /** The line number, starting at 1. */
  line: number;
}

/** Returns the `todo` calls of one lab part, ordered by file and line. */
export function gapsIn(files: Readonly<Record<string, string>>, lab: string): EditorGap[] {
  return Object.entries(files)
    .flatMap(([name, text]) => findGapsInFile({ name, text }))
    .filter((gap) => gap.lab === lab)
    .map(({ what, file, line }) => ({ what, file, line }));
}
