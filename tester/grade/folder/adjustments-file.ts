/** Reads the instructor's table of adjustments. raftlab never writes this file. */
import { ungradedIn, type Grade, type GradesFile } from "../result";
import { labNames } from "../../course/registry";
import { LabNames } from "../roster/table/lab-columns";
import { teamColumns } from "../roster/table/person";
import { fullLabelOf, fullLabelsOf } from "../roster/match/match";
import { studentKey } from "../student";
import { gradeFinder } from "../students/published";
import { keyOf } from "../roster/table/columns";
import { inQuotes, lettersOf, RowError, TableError, type Row } from "../roster/table/sheet";
import { quotedList, Table, TOTALS, type Column, type TableSource } from "../roster/table/table";
import { classListOf, type ClassList, type NameKind, type NameLookup } from "./class-list";
import { adjustmentInWords, type Adjustment } from "../../score/corrections";
import type { KnownStudent } from "../roster/match/directory";
import { aboveHeader } from "../roster/table/layout";
import { isRefusal } from "../roster/table/other-readings";

export const ADJUSTMENTS_FILES = ["adjustments.csv", "adjustments.xlsx"];

export type Adjustments = ReadonlyMap<string, readonly Adjustment[]>;

const SUBMISSION = "submission";

/** Allows at most two decimals, so that `1,000` is rejected instead of being read as 1. */
const POINTS = /^'?([+\-−–]?) ?(\d{1,6}(?:[.,]\d\d?)?)(?: ?(?:pts?\.?|points?))?$/;

const DEDUCTION = /^(points)?(deduct(ed|ions?)?|subtract(ed)?|minus)(points|pts)?$/;

export class AdjustmentsTable {
  readonly adjustments = new Map<string, Adjustment[]>();
  /** Messages that report which parts of the file were used and which were ignored. */
  readonly summary: readonly string[];
  readonly cautions: readonly string[];
  private readonly table: Table;
  private readonly who: readonly Column[];
  private readonly amounts: readonly Column[];
  private readonly reason: Column;
  private readonly labs: readonly Column[];
  /** The columns that can't select a student, but must fit her. */
  private readonly details: readonly Column[];

  /**
   * @param parts the graded lab parts, if the column "lab" should be checked
   * @param before the folder's last grades
   * @throws TableError
   */
  constructor(
    source: TableSource,
    private readonly list: ClassList,
    private readonly parts?: readonly string[],
    before?: GradesFile,
  ) {
    this.table = new Table(source, [SUBMISSION]);
    const people = (["name", "id", "login"] as const).flatMap((meaning) => this.table.columnsOf(meaning));
    this.who = this.requireColumns([...this.findColumns(SUBMISSION), ...people], '"student"');
    this.amounts = this.requireColumns([...this.findAmounts("add"), ...this.findAmounts("total")], '"add" or "total"');
    [this.reason] = this.requireColumns(this.findColumns("reason"), '"reason"');
    this.details = [...this.table.columnsOf("first"), ...this.table.columnsOf("last"), ...teamColumns(this.table)];
    const used = [...this.who, ...this.details, this.reason];
    const labs = new LabNames({ graded: [], all: labNames() }).labColumnsIn(this.table);
    this.labs = [...this.findColumns("lab"), ...labs].filter((column) => !used.includes(column));
    this.checkSkipped();
    if (before !== undefined) this.checkAgainst(before);
    if (parts?.length)
      for (const column of this.amounts)
        new LabNames({ graded: parts, all: labNames() }).checkHeading(this.table, column);
    this.table.rows.forEach((row, i, rows) => this.enter(row, rows[i - 1]));
    const names = new Set(this.table.rows.flatMap((row) => this.who.map((column) => this.table.text(row, column))));
    this.cautions = [...names].flatMap((name) => list.cautionFor(name));
    const read = new Set(this.table.rows.flatMap((row) => this.amountsIn(row)));
    const amounts = this.amounts.filter((column) => isPlainAmount(column) || read.has(column));
    this.summary = this.table.summary([...this.who, ...this.details, ...amounts, this.reason, ...this.labs]);
  }

  /** @throws RowError if a row above the header is a whole adjustment */
  private checkSkipped(): void {
    const { table } = this;
    const isWhole = (row: Row): boolean =>
      this.who.some((column) => !("isUnknown" in this.list.meantBy(table.peek(row, column)))) &&
      this.amounts.some((column) => POINTS.test(table.peek(row, column)));
    const stray = table.skipped.find((row) => row.number < table.header.number && isWhole(row));
    if (stray !== undefined) throw aboveHeader(stray);
  }

  private findColumns(key: string): Column[] {
    return this.table.columns.filter(({ name }) => keyOf(name) === key);
  }

  private findAmounts(kind: Adjustment["kind"]): Column[] {
    return this.table.columns.filter(({ name }) => [name, name.replace(/[([].*/s, "")].map(keyOf).includes(kind));
  }

  /**
   * Returns the row's filled amounts with the plainest headers, so that "Total (before)" is ignored beside "add".
   *
   * @throws TableError if such a header has another unit than points, or any other remark
   */
  private amountsIn(row: Row): Column[] {
    const filled = this.findFilled(row, this.amounts, "enter the points to add, or the total");
    const columns =
      [filled.filter(isPlainAmount), filled.filter(holdsPoints)].find(({ length }) => length > 0) ?? filled;
    const odd = columns.find((column) => !holdsPoints(column));
    if (odd === undefined) return columns;
    throw new TableError(
      `its column ${inQuotes(odd.name)} may not hold the grade's points: enter points, and name it "add" or "total"`,
    );
  }

  private requireColumns(columns: Column[], name: string): Column[] {
    if (columns.length > 0) return columns;
    throw new TableError(
      `it has no column ${name}; its columns are ${quotedList(this.table.columns.map((column) => column.name))}`,
    );
  }

  private enter(row: Row, above: Row | undefined): void {
    const submission = this.submissionIn(row);
    this.checkDetails(row, submission);
    const [column, other] = this.amountsIn(row);
    if (other !== undefined)
      throw this.table.errorAt(
        row,
        other,
        `conflicts with the value in ${inQuotes(column.name)}: fill in only one of the two`,
      );
    const kind = keyOf(column.name).startsWith("add") ? "add" : "total";
    const points = this.pointsIn(row, column, kind);
    this.checkIgnored(row, { givesPoints: points > 0 });
    if (kind === "add") this.checkNoDeduction(row, points);
    this.findFilled(row, [this.reason], "enter the reason for the adjustment");
    const earlier = this.adjustments.get(submission) ?? [];
    const reason = this.table.text(row, this.reason).replace(/\s+/g, " ");
    if (earlier.length > 0 && row.cells[column.index].isRepeat && this.submissionIn(above!) === submission)
      throw this.table.errorAt(row, column, "is merged with the cell above, and would count twice: use one row");
    if (earlier.length > 0) this.checkCombined(row, column, submission, [earlier[0], { kind, points, reason }]);
    const filled = this.labs.filter((each) => this.table.text(row, each) !== "");
    const [lab = "", otherLab] = new Set(filled.map((each) => this.labIn(row, each, kind)).filter(Boolean));
    if (otherLab !== undefined) throw this.table.conflictAt(row, filled.at(-1)!, filled[0]);
    earlier.push({ kind, points, reason, ...(lab !== "" && { lab }) });
    this.adjustments.set(submission, earlier);
  }

  /** @throws RowError if one of a submission's adjustments stands for all of them */
  private checkCombined(row: Row, column: Column, submission: string, both: readonly Adjustment[]): void {
    if (both.some(({ kind }) => kind === "total"))
      throw this.table.errorAt(
        row,
        column,
        `is a second adjustment for ${inQuotes(submission)}, but a "total" can't be combined with other adjustments`,
      );
    if (both.some(({ reason }) => TOTALS.test(reason)))
      throw this.table.errorAt(
        row,
        column,
        "would count twice, because one row seems to sum up the others: remove that row",
      );
  }

  /** @throws RowError if the row seems to be canceled, or has points that no header explains */
  private checkIgnored(row: Row, effect: { givesPoints: boolean }): void {
    const { table } = this;
    for (const column of table.columns.filter((each) => table.peek(row, each) !== "")) {
      const text = table.peek(row, column);
      const isStruck = row.cells[column.index].isStruck && [...this.who, ...this.amountsIn(row)].includes(column);
      if (isStruck || (column !== this.reason && isRefusal(column, text, effect)))
        throw table.errorAt(
          row,
          column,
          `${isStruck ? "is struck through" : "seems to cancel the row"}, but every row counts: remove the row if it shouldn't, or else that mark`,
        );
      if (column.name === "" && column.index > this.reason.index && POINTS.test(text))
        throw table.errorAt(row, column, "has no header, and so no effect: name its column, or move it");
    }
  }

  /** @throws RowError if the row means to subtract points in a column that isn't read */
  private checkNoDeduction(row: Row, added: number): void {
    const { table } = this;
    // The cell may repeat the points that the row takes.
    const isOther = (text: string): boolean =>
      ![0, -added].includes(Number(/\d+([.,]\d+)?/.exec(text)?.[0].replace(",", ".") ?? 0));
    const column = table.columns.find((each) => DEDUCTION.test(keyOf(each.name)) && isOther(table.peek(row, each)));
    if (column !== undefined)
      throw table.errorAt(
        row,
        column,
        'would have no effect: to subtract points, put a negative number in "add", and empty this cell',
      );
  }

  /** @throws RowError if the row's name or team isn't that of the submission's students */
  private checkDetails(row: Row, submission: string): void {
    const { table, list } = this;
    const students = list.studentsOf(submission) ?? [];
    const name = { first: table.value(row, "first"), last: table.value(row, "last") };
    for (const column of this.details) {
      const text = table.text(row, column);
      if (
        text !== "" &&
        (column.meaning === "team" ? list.isOtherTeam(text, students) : list.isOtherName(name, students))
      )
        throw table.errorAt(
          row,
          column,
          `is in a row whose name or team doesn't fit ${fullLabelsOf(students)}: correct the row`,
        );
    }
  }

  /** @throws RowError if a row named another student in the last table of students, and may have applied to her */
  private checkAgainst(before: GradesFile): void {
    const earlier = classListOf(before, ungradedIn(before));
    const unadjusted = unadjustedIn(before);
    for (const row of this.table.rows) {
      const [was, is] = [earlier, this.list].map((list) => this.studentIn(row, list));
      if (was === undefined || is === undefined) continue;
      const key = studentKey(was.student);
      if (key === studentKey(is.student) || unadjusted.has(key)) continue;
      throw this.table.errorAt(
        row,
        is.column,
        `used to mean ${fullLabelOf(this.list.studentWith(key) ?? was.student)}, but now means ${fullLabelOf(is.student)}: name the right student in another way, such as by id or login`,
      );
    }
  }

  private studentIn(row: Row, list: ClassList): { column: Column; student: KnownStudent } | undefined {
    for (const column of this.who.filter((each) => kindOf(each) !== "submission")) {
      const student = list.studentCalled(this.table.text(row, column));
      if (student !== undefined) return { column, student };
    }
    return undefined;
  }

  /** Returns the lab part that a row names, or "". @throws RowError */
  private labIn(row: Row, column: Column, kind: Adjustment["kind"]): string {
    const { table, parts } = this;
    const lab = table
      .text(row, column)
      .toLowerCase()
      .replace(/^lab[ _-]?/, "");
    if (lab === "" || parts === undefined) return lab;
    if (!parts.some((part) => part === lab || part.replace(/(?<=\d)[a-z]$/, "") === lab))
      throw table.errorAt(
        row,
        column,
        `is not a graded lab part: write one of ${quotedList(parts)}, or remove the row`,
      );
    // A name that covers all graded parts means the whole grade.
    if (parts.every((part) => part.startsWith(lab))) return kind === "add" && parts.includes(lab) ? lab : "";
    if (kind === "total")
      throw table.errorAt(row, column, `names a lab part, but a "total" sets the whole grade: use the "add" column`);
    if (!parts.includes(lab))
      throw table.errorAt(row, column, `is not one lab part: write one of ${quotedList(parts)}`);
    return lab;
  }

  /** Returns the columns in which the row isn't empty. @throws RowError if it is empty in all of them */
  private findFilled(row: Row, columns: readonly Column[], advice: string): Column[] {
    const found = columns.filter((column) => this.table.text(row, column) !== "");
    if (found.length > 0) return found;
    const [{ index, name }] = columns;
    throw new RowError(`cell ${lettersOf(index)}${row.number} (${inQuotes(name)}) is empty: ${advice}`);
  }

  private submissionIn(row: Row): string {
    const columns = this.findFilled(row, this.who, "enter the student or the submission");
    const meant = columns.map((column) => this.list.meantBy(this.table.text(row, column), kindOf(column)));
    // If a name has several meanings, another column may tell them apart.
    const [sure] = meant.flatMap((each) => ("entries" in each ? each.entries : []));
    const names = meant.map((each, i) =>
      "among" in each && each.among?.includes(sure) ? sure.submission : this.submissionAt(row, columns[i], each),
    );
    const other = names.findIndex((name) => name !== names[0]);
    if (other >= 0) throw this.table.conflictAt(row, columns[other], columns[0]);
    return names[0];
  }

  private submissionAt(row: Row, column: Column, meant: NameLookup): string {
    const refused = (clause: string): RowError => this.table.errorAt(row, column, clause);
    // Matching ignores Brightspace's leading `#`, but here that would apply a row that was commented out.
    if (this.table.text(row, column).startsWith("#") && !this.list.names.some((name) => name.startsWith("#")))
      throw refused("starts with #, but this table can't have comments: remove the row, or the #");
    if ("objection" in meant) throw refused(meant.objection);
    const names = meant.entries.map(({ submission }) => submission);
    if (names.length > 1) throw refused(`has several submissions: name one of ${quotedList(names)}`);
    if (meant.isByStudent && meant.entries[0].students.length > 1)
      throw refused(`is on a team, which shares one grade: name the team's submission, ${quotedList(names)}`);
    return names[0];
  }

  private pointsIn(row: Row, column: Column, kind: Adjustment["kind"]): number {
    const [, sign, digits] = POINTS.exec(this.table.text(row, column)) ?? [];
    if (digits === undefined)
      throw this.table.errorAt(row, column, "is not a number of points with at most two decimals, such as 5 or 2.5");
    if (kind === "total" && sign !== "")
      throw this.table.errorAt(
        row,
        column,
        `has a sign, but a total can't have one: to add or subtract points, use the "add" column`,
      );
    return Number(digits.replace(",", ".")) * (sign === "" || sign === "+" ? 1 : -1);
  }
}

function isPlainAmount({ name }: Column): boolean {
  return /^(add|total)$/.test(keyOf(name));
}

function holdsPoints({ name }: Column): boolean {
  return !/[%‰×]/.test(name.normalize("NFKC")) && /^(add|total)(points|pts)?$/.test(keyOf(name));
}

/** Returns the keys of the students whom no row can have named. A row may wait for a grade that the folder lacks. */
function unadjustedIn({ grades, students = [] }: GradesFile): Set<string> {
  const gradeOf = gradeFinder(grades);
  const rows = students.filter((row) =>
    gradeOf(row) ? !gradeOf(row)!.adjustments : row.submissions.length === 0 && !row.isWaiting && !row.isMissing,
  );
  return new Set(rows.map(({ key }) => key));
}

function kindOf({ name, meaning }: Column): NameKind {
  return keyOf(name) === SUBMISSION ? "submission" : meaning === "name" ? "either" : "student";
}

export function areSame(one: readonly Adjustment[] = [], other: readonly Adjustment[] = []): boolean {
  return one.map(adjustmentInWords).join("\n") === other.map(adjustmentInWords).join("\n");
}

/** Returns the adjustments that these grades have. */
export function adjustmentsOf(grades: readonly Grade[]): Adjustments {
  return new Map(grades.flatMap(({ submission, adjustments }) => (adjustments ? [[submission, adjustments]] : [])));
}

/** Returns the grades with these adjustments instead of their old ones. Each adjustment is also added as a note. */
export function applyAdjustments(grades: readonly Grade[], all: Adjustments): Grade[] {
  return grades.map(({ adjustments: before, ...grade }) => {
    const adjustments = all.get(grade.submission);
    const old = new Set(before?.map(adjustmentInWords));
    const notes = grade.notes.filter((note) => !old.has(note));
    if (adjustments === undefined) return { ...grade, notes };
    return { ...grade, notes: [...notes, ...adjustments.map(adjustmentInWords)], adjustments: [...adjustments] };
  });
}
