/**
 * Reads adjustments.csv, the table in which the instructor adds points to a grade or sets its total, with a reason.
 * raftlab never writes this file.
 *
 * Additions and totals have separate columns, because a spreadsheet saves `+5` as `5` and `=80` as `80`.
 */
import { unique, without } from "../../../base/lists";
import { isAscii } from "../../../base/text/ascii";
import { getOrInsert } from "../../../base/get-or-insert";
import { type Grade } from "../../result";
import { labNames } from "../../../course/registry";
import { LabNames } from "../../roster/table/lab-columns";
import { keyOf } from "../../roster/table/columns";
import { inQuotes, columnLetters, RowError, TableError, type Row } from "../../roster/table/sheet";
import { quotedList, Table, type Column, type TableSource } from "../../roster/table/table";
import { type ClassList, type NameKind, type NameLookup } from "./class-list";
import { describeAdjustment, type Adjustment } from "../../../score/corrections";
import { listUnder } from "../../listener";
import { studentKey } from "../../student";
import { sheetOf } from "../../sheet";
import { givenFor, hasLapsed } from "./totals";
import { rowAboveHeaderError } from "../../roster/table/layout";

export const ADJUSTMENTS_FILES = ["adjustments.csv", "adjustments.xlsx"];

/** A row that can't be used. It withholds the grade of each submission that it may be meant for. */
export interface RowProblem {
  text: string;
  submissions: readonly string[];
}

/** The adjustments by submission, with the rows that couldn't be used. */
export type Adjustments = ReadonlyMap<string, readonly Adjustment[]> & { problems?: readonly RowProblem[] };

const SUBMISSION = "submission";

/** Allows at most two decimals, so that `1,000` is rejected instead of being read as 1. `12 of 20` names its scale. */
const POINTS =
  /^'?([+\-−–]?) ?(\d{1,6}(?:[.,]\d\d?)?)(?: (?:out )?of ([1-9]\d{0,5}(?:[.,]\d\d?)?))?(?: ?(?:pts?\.?|points?))?$/;

/** Matches what a TA types where nothing changes. */
const NO_AMOUNT = /^([-−–—]*|n\/a)$/i;

/**
 * Parses the table. Each row names a student or a submission, which `ClassList` resolves, and has an amount and a
 * reason. An amount is a value in the column "add" or "total". A row that can't be used goes into `problems`, and the
 * other rows still count.
 */
export class AdjustmentsTable {
  readonly adjustments = new Map<string, Adjustment[]>();
  readonly problems: RowProblem[] = [];
  readonly cautions: readonly string[];
  /** Messages that report which parts of the file were used and which were ignored. */
  readonly summary: readonly string[];
  /** Each text in the table that names a student or a submission, with the keys of the students that it matches. */
  readonly words: ReadonlyMap<string, readonly string[]>;
  /** The names in the rows that were skipped, because their students aren't in the class. */
  readonly skipped = new Set<string>();
  private readonly table: Table;
  private readonly studentColumns: readonly Column[];
  private readonly amounts: readonly Column[];
  private readonly reason: Column;
  private readonly labs: readonly Column[];

  /**
   * @param parts the graded lab parts, if the column "lab" should be checked
   * @param wasApplied whether the folder has already applied a member's row, which settles what its name means
   * @param encoding `isLegacy` is set if the file isn't in Unicode, and `isClassLegacy` if the class's names weren't
   * @throws TableError
   */
  constructor(
    source: TableSource,
    private readonly list: ClassList,
    private readonly parts?: readonly string[],
    private readonly wasApplied: (submission: string, row: Adjustment) => boolean = () => false,
    private readonly encoding: { isLegacy?: boolean; isClassLegacy?: boolean | undefined } = {},
  ) {
    const shifted = new Map<number, RowError>();
    this.table = new Table(source, [SUBMISSION], shifted);
    const people = (["name", "id", "login"] as const).flatMap((meaning) => this.table.columnsOf(meaning));
    this.studentColumns = this.requireColumns([...this.findColumns(SUBMISSION), ...people], '"student"');
    this.amounts = this.requireColumns([...this.findAmounts("add"), ...this.findAmounts("total")], '"add" or "total"');
    [this.reason] = this.requireColumns(this.findColumns("reason"), '"reason"');
    const used = [...this.studentColumns, this.reason];
    const labs = new LabNames({ graded: [], all: labNames() }).labColumnsIn(this.table);
    this.labs = without([...this.findColumns("lab"), ...labs], used);
    this.checkRowsAboveHeader();
    const rows = this.table.rows.filter((row) => shifted.has(row.number) || !this.isBlank(row));
    const usedAmountColumns = new Set(rows.flatMap((row, i) => this.read(row, rows[i - 1], shifted.get(row.number))));
    const reasons = without(this.table.rows, rows).map((row) => this.table.peek(row, this.reason));
    this.cautions = listUnder(
      "These reasons have no points, and no effect",
      quotedList(unique(reasons).filter((each) => !NO_AMOUNT.test(each))),
    );
    const texts = rows.flatMap((row) => this.studentColumns.map((column) => this.table.peek(row, column)));
    this.words = new Map(
      texts.filter(Boolean).flatMap((text) => {
        const keys = list.keysOf(text);
        return keys === undefined ? [] : [[text, keys] as const];
      }),
    );
    const amounts = this.amounts.filter((column) => isPlainAmount(column) || usedAmountColumns.has(column));
    this.summary = this.table.summary([...this.studentColumns, ...amounts, this.reason, ...this.labs]);
  }

  /**
   * Whether a row adjusts nothing: it has no amount, or it adds 0 without a reason. A sheet of the whole class has such
   * a row for each student who loses nothing.
   */
  private isBlank(row: Row): boolean {
    const { table } = this;
    const isBareZero = (column: Column): boolean =>
      this.addsZero(row, column) && NO_AMOUNT.test(table.peek(row, this.reason));
    const plain = this.amounts.filter(holdsPoints);
    return (plain.length > 0 ? plain : this.amounts).every(
      (column) => NO_AMOUNT.test(table.peek(row, column)) || isBareZero(column),
    );
  }

  private addsZero(row: Row, column: Column): boolean {
    return kindOfAmount(column) === "add" && /^[+\-−–]?0+([.,]0+)?$/.test(this.table.peek(row, column));
  }

  /** Adds a row's adjustment, or records its problem. @returns the columns of its amount */
  private read(row: Row, above: Row | undefined, shift: RowError | undefined): Column[] {
    try {
      if (shift !== undefined) throw shift;
      this.addRow(row, above);
      return this.amountsIn(row);
    } catch (error) {
      if (!(error instanceof RowError)) throw error;
      this.problems.push(this.toProblem(row, error));
      return [];
    }
  }

  private toProblem(row: Row, { message }: RowError): RowProblem {
    const names = this.studentColumns.map((column) => {
      const text = this.table.peek(row, column);
      return { text, lookup: this.list.resolveName(text, nameKindOf(column)) };
    });
    const entries = names.flatMap(({ lookup }) => ("entries" in lookup ? lookup.entries : (lookup.among ?? [])));
    const misreading = this.describeMisreading(
      names.flatMap(({ text, lookup }) => ("isUnknown" in lookup && text) || []),
    );
    const meant = entries.length === 0 && misreading !== undefined ? this.list.entriesBeyondAscii() : entries;
    return {
      text: misreading === undefined ? message : `${message}. ${misreading}`,
      submissions: meant.map(({ submission }) => submission),
    };
  }

  /** Says which input's code page may be why these names match nobody, if any. */
  private describeMisreading(unknownNames: readonly string[]): string | undefined {
    const { isLegacy, isClassLegacy } = this.encoding;
    if (isLegacy && !unknownNames.every(isAscii))
      return "The file isn't in Unicode, so that name may be misread: save it as “CSV UTF-8”";
    if (isClassLegacy && unknownNames.length > 0 && this.list.entriesBeyondAscii().length > 0)
      return "The roster, gradebook or download wasn't in Unicode, so its names may be misread: write a login instead, or save that file in UTF-8 and grade the class again";
    return undefined;
  }

  /** Says whether a row is for a team, or for one member alone. @throws RowError if its name fits both */
  private scopeOf(row: Row, submission: string, adjustment: Adjustment): Pick<Adjustment, "member" | "namesTeam"> {
    const filled = this.studentColumns.filter((column) => this.table.peek(row, column) !== "");
    const named = filled.flatMap((column) => {
      const member = this.list.memberNamed(this.table.peek(row, column), nameKindOf(column));
      return member ? { ...member, column } : [];
    });
    if (named.length === 0) return this.list.isShared(submission) ? { namesTeam: true } : {};
    const [first] = named;
    const other = named.find(({ key }) => key !== first.key);
    if (other !== undefined) throw this.table.conflictAt(row, other.column, first.column);
    const own = { member: first.key };
    if (named.some(({ doubt }) => doubt === undefined) || this.wasApplied(submission, { ...adjustment, ...own }))
      return own;
    throw this.table.errorAt(row, first.column, first.doubt!);
  }

  /** @throws RowError if a row above the header is a whole adjustment */
  private checkRowsAboveHeader(): void {
    const { table } = this;
    const isCompleteAdjustment = (row: Row): boolean =>
      this.studentColumns.some((column) => !("isUnknown" in this.list.resolveName(table.peek(row, column)))) &&
      this.amounts.some((column) => POINTS.test(table.peek(row, column)));
    const stray = table.skipped.find((row) => row.number < table.header.number && isCompleteAdjustment(row));
    if (stray !== undefined) throw rowAboveHeaderError(stray);
  }

  private findColumns(key: string): Column[] {
    return this.table.columns.filter(({ name }) => keyOf(name) === key);
  }

  private findAmounts(kind: Adjustment["kind"]): Column[] {
    return this.table.columns.filter(({ name }) => [name, name.replace(/[([].*/s, "")].map(keyOf).includes(kind));
  }

  /**
   * Returns the columns that hold the row's amount. Headers that are just "add" or "total" come first, so that "Total
   * (before)" is ignored beside "add".
   *
   * @throws TableError if the chosen header has another unit than points, or any other remark
   */
  private amountsIn(row: Row): Column[] {
    const nonEmpty = this.amounts.filter((column) => !NO_AMOUNT.test(this.table.text(row, column)));
    // A sheet may have a 0 in every row of "add", also beside a total.
    const nonZero = nonEmpty.filter((column) => !this.addsZero(row, column));
    const filled = nonZero.some(isPlainAmount) ? nonZero : nonEmpty;
    const columns =
      [filled.filter(isPlainAmount), filled.filter(holdsPoints)].find(({ length }) => length > 0) ?? filled;
    const unclearColumn = columns.find((column) => !holdsPoints(column));
    if (unclearColumn === undefined) return columns;
    throw new TableError(
      `its column ${inQuotes(unclearColumn.name)} may not hold the grade's points: enter points, and name it "add" or "total"`,
    );
  }

  private requireColumns(columns: Column[], name: string): Column[] {
    if (columns.length > 0) return columns;
    throw new TableError(
      `it has no column ${name}; its columns are ${quotedList(this.table.columns.map((column) => column.name))}`,
    );
  }

  private addRow(row: Row, above: Row | undefined): void {
    const submission = this.submissionIn(row);
    if (submission === undefined) return;
    const [column, other] = this.amountsIn(row);
    if (other !== undefined)
      throw this.table.errorAt(
        row,
        other,
        `conflicts with the value in ${inQuotes(column.name)}: fill in only one of the two`,
      );
    const kind = kindOfAmount(column);
    const amount = this.amountIn(row, column, kind);
    this.findFilled(row, [this.reason], "enter the reason for the adjustment");
    const filled = this.labs.filter((each) => this.table.text(row, each) !== "");
    const [lab = "", otherLab] = new Set(filled.map((each) => this.labIn(row, each, kind)).filter(Boolean));
    if (otherLab !== undefined) throw this.table.conflictAt(row, filled.at(-1)!, filled[0]);
    const reason = this.table.text(row, this.reason).replace(/\s+/g, " ");
    const adjustment = { kind, ...amount, reason, ...(lab !== "" && { lab }) };
    const scope = this.scopeOf(row, submission, adjustment);
    const submissionAdjustments = (this.adjustments.get(submission) ?? []).filter(
      ({ member }) => member === scope.member,
    );
    if (
      submissionAdjustments.length > 0 &&
      row.cells[column.index].isRepeat &&
      this.submissionIn(above!) === submission
    )
      throw this.table.errorAt(row, column, "is merged with the cell above, and would count twice: use one row");
    if (submissionAdjustments.length > 0 && [kind, submissionAdjustments[0].kind].includes("total"))
      throw this.table.errorAt(
        row,
        column,
        `is a second adjustment for ${inQuotes(submission)}, but a "total" can't be combined with other adjustments`,
      );
    getOrInsert(this.adjustments, submission, () => []).push({ ...adjustment, ...scope });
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
    throw new RowError(`cell ${columnLetters(index)}${row.number} (${inQuotes(name)}) is empty: ${advice}`);
  }

  /**
   * Returns the submission that a row means. All of its filled name columns must agree. Returns undefined if the row's
   * student isn't in the class. @throws RowError
   */
  private submissionIn(row: Row): string | undefined {
    const filled = this.findFilled(row, this.studentColumns, "enter the student or the submission");
    const lookUp = (column: Column): NameLookup =>
      this.list.resolveName(this.table.text(row, column), nameKindOf(column));
    const columns = filled.filter((column) => !("isOutside" in lookUp(column)));
    if (columns.length === 0) this.skipped.add(this.table.text(row, filled[0]));
    const lookups = columns.map(lookUp);
    // If a name has several meanings, another column may tell them apart.
    const [unambiguousEntry] = lookups.flatMap((each) => ("entries" in each ? each.entries : []));
    const names = lookups.map((each, i) =>
      "among" in each && each.among?.includes(unambiguousEntry)
        ? unambiguousEntry.submission
        : this.submissionAt(row, columns[i], each),
    );
    const other = names.findIndex((name) => name !== names[0]);
    if (other >= 0) throw this.table.conflictAt(row, columns[other], columns[0]);
    return names.at(0);
  }

  private submissionAt(row: Row, column: Column, lookup: NameLookup): string {
    const cellError = (clause: string): RowError => this.table.errorAt(row, column, clause);
    // Matching ignores Brightspace's leading `#`, but here that would apply a row that was commented out.
    if (this.table.text(row, column).startsWith("#") && !this.list.names.some((name) => name.startsWith("#")))
      throw cellError("starts with #, but this table can't have comments: remove the row, or the #");
    if ("objection" in lookup) throw cellError(lookup.objection);
    const names = lookup.entries.map(({ submission }) => submission);
    if (names.length > 1) throw cellError(`has several submissions: name one of ${quotedList(names)}`);
    return names[0];
  }

  private amountIn(row: Row, column: Column, kind: Adjustment["kind"]): Pick<Adjustment, "points" | "written"> {
    const [, sign, digits, outOf] = POINTS.exec(this.table.text(row, column)) ?? [];
    if (digits === undefined)
      throw this.table.errorAt(
        row,
        column,
        "is not a number of points with at most two decimals, such as 5, 2.5 or 12 of 20",
      );
    if (kind === "total" && sign !== "")
      throw this.table.errorAt(
        row,
        column,
        `has a sign, but a total can't have one: to add or subtract points, use the "add" column`,
      );
    const points = Number(digits.replace(",", ".")) * (sign === "" || sign === "+" ? 1 : -1);
    return outOf === undefined ? { points } : { points, written: { points, outOf: Number(outOf.replace(",", ".")) } };
  }
}

function kindOfAmount({ name }: Column): Adjustment["kind"] {
  return keyOf(name).startsWith("add") ? "add" : "total";
}

/** Whether the header is exactly "add" or "total". */
function isPlainAmount({ name }: Column): boolean {
  return /^(add|total)$/.test(keyOf(name));
}

/** Whether the header is "add" or "total", with at most the unit "points". */
function holdsPoints({ name }: Column): boolean {
  return !/[%‰×]/.test(name.normalize("NFKC")) && /^(add|total)(points|pts)?$/.test(keyOf(name));
}

function nameKindOf({ name, meaning }: Column): NameKind {
  return keyOf(name) === SUBMISSION ? "submission" : meaning === "name" ? "either" : "student";
}

export function isSameAdjustment(one: Adjustment, other: Adjustment): boolean {
  const [first, second] = [one, other].map(({ kind, points, written, reason, lab, member }) =>
    JSON.stringify([kind, written ?? points, reason, lab, member]),
  );
  return first === second;
}

export function areSameAdjustments(one: readonly Adjustment[] = [], other: readonly Adjustment[] = []): boolean {
  return one.length === other.length && one.every((each, i) => isSameAdjustment(each, other[i]));
}

/** Returns a grade's adjustments, then those of single members, and then the lapsed ones. */
export function adjustmentsIn(grade: Grade): Adjustment[] {
  const { adjustments = [], memberAdjustments = [], lapsedAdjustments = [] } = grade;
  return [...adjustments, ...memberAdjustments, ...lapsedAdjustments].map((each) => givenFor(grade, each));
}

/** Returns the adjustments that these grades have. */
export function adjustmentsOf(grades: readonly Grade[]): Adjustments {
  return new Map(
    grades.map((grade) => [grade.submission, adjustmentsIn(grade)] as const).filter(([, all]) => all.length),
  );
}

/** Returns the grades with these adjustments instead of their old ones. The last notes repeat the adjustments. */
export function applyAdjustments(grades: readonly Grade[], all: Adjustments): Grade[] {
  return grades.map(({ adjustments: before = [], memberAdjustments: _, lapsedAdjustments: __, ...grade }) => {
    const given = (all.get(grade.submission) ?? []).map((each) => givenFor(grade, inPointsOf(grade, each)));
    const lapsedAdjustments = given.filter((each) => hasLapsed(grade, each));
    const rows = given.filter((each) => !hasLapsed(grade, each));
    // If teammates hand in copies, a member may turn out to have hers to herself.
    const isAlone = grade.students?.length === 1;
    const isShared = ({ member }: Adjustment): boolean =>
      member === undefined || (isAlone && member === studentKey(grade.students![0]));
    const adjustments = rows.filter(isShared).map(({ member: _key, ...each }) => each);
    const memberAdjustments = rows.filter((each) => !isShared(each));
    return {
      ...grade,
      notes: [...grade.notes.slice(0, grade.notes.length - before.length), ...adjustments.map(describeAdjustment)],
      ...(adjustments.length > 0 && { adjustments }),
      ...(memberAdjustments.length > 0 && { memberAdjustments }),
      ...(lapsedAdjustments.length > 0 && { lapsedAdjustments }),
    };
  });
}

function inPointsOf(grade: Grade, adjustment: Adjustment): Adjustment {
  const { written } = adjustment;
  return written ? { ...adjustment, points: (written.points * sheetOf(grade).points) / written.outOf } : adjustment;
}
