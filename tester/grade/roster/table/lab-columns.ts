/** Chooses among columns such as `Team (2A)` and `Team (2B)`: only those of the graded lab parts count. */
import { assignmentIn, keyOf, knownAs, remarkIn, TIMES, type Meaning } from "./columns";
import { teamKey } from "./person";
import { inQuotes, RowError, TableError, type Row } from "./sheet";
import type { Column, Table } from "./table";
import { withSeriesInFull } from "./lab-series";

export interface Labs {
  graded: readonly string[];
  all: readonly string[];
}

export interface LabColumns {
  lab: string;
  columns: readonly Column[];
}

/** Matches `2A`, `Lab 2`, or another assignment's name, such as `HW3`. */
const NUMBERED =
  /(?<!\p{L})(?:hw|homework|assignment|project|pset)[ _-]?\d+|(?<!\p{L})lab[ _-]?\d+[a-z]?|(?<![\d+])\d[a-z]/u;

const PER_LAB: readonly (Meaning | undefined)[] = [...TIMES, "team", "dialect"];
const LAB_HEADER = /^(lab|labpart|part|assignment|homework|project|exercise|task)(name|title)?$/;

export class LabNames {
  private readonly pattern: RegExp;

  constructor(private readonly labs: Labs) {
    const known = labs.all.map((lab) => `(?<![\\p{L}\\d])(?:lab[ _-]?)?${lab.replace(/[^\p{L}\d]+/gu, "[ _-]?")}`);
    this.pattern = new RegExp(`(?:${[...known, NUMBERED.source].join("|")})(?![\\p{L}\\d])`, "giu");
  }

  /** Returns whether a column's name mentions a lab part or another assignment. */
  isSpecial(column: Pick<Column, "name">): boolean {
    return this.namedBy(column).length > 0;
  }

  withoutLabs(name: string): string {
    return withSeriesInFull(name).replace(this.pattern, " ");
  }

  isForGraded(column: Column): boolean {
    return this.labs.graded.some((lab) => this.isFor(column, lab));
  }

  partsNamedBy(column: Pick<Column, "name">): string[] {
    return this.labs.all.filter((lab) => this.isFor(column, lab));
  }

  /**
   * For each graded lab part, returns the columns with this meaning that name either that part or no part at all.
   *
   * @throws TableError if all such columns name other lab parts, which may mean that the course numbers its labs
   *   differently
   */
  columnsOf(table: Table, meaning: Meaning): LabColumns[] {
    const all = table.columns.filter((column) => this.meaningOf(column) === meaning);
    const filled = all.find((column) => table.hasCell(column, /[1-9]/));
    return this.labs.graded.map((lab) => {
      const columns = all.filter((column) => !this.isSpecial(column) || this.isFor(column, lab));
      if (columns.length > 0 || filled === undefined) return { lab, columns };
      throw missingColumn(filled, meaning, lab);
    });
  }

  /** Returns the columns with this meaning that name a graded lab part, or none. */
  gradedColumnsOf({ columns }: Table, meaning: Meaning): Column[] {
    return columns.filter(
      (each) => this.meaningOf(each) === meaning && (!this.isSpecial(each) || this.isForGraded(each)),
    );
  }

  /** Returns the columns whose cells say which lab a row is for. */
  labColumnsIn(table: Table): Column[] {
    return table.columns.filter((column) => {
      if (this.meaningOf(column) !== undefined || !LAB_HEADER.test(keyOf(column.name))) return false;
      const cells = table.rows.map((row) => ({ name: table.peek(row, column) })).filter((cell) => this.isSpecial(cell));
      const real = cells.filter((cell) => this.partsNamedBy(cell).length > 0);
      // "Lab" may also list sections, some of which happen to have a lab part's name.
      return real.length > 0 && (keyOf(column.name) !== "lab" || real.length === cells.length);
    });
  }

  /**
   * Checks that a column which names no lab part isn't under another part's heading, or on its sheet.
   *
   * @throws TableError
   */
  checkHeading(table: Table, column: Column): void {
    if (this.isSpecial(column) || !table.hasCell(column, /[1-9]/)) return;
    const above = table.skipped.filter(({ number }) => number === table.header.number - 1);
    const headings = [...above.map((row) => table.peek(row, column)), table.sheet.name ?? ""];
    const name = headings.find((each) => /\blab/i.test(each) && this.partsNamedBy({ name: each }).length > 0);
    if (name !== undefined && !this.isForGraded({ ...column, name }))
      throw new TableError(
        `its column ${inQuotes(column.name)} is under ${inQuotes(name)}, which isn't being graded: correct that name, or remove the column`,
      );
  }

  /**
   * A column such as `team (2A peer review)` may be about other work, so it can't override another one.
   *
   * @param saysMore whether a column's remark has words that the grader doesn't understand
   * @throws TableError
   */
  checkOverrides(table: Table, columns: readonly Column[], saysMore: (column: Column) => boolean): void {
    const differs = (row: Row): boolean =>
      new Set(columns.map((each) => table.peek(row, each)).filter(Boolean)).size > 1;
    const isUnclear = ({ name }: Column): boolean => table.rows.some(differs) || /\b(not|but|except)\b/i.test(name);
    const odd = columns.find((column) => this.isSpecial(column) && saysMore(column) && isUnclear(column));
    if (odd !== undefined)
      throw new TableError(
        `its column ${inQuotes(odd.name)} may be about other work: keep only the lab part and any unit in its parentheses, or remove it`,
      );
  }

  /** Returns the words of a column's remark, apart from those that name lab parts. */
  otherWordsIn({ name }: Column): string[] {
    const words = this.withoutLabs(remarkIn(name)).match(/\p{L}+/gu) ?? [];
    return words.filter((word) => !/^(labs?|parts?|raft|and|to|for|in|only)$/i.test(word));
  }

  /** A whole table may be named after one of the graded parts, but a single row must be for all. @throws RowError */
  private checkRows(table: Table, column: Column): void {
    const { graded } = this.labs;
    const isUniform = new Set(table.rows.map((row) => table.peek(row, column))).size === 1;
    for (const row of table.rows) {
      const cell = { name: table.peek(row, column) };
      const others = this.isSpecial(cell) ? graded.filter((lab) => !this.isFor(cell, lab)) : [];
      if (others.length === 0 || (isUniform && others.length < graded.length)) continue;
      const part = others[0].toUpperCase();
      throw table.errorAt(
        row,
        column,
        `is not Lab ${part}, but the row would count for it: remove this column, and name the lab parts in the headers, as in "extension (${part})"`,
      );
    }
  }

  /** Makes a table read the teams, submissions and dialects of the graded lab parts. @throws TableError */
  narrow(table: Table): void {
    if (table.columns.some((column) => PER_LAB.includes(this.meaningOf(column)) && !this.isSpecial(column)))
      for (const column of this.labColumnsIn(table)) this.checkRows(table, column);
    for (const meaning of ["team", "submission", "dialect"] as const) {
      const [first, ...others] = this.labs.graded.map((lab) => this.preferredColumns(table, meaning, lab));
      for (const other of others) checkSame(table, first, other, "grade these lab parts separately");
      if (first !== undefined) table.useColumns(meaning, first);
    }
  }

  /** Returns the lab part's own columns, then its lab's, and then those that name none. @throws TableError */
  private preferredColumns(table: Table, meaning: Meaning, lab: string): Column[] {
    const own = table.columns.filter((column) => this.meaningOf(column) === meaning && this.isFor(column, lab));
    const exact = own.filter((column) => this.namedBy(column).includes(keyOf(lab)));
    const general = table.columnsOf(meaning).filter((column) => !this.isSpecial(column));
    const [labelled, ...others] = general.filter(({ name }) => remarkIn(name) !== "");
    for (const other of others.filter(({ name }) => knownAs(name) === knownAs(labelled.name)))
      checkSame(table, [labelled], [other], `name the lab part in each, as in "${meaning} (2A)"`);
    const filled = table.columnsOf(meaning).find((column) => table.hasCell(column, /./));
    if (own.length + general.length === 0 && filled !== undefined) throw missingColumn(filled, meaning, lab);
    this.checkOverrides(table, [...own, ...general], (column) => this.otherWordsIn(column).length > 0);
    return [...new Set([...exact, ...own, ...general])];
  }

  /** Returns a column's meaning, ignoring any lab part in its name. */
  meaningOf({ name, meaning }: Column): Meaning | undefined {
    if (meaning !== undefined || assignmentIn(name) !== undefined) return meaning;
    return knownAs(this.withoutLabs(name))?.meaning;
  }

  private namedBy({ name }: Pick<Column, "name">): string[] {
    return (withSeriesInFull(name).match(this.pattern) ?? []).map((text) => keyOf(text).replace(/^lab/, ""));
  }

  /** A column for `Lab 2` applies to all parts of that lab. */
  private isFor(column: Pick<Column, "name">, lab: string): boolean {
    return this.namedBy(column).some((named) => named === keyOf(lab) || named === lab.replace(/(?<=\d)[a-z]$/, ""));
  }
}

function missingColumn(other: Column, meaning: Meaning, lab: string): TableError {
  const part = lab.toUpperCase();
  const name = meaning.replace("deadline", "due").replace("submission", "submission id");
  const advice = `add a column "${name} (${part})", which may be empty`;
  return new TableError(`it has a column ${inQuotes(other.name)}, but none for Lab ${part}: ${advice}`);
}

/** @throws RowError if the two choices of columns give a student different values */
function checkSame(table: Table, one: readonly Column[], other: readonly Column[], advice: string): void {
  const row = table.rows.find((each) => teamKey(table.valueIn(each, one)) !== teamKey(table.valueIn(each, other)));
  if (row === undefined) return;
  const names = [one, other].map(([column]) => (column === undefined ? "another lab part" : inQuotes(column.name)));
  throw new RowError(`row ${row.number}: ${names.join(" and ")} differ: ${advice}`);
}
