/** Recognizes Moodle's grading worksheet (an assignment's exported table of grades) by its header, in any language. */
import { keyOf, lookUpColumnName, remarkIn, type Column, type Meaning } from "../../roster/table/columns";
import type { PlatformTable } from "../platform";

/** Moodle's names for a worksheet's first column. In some languages it is just `ID`. */
const IDENTIFIER = /^(identi\S+|codice identificativo|идентификатор)$/i;
/** Matches the first two headers of a worksheet whose other columns an instructor may have deleted. */
const WORKSHEET_START = /^(identifier,(full)?name|id,vollstandigername)\b/;
const WORKSHEET_ONLY = /^(gradecanbechanged|lastmodified(submission|grade)|feedbackcomments)$/;

/** In every language, a worksheet has two columns like `Last modified (submission)` and `Last modified (grade)`. */
function hasWorksheetTimes({ columns }: PlatformTable): boolean {
  const stems = columns
    .map(({ name }) => name.normalize("NFKC"))
    .filter((name) => /^\D+$/.test(remarkIn(name)))
    .map((name) => name.replace(/[([].*/s, ""))
    .filter((stem) => lookUpColumnName(stem) === undefined);
  return new Set(stems).size < stems.length;
}

/** Returns the column with Moodle's identifiers. It comes first in a worksheet, but an instructor may move it. */
export function findParticipantColumn(table: PlatformTable): Column {
  const ids = table.columns.filter(({ meaning }) => meaning === "id");
  return ids.find(({ name }) => IDENTIFIER.test(name) || keyOf(name) === "id") ?? table.columns[0];
}

/**
 * Whether a table is Moodle's grading worksheet. A column's `meaning` is what the kit recognizes its header as, and
 * "most" is the maximum grade.
 */
export function isWorksheet(table: PlatformTable): boolean {
  const { name, meaning } = findParticipantColumn(table);
  const has = (...meanings: Meaning[]): boolean => meanings.some((each) => table.columnsOf(each).length > 0);
  // The identifier's header is in a language that the kit doesn't know, so rely on the two "last modified" columns.
  if (meaning === undefined) return hasWorksheetTimes(table) && (has("grade", "status") || !has("name", "login"));
  // GitHub Classroom's roster also has a column named "identifier".
  if (table.columns.some((each) => keyOf(each.name).includes("github"))) return false;
  if (WORKSHEET_START.test(table.columns.map((each) => keyOf(each.name)).join())) return true;
  if (IDENTIFIER.test(name) && has("status", "grade")) return true;
  const hasOwnColumns = table.columns.some((each) => WORKSHEET_ONLY.test(keyOf(each.name))) || hasWorksheetTimes(table);
  return (IDENTIFIER.test(name) || keyOf(name) === "id") && (hasOwnColumns || has("most"));
}
