/**
 * Decides from a table's header whose table it is. That platform's reader then says which cell is the platform's own
 * number for a student. No cell's shape decides that, because one school's id may look like another platform's number.
 */
import { keyOf, knownAs, remarkIn, type Column, type Meaning } from "./columns";
import type { Row } from "./sheet";

/** The parts of a table that a platform's reader needs. */
interface Table {
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  columnsOf(meaning: Meaning): readonly Column[];
  text(row: Row, column: Column): string;
}

/** A platform's own identifiers for a student. A field is empty if the table doesn't have it. */
export interface Account {
  /** The number that Canvas puts in file names. */
  canvasId: string;
  /** Moodle's identifier, such as `Participant 40213`, in any language. */
  participant: string;
}

export interface PlatformReader {
  name: "Canvas" | "Moodle" | "plain";
  fits(table: Table): boolean;
  /** Returns undefined for a row that the platform adds to the students. */
  accountIn(table: Table, row: Row, name: string): Account | undefined;
}

const NO_ACCOUNT: Account = { canvasId: "", participant: "" };

function columnCalled({ columns }: Table, key: string): Column | undefined {
  return columns.find(({ name }) => keyOf(name) === key);
}

/** Canvas's header has a second row with the maximum points. A TA's export may lack the SIS columns. */
function isCanvasGradebook(table: Table): boolean {
  const hasPointsRow = table.rows.some(({ cells }) => keyOf(cells.at(0)?.text ?? "") === "pointspossible");
  return hasPointsRow || columnCalled(table, "sisloginid") !== undefined;
}

/** Matches the names in Canvas's special rows: the maximum points, and the test student. */
const CANVAS_NOBODY = /^(points possible|student, test|test student)$/i;

/** @param numbers the key of the column with Canvas's numbers */
function canvasReader(fits: PlatformReader["fits"], numbers: string): PlatformReader {
  return {
    name: "Canvas",
    fits,
    accountIn(table, row, name) {
      const column = columnCalled(table, numbers);
      return CANVAS_NOBODY.test(name) ? undefined : { ...NO_ACCOUNT, canvasId: column ? table.text(row, column) : "" };
    },
  };
}

/** Moodle's names for a worksheet's first column. In some languages it is just `ID`. */
const IDENTIFIER = /^(identi\S+|codice identificativo|идентификатор)$/i;
/** Matches the first two headers of a worksheet whose other columns an instructor may have deleted. */
const WORKSHEET_START = /^(identifier,(full)?name|id,vollstandigername)\b/;
const WORKSHEET_ONLY = /^(gradecanbechanged|lastmodified(submission|grade)|feedbackcomments)$/;

/** In every language, a worksheet has two columns like `Last modified (submission)` and `Last modified (grade)`. */
function hasWorksheetTimes({ columns }: Table): boolean {
  const stems = columns
    .map(({ name }) => name.normalize("NFKC"))
    .filter((name) => /^\D+$/.test(remarkIn(name)))
    .map((name) => name.replace(/[([].*/s, ""))
    .filter((stem) => knownAs(stem) === undefined);
  return new Set(stems).size < stems.length;
}

/** Returns the column with Moodle's identifiers. It comes first in a worksheet, but an instructor may move it. */
function participantsIn(table: Table): Column {
  const ids = table.columns.filter(({ meaning }) => meaning === "id");
  return ids.find(({ name }) => IDENTIFIER.test(name) || keyOf(name) === "id") ?? table.columns[0];
}

const MOODLE: PlatformReader = {
  name: "Moodle",
  fits(table) {
    const { name, meaning } = participantsIn(table);
    const has = (...meanings: Meaning[]): boolean => meanings.some((each) => table.columnsOf(each).length > 0);
    if (meaning === undefined) return hasWorksheetTimes(table) && (has("grade", "status") || !has("name", "login"));
    if (table.columns.some((each) => keyOf(each.name).includes("github"))) return false;
    if (WORKSHEET_START.test(table.columns.map((each) => keyOf(each.name)).join())) return true;
    if (IDENTIFIER.test(name) && has("status", "grade")) return true;
    const isWorksheet = table.columns.some((each) => WORKSHEET_ONLY.test(keyOf(each.name))) || hasWorksheetTimes(table);
    return (IDENTIFIER.test(name) || keyOf(name) === "id") && (isWorksheet || has("most"));
  },
  accountIn: (table, row) => ({ ...NO_ACCOUNT, participant: table.text(row, participantsIn(table)) }),
};

/** Gradescope, Blackboard, Brightspace and GitHub Classroom list only ids and logins, as an instructor would. */
const PLAIN: PlatformReader = { name: "plain", fits: () => true, accountIn: () => NO_ACCOUNT };

const READERS: readonly PlatformReader[] = [
  canvasReader(isCanvasGradebook, "id"),
  canvasReader((table) => columnCalled(table, "canvasuserid") !== undefined, "canvasuserid"),
  MOODLE,
];

export function readerOf(table: Table): PlatformReader {
  return READERS.find((reader) => reader.fits(table)) ?? PLAIN;
}

/** Returns the number in a Moodle identifier such as `Participant 40213`. */
export function participantNumberOf({ participant = "" }: Partial<Account>): string {
  return /(?<!\d)\d+$/.exec(participant)?.[0] ?? "";
}
