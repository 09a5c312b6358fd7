/** Collects the roster's cells whose times are suspiciously far from the deadline. */
import { few } from "../../../base/text/few";
import { RowError, type Row } from "./sheet";
import type { Column, Table } from "./table";
import { NEAR_MS } from "./time-column";

const DAY_MS = 86_400_000;
/** A time further than this from the deadline gets a warning. A date further away than {@link NEAR_MS} is an error. */
const USUAL_MS = 60 * DAY_MS;
const ROWS_SHOWN = 20;

export class OddDates {
  private readonly wrong = new Set<string>();
  private readonly odd = new Set<string>();

  constructor(private readonly table: Table) {}

  /** Warnings about cells that were used even though they look odd. */
  get notes(): string[] {
    return few([...this.odd], ROWS_SHOWN);
  }

  /** @param afterMs the cell's time minus the deadline @returns whether the distance is normal */
  checkDistance(row: Row, column: Column, afterMs: number, { isDate = true } = {}): boolean {
    if (Math.abs(afterMs) <= USUAL_MS) return true;
    const clause = `is ${Math.round(Math.abs(afterMs) / DAY_MS)} days ${afterMs < 0 ? "before" : "after"} the deadline`;
    if (isDate && Math.abs(afterMs) > NEAR_MS) this.wrong.add(this.table.sentenceAt(row, column, clause));
    else this.note(row, column, clause);
    return false;
  }

  note(row: Row, column: Column, clause: string): void {
    this.odd.add(`Check ${this.table.sentenceAt(row, column, clause)}.`);
  }

  /** @throws RowError if any dates are clearly wrong; the message lists their cells */
  refuseWrong(): void {
    if (this.wrong.size > 0)
      throw new RowError(
        `${few([...this.wrong], ROWS_SHOWN).join(",\n")}: check the year in the roster and in the deadline`,
      );
  }
}
