/** Chooses among columns such as `Extension (2A)` and `Extension (2B)`: only those of the graded lab parts count. */
import { assignmentIn, keyOf, knownAs, type Meaning } from "./columns";
import { inQuotes, TableError } from "./sheet";
import type { Column, Table } from "./table";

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

export class LabNames {
  private readonly pattern: RegExp;

  constructor(private readonly labs: Labs) {
    const known = labs.all.map((lab) => `(?<![\\p{L}\\d])(?:lab[ _-]?)?${lab.replace(/[^\p{L}\d]+/gu, "[ _-]?")}`);
    this.pattern = new RegExp(`(?:${[...known, NUMBERED.source].join("|")})(?![\\p{L}\\d])`, "giu");
  }

  /** Returns whether a column's name mentions a lab part or another assignment. */
  isSpecial(column: Column): boolean {
    return this.namedBy(column).length > 0;
  }

  isForGraded(column: Column): boolean {
    return this.labs.graded.some((lab) => this.isFor(column, lab));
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
      const part = lab.toUpperCase();
      const advice = `add a column "${meaning === "deadline" ? "due" : meaning} (${part})", which may be empty`;
      throw new TableError(`it has a column ${inQuotes(filled.name)}, but none for Lab ${part}: ${advice}`);
    });
  }

  /** Returns a column's meaning, ignoring any lab part in its name. */
  meaningOf({ name, meaning }: Column): Meaning | undefined {
    if (meaning !== undefined || assignmentIn(name) !== undefined) return meaning;
    return knownAs(name.replace(this.pattern, " "))?.meaning;
  }

  private namedBy({ name }: Column): string[] {
    return (name.match(this.pattern) ?? []).map((text) => keyOf(text).replace(/^lab/, ""));
  }

  /** A column for `Lab 2` applies to all parts of that lab. */
  private isFor(column: Column, lab: string): boolean {
    return this.namedBy(column).some((named) => named === keyOf(lab) || named === lab.replace(/(?<=\d)[a-z]$/, ""));
  }
}
