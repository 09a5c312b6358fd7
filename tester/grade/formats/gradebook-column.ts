/** Chooses the column of a gradebook to fill in. */
import { assignmentIn, IDENTITY, keyOf } from "../roster/table/columns";
import { inQuotes, TableError } from "../roster/table/sheet";
import { listOf, type Column, type Table } from "../roster/table/table";

/**
 * Matches a total that the platform calculates. Blackboard writes words such as "up to" before its maximum, and
 * Brightspace exports it as a fraction.
 */
const CALCULATED =
  /\[[^[\]:：]*[:：]\s*\p{L}[^[\]]*\d[^[\]]*\] ?\|\d+$|(Final Grade|Subtotal) (Numerator|Denominator)$/u;
/** Matches the ending that Blackboard and Brightspace give to a column of grades. */
const PLATFORM_ENDING = /\|\d+$|<[^<>]+>$/;

/** @throws TableError */
export function columnNamed(table: Table, wanted: string): Column {
  const found = table.columns.filter(({ name }) => name !== "" && keyOf(name) === keyOf(wanted));
  if (found.length === 1) return found[0];
  if (found.length > 1)
    throw new TableError(`it has ${found.length} columns named ${inQuotes(wanted)}: remove all but one`);
  throw new TableError(`it has no column ${inQuotes(wanted)}; its columns are ${namesOf(table.columns)}`);
}

function namesOf(columns: readonly Column[]): string {
  return listOf(columns.map(({ name }) => name).filter(Boolean));
}

/** Canvas has a column for each assignment. The other platforms have a single grade column. */
function gradeColumn(table: Table, wanted: string | undefined, student: Column | undefined): Column {
  const assignments = table.columns.filter(({ name }) => assignmentIn(name) !== undefined);
  const candidates = assignments.length > 0 ? assignments : table.columnsOf("grade");
  const namesFor = ({ name }: Column): string[] => [name, ...(assignmentIn(name) ?? [])];
  const exact = candidates.filter((column) => wanted === undefined || namesFor(column).includes(wanted.trim()));
  const near = candidates.filter((column) => namesFor(column).some((name) => keyOf(name) === keyOf(wanted ?? name)));
  const chosen = exact.length > 0 ? exact : near;
  if (chosen.length === 1) return chosen[0];
  if (wanted !== undefined && assignments.length === 0) return columnNamed(table, wanted);
  const problem = `it doesn't have exactly one assignment${wanted === undefined ? "" : ` named ${inQuotes(wanted)}`}`;
  const allowed = table.columns.filter((column) => objectionTo(column, student) === undefined);
  const likely = [candidates, allowed.filter(({ name }) => PLATFORM_ENDING.test(name)), allowed];
  const list = namesOf(likely.find(({ length }) => length > 0) ?? []);
  if (list === "") throw new TableError("it has no column for grades: create the assignment, and export it again");
  throw new TableError(`${problem}: use --gradebook-column to choose one of ${list}`);
}

/** @param student the column that --gradebook-student names @throws TableError */
export function columnToFill(table: Table, wanted: string | undefined, student: Column | undefined): Column {
  const column = gradeColumn(table, wanted, student);
  const objection = objectionTo(column, student);
  if (objection === undefined) return column;
  throw new TableError(`its column ${inQuotes(column.name)} ${objection}: choose another column to fill in`);
}

function objectionTo(column: Column, student: Column | undefined): string | undefined {
  if (column === student || IDENTITY.some((meaning) => meaning === column.meaning)) return "identifies the students";
  return CALCULATED.test(column.name) ? "is calculated by the platform" : undefined;
}
