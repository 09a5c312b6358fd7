/** Reads what a folder of version 0.8 or earlier knows about its students, besides its grades. */
import { join } from "node:path";
import * as z from "zod";
import { MachineError } from "../../../base/fault";
import { readTextOrEmpty } from "../../../base/read-text";
import { tryParseJson } from "../../../base/text/json";
import { isUsageError } from "../../../base/usage-error";
import { parseGradebookNumber } from "../../formats/gradebook-column";
import { findSingleColumn } from "../../formats/gradebook-targets";
import { noListener } from "../../listener";
import { CHOICES, type Choices } from "../../options";
import type { GradesFile } from "../../result";
import { openGradebook } from "../../roster/gradebook-rows";
import { readTable, loadRoster } from "../../roster/roster-options";
import { ConfirmedMatches } from "../../students/match/confirmed";
import { MEMORY_FILE, readMemoryFile } from "../memory-file";
import { findWrittenGradebook } from "../outputs";
import { readWrittenOutputs } from "./older-layout";
import { placementSchema, type OlderRecords } from "./student-table";

/** The parts of grading.json that only these versions wrote. They kept a second list of matches for the gradebook. */
const olderMemorySchema = z.object({
  choices: z.object({ gradebookMatch: z.array(z.string()).optional() }),
  placements: z.array(placementSchema).optional(),
});

export function readOlderRecords(folder: string, file: GradesFile): OlderRecords {
  const choices = ifReadable(() => readMemoryFile(folder, CHOICES))?.choices ?? {};
  const older = olderMemorySchema.safeParse(tryParseJson(readTextOrEmpty(join(folder, MEMORY_FILE)))).data;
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
