/**
 * Recognizes lab parts in the column names of a roster or a gradebook. Among columns such as `Team (2A)` and `Team
 * (2B)`, only those of the graded lab parts count.
 */
import { unique } from "../../../base/lists";
import { parseCanvasAssignment, keyOf, lookUpColumnName, remarkIn, type Meaning } from "./columns";
import { teamKey } from "./person";
import { inQuotes, RowError } from "./sheet";
import type { Column, Table } from "./table";
import { expandLabSeries } from "./lab-series";

export interface Labs {
  graded: readonly string[];
  all: readonly string[];
}

export interface LabColumns {
  lab: string;
  columns: readonly Column[];
}

/** Matches `2A`, `Lab 2`, or another assignment's name, such as `HW3`. */
const ASSIGNMENT_NAME =
  /(?<!\p{L})(?:hw|homework|assignment|project|pset)[ _-]?\d+|(?<!\p{L})lab[ _-]?\d+[a-z]?|(?<![\d+])\d[a-z]/u;

const LAB_HEADER = /^(lab|labpart|part|assignment|homework|project|exercise|task)(name|title)?$/;

/**
 * Finds the lab parts that a column's name mentions. A column's meaning is what it holds, such as "team" or
 * "extension".
 */
export class LabNames {
  private readonly pattern: RegExp;

  constructor(private readonly labs: Labs) {
    const known = labs.all.map((lab) => `(?<![\\p{L}\\d])(?:lab[ _-]?)?${lab.replace(/[^\p{L}\d]+/gu, "[ _-]?")}`);
    this.pattern = new RegExp(`(?:${[...known, ASSIGNMENT_NAME.source].join("|")})(?![\\p{L}\\d])`, "giu");
  }

  /** Returns whether a column's name mentions a lab part or another assignment. */
  namesAssignment(column: Pick<Column, "name">): boolean {
    return this.namedBy(column).length > 0;
  }

  withoutLabs(name: string): string {
    return expandLabSeries(name).replace(this.pattern, " ");
  }

  partsNamedBy(column: Pick<Column, "name">): string[] {
    return this.labs.all.filter((lab) => this.isFor(column, lab));
  }

  /** For each graded lab part, returns the columns with this meaning that name either that part or no part at all. */
  columnsOf(table: Table, meaning: Meaning): LabColumns[] {
    const all = table.columns.filter((column) => this.meaningOf(column) === meaning);
    return this.labs.graded.map((lab) => ({
      lab,
      columns: all.filter((column) => !this.namesAssignment(column) || this.isFor(column, lab)),
    }));
  }

  /** Returns the columns whose cells say which lab a row is for. */
  labColumnsIn(table: Table): Column[] {
    return table.columns.filter((column) => {
      if (this.meaningOf(column) !== undefined || !LAB_HEADER.test(keyOf(column.name))) return false;
      const cells = table.rows
        .map((row) => ({ name: table.peek(row, column) }))
        .filter((cell) => this.namesAssignment(cell));
      const cellsNamingLabPart = cells.filter((cell) => this.partsNamedBy(cell).length > 0);
      // "Lab" may also list sections, some of which happen to have a lab part's name.
      return (
        cellsNamingLabPart.length > 0 && (keyOf(column.name) !== "lab" || cellsNamingLabPart.length === cells.length)
      );
    });
  }

  /** Makes a table read the graded lab parts' teams, submissions, repositories and dialects. @throws TableError */
  selectColumnsForGradedLabs(table: Table): void {
    for (const meaning of ["team", "submission", "repository", "dialect"] as const) {
      const [first, ...others] = this.labs.graded.map((lab) => this.preferredColumns(table, meaning, lab));
      for (const other of others) checkSame(table, first, other, "grade these lab parts separately");
      if (first !== undefined) table.useColumns(meaning, first);
    }
  }

  /** Returns the lab part's own columns, then its lab's, and then those that name none. @throws TableError */
  private preferredColumns(table: Table, meaning: Meaning, lab: string): Column[] {
    const own = table.columns.filter((column) => this.meaningOf(column) === meaning && this.isFor(column, lab));
    const exact = own.filter((column) => this.namedBy(column).includes(keyOf(lab)));
    const general = table.columnsOf(meaning).filter((column) => !this.namesAssignment(column));
    // Two columns such as `Team (old)` and `Team (new)` name no lab part, so nothing says which counts. They must
    // agree.
    const [labelled, ...others] = general.filter(({ name }) => remarkIn(name) !== "");
    for (const other of others.filter(({ name }) => lookUpColumnName(name) === lookUpColumnName(labelled.name)))
      checkSame(table, [labelled], [other], `name the lab part in each, as in "${meaning} (2A)"`);
    return unique([...exact, ...own, ...general]);
  }

  /** Returns a column's meaning, ignoring any lab part in its name. */
  meaningOf({ name, meaning }: Column): Meaning | undefined {
    if (meaning !== undefined || parseCanvasAssignment(name) !== undefined) return meaning;
    return lookUpColumnName(this.withoutLabs(name))?.meaning;
  }

  /** Returns each lab, lab part or other assignment that a name mentions, as in `2a`, `2` or `hw3`. */
  namedBy({ name }: Pick<Column, "name">): string[] {
    return (expandLabSeries(name).match(this.pattern) ?? []).map((text) => keyOf(text).replace(/^lab/, ""));
  }

  /** A column for `Lab 2` applies to all parts of that lab. */
  private isFor(column: Pick<Column, "name">, lab: string): boolean {
    return this.namedBy(column).some((named) => named === keyOf(lab) || named === lab.replace(/(?<=\d)[a-z]$/, ""));
  }
}

/** @throws RowError if the two choices of columns give a student different values */
function checkSame(table: Table, one: readonly Column[], other: readonly Column[], advice: string): void {
  const row = table.rows.find((each) => teamKey(table.valueIn(each, one)) !== teamKey(table.valueIn(each, other)));
  if (row === undefined) return;
  const names = [one, other].map(([column]) => (column === undefined ? "another lab part" : inQuotes(column.name)));
  throw new RowError(`row ${row.number}: ${names.join(" and ")} differ: ${advice}`);
}
