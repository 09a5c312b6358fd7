/**
 * Reads the columns of Moodle's grading worksheet that decide what an import does. Moodle translates their names but
 * keeps their order (mod/assign/gradingtable.php): the grade, its maximum or scale, a marking state, whether the grade
 * can be changed, the submission's time and text, the grade's time, and the feedback.
 */
import { Info } from "luxon";
import { keyOf } from "../roster/table/columns";
import type { Row } from "../roster/table/sheet";
import type { Column, Table } from "../roster/table/table";
import { escape } from "../../report/markup";

const ENGLISH = { changeable: "gradecanbechanged", modified: "lastmodifiedgrade", feedback: "feedbackcomments" };

const NO = new Set(
  "no nein non não nee nie nej nei ei ne nu nem ez hayır όχι нет ні не לא لا خیر नहीं ไม่ không tidak いいえ 否 아니오 아니요".split(
    " ",
  ),
);

/** The maximum, a marking state and whether the grade can be changed follow the grade. */
const COLUMNS_AFTER_GRADE = 3;

export class Worksheet {
  readonly maximum: Column | undefined;
  /** Takes the place of the maximum if the assignment is graded on a scale, such as "Fail" and "Pass". */
  readonly scale: Column | undefined;
  readonly feedback: Column | undefined;
  private readonly changeable: Column | undefined;
  private readonly modified: Column | undefined;

  private constructor(
    private readonly table: Table,
    grade: Column,
  ) {
    const after = table.columns.slice(grade.index + 1);
    const named = (...keys: string[]): Column | undefined =>
      table.columns.find(({ name }) => keys.includes(keyOf(name)));
    // Only the two times have a remark in parentheses.
    const lastTime = after.filter(({ name, meaning }) => /[)）]$/.test(name) && meaning !== "submitted").at(-1);
    this.modified = named(ENGLISH.modified) ?? lastTime;
    const isTranslated = !Object.values(ENGLISH).some((key) => named(key));
    const afterTime = isTranslated && lastTime !== undefined ? table.columns.at(lastTime.index + 1) : undefined;
    this.feedback = named(ENGLISH.feedback) ?? (afterTime?.name ? afterTime : undefined);
    const saysNo = (column: Column): boolean => column !== this.feedback && this.textsIn(column).some(isNo);
    this.changeable = named(ENGLISH.changeable) ?? after.slice(0, COLUMNS_AFTER_GRADE).find(saysNo);
    // A maximum is one number and a scale has several steps. Both are the same in every row.
    const [text = "", ...others] = isTranslated && after.length > 0 ? new Set(this.textsIn(after[0])) : [];
    const guess = (pattern: RegExp): Column | undefined =>
      others.length === 0 && pattern.test(text) ? after[0] : undefined;
    this.maximum = table.columnsOf("most").at(0) ?? guess(/^\d+([.,]\d+)?$/);
    this.scale = this.maximum === undefined ? (named("scale") ?? guess(/\S(\s*\n\s*| {3})\S/)) : undefined;
  }

  /** Returns undefined unless the column is the grade in a table from Moodle. */
  static in(table: Table, grade: Column): Worksheet | undefined {
    // A worksheet's column is just "Grade". A number or a remark marks one assignment among several.
    if (/[\d)>]/.test(grade.name)) return undefined;
    return table.platform.name === "Moodle" ? new Worksheet(table, grade) : undefined;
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

  /**
   * Whether Moodle takes the row for outdated. It skips a row that was graded after the time in the worksheet, and it
   * reads that time with PHP's `strtotime`, which knows only English
   * (mod/assign/feedback/offline/importgradeslib.php).
   */
  seemsOutdated(row: Row): boolean {
    const time = this.modified === undefined ? "" : this.table.peek(row, this.modified);
    const english = [...Info.months("long", { locale: "en" }), ...Info.weekdays("long", { locale: "en" }), "AM", "PM"];
    const isEnglish = (word: string): boolean => english.some((each) => keyOf(each).startsWith(word.toLowerCase()));
    return /\p{Nd}/u.test(time) && !(time.match(/\p{L}+/gu) ?? []).every(isEnglish);
  }

  private textsIn(column: Column): string[] {
    return this.table.rows.map((row) => this.table.peek(row, column));
  }
}

function isNo(text: string): boolean {
  return NO.has(text.toLowerCase());
}

// Moodle removes all tags when it exports a comment, so plain words mark the start and the end of the sheet.
// Changing them would leave old sheets behind.
const START = "Score sheet:";
const END = "(End of the score sheet)";

/** Returns the comment with these lines in place of an earlier sheet, or else at its end. All other text is kept. */
export function withSheet(comment: string, lines: readonly string[]): string {
  // The export turns the end of a paragraph into spaces, but drops a line break.
  const marked = lines.length === 0 ? [] : [START, ...lines.map((line) => escape(line.trim())), END];
  const sheet = marked.map((line) => `<p>${line}</p>`).join("");
  const end = comment.lastIndexOf(END);
  const start = end < 0 ? -1 : comment.lastIndexOf(START, end);
  if (start < 0) return comment + sheet;
  return comment.slice(0, start).replace(/<p>$/, "") + sheet + comment.slice(end + END.length).replace(/^<\/p>/, "");
}
