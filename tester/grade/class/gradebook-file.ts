/** Reads the file that `--gradebook` names: once to check it before the grading, and once to fill it in. */
import { isFile } from "../../base/disk";
import { cellsIn, fillGradebook, studentsIn, type FilledGradebook, type GradebookOptions } from "../formats/gradebook";
import type { HandedIn } from "../intake/handed-in";
import type { Grade } from "../result";
import { readTable } from "../roster/roster-options";
import { tellSummary, type Listener } from "../listener";
import { Roster, type RosterOptions } from "../roster/roster";
import { spreadsheetIn } from "../roster/spreadsheet";
import { inQuotes, TableError } from "../roster/table/sheet";
import { Table, type TableSource } from "../roster/table/table";
import type { Choices } from "../options";
import { numberIn } from "../formats/gradebook-column";

/**
 * Checks that a gradebook can be filled in, before anything is graded.
 *
 * @returns the submissions, each with its matching student and its time from the gradebook
 * @throws UsageError
 */
export function withGradebook(
  held: HandedIn[],
  asked: Choices,
  listener: Listener,
  timeOptions: RosterOptions = {},
): HandedIn[] {
  if (asked.gradebook === undefined) return held;
  const options = { ...asked, held };
  const { table, summary } = readTable(asked.gradebook, "gradebook", (source) => ({
    summary: fillGradebook(source, [], options).summary,
    students: studentsIn(source, options),
    ...timesIn(source, asked, timeOptions),
  }));
  tellSummary(`Gradebook ${asked.gradebook}:`, [...summary, ...table.notes], listener.note);
  return held.map((each) => {
    const known = { ...each, inGradebook: table.students.get(each.name) };
    const times = table.timed?.ownersOf(each.name, known).flatMap(({ submittedAtMs }) => submittedAtMs ?? []) ?? [];
    return times.length === 0 ? known : { ...known, gradebookMs: Math.max(...times) };
  });
}

/** Reads a gradebook as a roster, if it has submission times. They never count, so a bad one doesn't stop a grade. */
function timesIn(
  source: TableSource,
  { gradebookStudent = "" }: Choices,
  options: RosterOptions,
): { timed?: Roster; notes: string[] } {
  if (options.dueMs === undefined || new Table(source, [gradebookStudent]).columnsOf("submitted").length === 0)
    return { notes: [] };
  try {
    return { timed: new Roster(source, options), notes: ["Its submission times only check the roster's."] };
  } catch (error) {
    if (!(error instanceof TableError)) throw error;
    return { notes: [`Its times can't be compared with the roster's: ${error.message}.`] };
  }
}

/** Fills in a gradebook that a platform exported. @throws UsageError */
export function filledGradebook(exported: string, grades: readonly Grade[], asked: GradebookOptions): FilledGradebook {
  return readTable(exported, "gradebook", (source) => fillGradebook(source, grades, asked)).table;
}

/** Returns a line for each student whose cell in `csv` differs from that in the file that it replaces. */
export function changedCells(file: string, csv: string, asked: GradebookOptions): string[] {
  if (!isFile(file)) return [];
  try {
    const old = cellsIn(spreadsheetIn(file).source, asked);
    const { name, cells } = cellsIn(csv, asked);
    const lines = [...cells].flatMap(([key, { label, text }]) => {
      const was = old.cells.get(key)?.text ?? "";
      return isSameCell(text, was) ? [] : `The cell of ${label} was ${was || "empty"}, and is now ${text || "empty"}.`;
    });
    const renamed = `The column was ${inQuotes(old.name)}, and is now ${inQuotes(name)}. Check that it is the right one.`;
    return name === old.name ? lines : [renamed, ...lines];
  } catch {
    return ["The two files can't be compared, so any cell may have changed."];
  }
}

/** A platform exports 30 as 30.00. */
function isSameCell(one: string, other: string): boolean {
  return one === other || numberIn(one) === numberIn(other);
}
