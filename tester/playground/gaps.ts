/** Finds the gaps in the playground editor's files: the `todo` calls that mark what the student still has to write. */
import { findGaps, type RemainingGap } from "../submission/gaps";
import type { FileTexts } from "./file-texts";

/** Returns the `todo` calls of one lab part, ordered by file and line. */
export function gapsIn(files: FileTexts, lab: string): RemainingGap[] {
  return findGaps(Object.entries(files).map(([name, text]) => ({ name, text }))).filter((gap) => gap.lab === lab);
}
