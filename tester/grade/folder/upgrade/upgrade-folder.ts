/**
 * Converts the grades that any release has stored into today's form, in memory. `readGradesFile` does that for every
 * reader, so no code outside this folder converts an older form. A conversion only adds what the stored files imply: it
 * changes no total, and no points in a gradebook.
 */
import * as z from "zod";
import type { GradesFile } from "../../result";
import { upgradeFields } from "./older-fields";
import { convertOlderGrades, placementSchema, type OlderRecords } from "./student-table";
import { MachineError } from "../../../base/fault";
import { tryReadJson } from "../../../base/read-text";
import { isUsageError } from "../../../base/usage-error";
import { parseGradebookNumber } from "../../formats/gradebook-column";
import { findSingleColumn } from "../../formats/gradebook-targets";
import { noListener } from "../../listener";
import { CHOICES, type Choices } from "../../options";
import { openGradebook } from "../../roster/gradebook-rows";
import { readTable, loadRoster } from "../../roster/roster-options";
import { ConfirmedMatches } from "../../students/match/confirmed";
import { MEMORY_FILE, readMemoryFile } from "../memory-file";
import { findWrittenGradebook } from "../outputs";
import { readWrittenOutputs } from "./older-layout";

/** The parts of grading.json that only these versions wrote. They kept a second list of matches for the gradebook. */
const olderMemorySchema = z.object({
  choices: z.object({ gradebookMatch: z.array(z.string()).optional() }),
  placements: z.array(placementSchema).optional(),
});

/** Reads what a folder of version 0.8 or earlier knows about its students, besides its grades. */
function readOlderRecords(folder: string, file: GradesFile): OlderRecords {
  const choices = ifReadable(() => readMemoryFile(folder, CHOICES))?.choices ?? {};
  const older = olderMemorySchema.safeParse(tryReadJson(folder, MEMORY_FILE)).data;
  const gradebook = findWrittenGradebook(folder, readWrittenOutputs(folder, file));
  return {
    roster: ifReadable(() => loadRoster(choices.roster, {}, noListener)?.students) ?? [],
    written: ifReadable(() => (gradebook === undefined ? undefined : readCells(gradebook, choices))) ?? new Map(),
    placements: older?.placements ?? [],
    matches: new ConfirmedMatches([...(choices.match ?? []), ...(older?.choices.gradebookMatch ?? [])]),
  };
}

/** Returns each student's cell in a gradebook that the folder has filled in. @throws UsageError */
function readCells(file: string, choices: Choices): OlderRecords["written"] {
  return readTable(file, "gradebook", (source) => {
    const { table, entries } = openGradebook(source, { ...choices, parts: [] });
    const column = findSingleColumn(table, choices.gradebookColumn);
    const cells = entries.map((entry) => {
      const text = column === undefined ? "" : table.peek(entry.rows[0], column);
      return [entry, { column: column?.name ?? "", text, value: parseGradebookNumber(text) }] as const;
    });
    return { summary: [], cells: new Map(cells) };
  }).table.cells;
}

/** These files only add to what the grades say, and may have been moved or edited since. */
function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (isUsageError(error) || error instanceof MachineError) return undefined;
    throw error;
  }
}

export function upgradeFolder(folder: string, stored: GradesFile): GradesFile {
  const upgraded = upgradeFields(stored);
  const file = stored.students ? upgraded : convertOlderGrades(upgraded, readOlderRecords(folder, stored));
  return {
    ...file,
    ...(isFromBeforeScaling(stored) && { unscaled: true }),
    ...((stored.students ? wasConverted(stored) : file.students) && { hasInferredStudents: true }),
  };
}

/** Gradebooks got unscaled points up to version 0.5, and later in a course that kept the defaults of those versions. */
function isFromBeforeScaling({ provenance }: GradesFile): boolean {
  if (provenance === undefined) return true;
  const { settings, kit } = provenance;
  const hadDefaults = /^0\.(\d|1[0-2])\b/.test(kit.version);
  const defaults = hadDefaults ? z.object({ defaults: z.string() }).safeParse(settings).data?.defaults : undefined;
  return /^0\.[1-5](\.|$)/.test(defaults ?? kit.version);
}

/** Versions 0.9 to 0.12 stored a table that they had inferred, and only its matches show that. */
function wasConverted({ students = [] }: GradesFile): boolean {
  return students.some(({ submissions }) => submissions.some(({ matchedBy }) => matchedBy === "earlier"));
}
