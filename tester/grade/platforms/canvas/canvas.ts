/**
 * The adapter for the course platform Canvas: its downloads, tables and gradebook. Its download flags late uploads, but
 * has no times.
 */
import { parseCanvasAssignment, IDENTITY, keyOf, type Column } from "../../roster/table/columns";
import { NO_ACCOUNT, type GradeColumn, type Platform, type PlatformTable } from "../platform";
import { parseCanvasNames, VERSION_SUFFIX } from "./names";

/** Matches the names in Canvas's special rows: the maximum points, and the test student. */
const NON_STUDENT_ROW = /^(points possible|student, test|test student)$/i;

function columnCalled({ columns }: PlatformTable, key: string): Column | undefined {
  return columns.find(({ name }) => keyOf(name) === key);
}

/** A gradebook's header has a second row with the maximum points. A TA's export may lack the SIS columns. */
function isGradebook(table: PlatformTable): boolean {
  const hasPointsRow = (): boolean =>
    table.rows.some(({ cells }) => keyOf(cells.at(0)?.text ?? "") === "pointspossible");
  return columnCalled(table, "sisloginid") !== undefined || hasPointsRow();
}

/** Canvas reads the columns up to the section by their position, and imports the rest (lib/gradebook_importer.rb). */
function columnsBeside(table: PlatformTable, assignment: Column): GradeColumn["columnsBeside"] {
  const section = table.columnsOf("section").at(0);
  if (parseCanvasAssignment(assignment.name) === undefined || section === undefined) return undefined;
  return (read, { isForImport }) =>
    table.columns.filter((column) => {
      const isNeeded = column.index <= section.index || (!isForImport && read.includes(column));
      return (
        IDENTITY.some((meaning) => meaning === column.meaning) || (isNeeded && !parseCanvasAssignment(column.name))
      );
    });
}

export const CANVAS: Platform = {
  name: "Canvas",
  names: {
    read: parseCanvasNames,
    account: /(?<!^anon)_(\d+)$/,
    number: "user",
    versionSuffix: VERSION_SUFFIX,
    flagsLateWork: true,
  },
  table: {
    fits: (table) => isGradebook(table) || columnCalled(table, "canvasuserid") !== undefined,
    accountIn(table, row, name) {
      const own = columnCalled(table, "canvasuserid");
      const column = own === undefined || columnCalled(table, "sisloginid") ? columnCalled(table, "id") : own;
      return NON_STUDENT_ROW.test(name)
        ? undefined
        : { ...NO_ACCOUNT, canvasId: column ? table.text(row, column) : "" };
    },
  },
  publishingSteps: ({ gradebook, pages }) => [
    gradebook && `In Grades, choose "Import", and ${gradebook}.`,
    pages && `In SpeedGrader, attach each student's own page from ${pages} to a comment.`,
  ],
  gradebook: {
    open(table, column) {
      const maxima = table.rows.find(({ cells }) => cells.some(({ text }) => keyOf(text) === "pointspossible"));
      if (table.platform !== CANVAS && maxima === undefined && parseCanvasAssignment(column.name) === undefined)
        return undefined;
      return {
        maximum: maxima && table.peek(maxima, column),
        columnsBeside: columnsBeside(table, column),
        whenEmptied: "the cell is empty, and an import erases what Canvas has there",
      };
    },
  },
};
