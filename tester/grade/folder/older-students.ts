/**
 * A grades.json from an older version has no table of students. This rebuilds one from the folder's grades, roster and
 * gradebook.
 */
import { join } from "node:path";
import { isFile } from "../../base/disk";
import { isUsageError } from "../../base/usage-error";
import { readOlderCells } from "../formats/gradebook";
import { noListener } from "../listener";
import type { GradesFile } from "../result";
import { openGradebook } from "../roster/gradebook-rows";
import { ConfirmedMatches } from "../students/match/confirmed";
import { readTable, loadRoster } from "../roster/roster-options";
import { convertOlderGrades } from "../students/join/convert";
import type { RememberedOptions } from "./memory-file";
import { CANVAS_FILE, GRADEBOOK_FILE, type WrittenHashes } from "./outputs";

/** Returns the path of the gradebook that the folder wrote last, if it is still there. */
export function findWrittenGradebook(folder: string, written: WrittenHashes): string | undefined {
  return [GRADEBOOK_FILE, CANVAS_FILE]
    .filter((name) => written.has(name))
    .map((name) => join(folder, name))
    .find(isFile);
}

/** Returns the grades with a table of students, if the folder knows any. */
export function withOlderStudents(
  file: GradesFile,
  { choices, placements = [], gradebookMatches = [] }: RememberedOptions,
  gradebook: string | undefined,
): GradesFile {
  if (file.students !== undefined) return file;
  const options = { ...choices, parts: [] };
  const cellsIn = (path: string) =>
    readTable(path, "gradebook", (source) => ({
      summary: [],
      cells: readOlderCells(openGradebook(source, options), choices.gradebookColumn),
    })).table.cells;
  return convertOlderGrades(file, {
    roster: ifReadable(() => loadRoster(choices.roster, {}, noListener)?.students) ?? [],
    written: ifReadable(() => (gradebook === undefined ? undefined : cellsIn(gradebook))) ?? new Map(),
    placements,
    matches: new ConfirmedMatches([...(choices.match ?? []), ...gradebookMatches]),
  });
}

/** These files only add to what the grades say, and may have been moved or edited since. */
function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (isUsageError(error)) return undefined;
    throw error;
  }
}
