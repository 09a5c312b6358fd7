/**
 * Reads the columns of Moodle's grading worksheet that decide what an import does. Moodle translates their names but
 * keeps their order (mod/assign/gradingtable.php): the grade, its maximum or scale, a marking state, whether the grade
 * can be changed, the submission's time and text, the grade's time, and the feedback.
 */

import { keyOf, type Column } from "../../roster/table/columns";
import type { Row } from "../../roster/table/sheet";
import type { GradeColumn, PlatformTable } from "../platform";

const ENGLISH = { changeable: "gradecanbechanged", modified: "lastmodifiedgrade", feedback: "feedbackcomments" };

const WORDS_FOR_NO = new Set(
  "no nein non não nee nie nej nei ei ne nu nem ez hayır όχι нет ні не לא لا خیر नहीं ไม่ không tidak いいえ 否 아니오 아니요".split(
    " ",
  ),
);

/** The maximum, a marking state and whether the grade can be changed follow the grade. */
const COLUMNS_AFTER_GRADE = 3;

/**
 * Finds the worksheet's special columns: by their English names if possible, and otherwise by their position and
 * contents.
 */
class Worksheet {
  readonly maximum: Column | undefined;
  /** Takes the place of the maximum if the assignment is graded on a scale, such as "Fail" and "Pass". */
  readonly scale: Column | undefined;
  readonly feedback: Column | undefined;
  private readonly changeable: Column | undefined;
  private readonly modified: Column | undefined;

  constructor(
    private readonly table: PlatformTable,
    grade: Column,
  ) {
    const columnsAfterGrade = table.columns.slice(grade.index + 1);
    const findByKey = (...keys: string[]): Column | undefined =>
      table.columns.find(({ name }) => keys.includes(keyOf(name)));
    // Only the two times have a remark in parentheses.
    const lastTime = columnsAfterGrade
      .filter(({ name, meaning }) => /[)）]$/.test(name) && meaning !== "submitted")
      .at(-1);
    this.modified = findByKey(ENGLISH.modified) ?? lastTime;
    const isTranslated = !Object.values(ENGLISH).some((key) => findByKey(key));
    const afterTime = isTranslated && lastTime !== undefined ? table.columns.at(lastTime.index + 1) : undefined;
    this.feedback = findByKey(ENGLISH.feedback) ?? (afterTime?.name ? afterTime : undefined);
    const saysNo = (column: Column): boolean => column !== this.feedback && this.textsIn(column).some(isNo);
    this.changeable = findByKey(ENGLISH.changeable) ?? columnsAfterGrade.slice(0, COLUMNS_AFTER_GRADE).find(saysNo);
    // A maximum is one number and a scale has several steps. Both are the same in every row.
    const [text = "", ...others] =
      isTranslated && columnsAfterGrade.length > 0 ? new Set(this.textsIn(columnsAfterGrade[0])) : [];
    const guessNextColumn = (pattern: RegExp): Column | undefined =>
      others.length === 0 && pattern.test(text) ? columnsAfterGrade[0] : undefined;
    this.maximum = table.columnsOf("most").at(0) ?? guessNextColumn(/^\d+([.,]\d+)?$/);
    this.scale =
      this.maximum === undefined ? (findByKey("scale") ?? guessNextColumn(/\S(\s*\n\s*| {3})\S/)) : undefined;
  }

  get columns(): Column[] {
    return [this.maximum, this.scale, this.changeable, this.modified, this.feedback].filter(
      (column) => column !== undefined,
    );
  }

  /** Whether the grade is locked or overridden in Moodle's gradebook. */
  isLocked(row: Row): boolean {
    return this.changeable !== undefined && isNo(this.table.peek(row, this.changeable));
  }

  /** Whether a number is on the scale, and means points there, because the scale ends with the grades' maximum. */
  isOnScale(row: Row, number: string, points: number): boolean {
    if (this.scale === undefined) return true;
    const steps = this.table.peek(row, this.scale).split(/[\s,]+/);
    return steps.includes(number) && Number(steps.at(-1)) === points;
  }

  private textsIn(column: Column): string[] {
    return this.table.rows.map((row) => this.table.peek(row, column));
  }
}

function isNo(text: string): boolean {
  return WORDS_FOR_NO.has(text.toLowerCase());
}

/** The last words of the score sheet that versions up to 0.11 added to a comment. */
const OLD_SHEET = "(End of the score sheet)";

const WHEN_EMPTIED = "Moodle skips an empty grade, so remove the old one by hand";

export function openWorksheet(table: PlatformTable, grade: Column): GradeColumn {
  // A worksheet's column is just "Grade". A number or a remark marks one assignment among several.
  if (/[\d)>]/.test(grade.name)) return { whenEmptied: WHEN_EMPTIED };
  const worksheet = new Worksheet(table, grade);
  const { maximum, feedback, columns } = worksheet;
  // An import of the comments would strip their formatting, because the export does. And if a grade reopens the
  // attempt, a comment goes to the new one, which empties the cell in the gradebook.
  const imported = table.columns.filter((column) => column !== feedback);
  return {
    maxima: maximum,
    hasNoMarks: true,
    uses: columns.filter((column) => column !== feedback),
    columnsBeside: (_read, { isForImport }) =>
      columns.length === 0 ? undefined : isForImport ? imported : table.columns,
    whyLocked: (row) => (worksheet.isLocked(row) ? "the grade is locked or overridden in Moodle" : undefined),
    whyRefused: (row, earned, points) =>
      worksheet.isOnScale(row, String(earned), points)
        ? undefined
        : `${earned} of ${points} points isn't on the assignment's scale in Moodle`,
    whenAbove:
      maximum &&
      ((value, maxPoints) =>
        `Moodle skips ${value}, which is above the maximum of ${maxPoints}: lower the total, or enter it by hand`),
    // Newer versions of mod/assign/feedback/offline take a 0 for an empty cell.
    whenZero: "Moodle may skip a 0, so enter it by hand",
    whenEmptied: WHEN_EMPTIED,
    whenChanged: (row) =>
      feedback && table.peek(row, feedback).includes(OLD_SHEET)
        ? "remove the old score sheet from the comment by hand"
        : undefined,
  };
}
