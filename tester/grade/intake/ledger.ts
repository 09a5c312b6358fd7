/**
 * The ledger (ledger.csv) accounts for a download of submissions: it has one row for each file and folder, which says
 * whether that was graded, replaced, not a submission, or open (waiting for the instructor's decision).
 *
 * A row is open unless a rule settles it: a question costs the instructor a minute, but a wrong grade may never be
 * noticed. An open submission is stored as a fault, so every output treats it as having no grade.
 */
import { stringify } from "csv-stringify/sync";
import { shownLine } from "../../base/text/shown";
import { type LedgerRow, ledgerRowSchema } from "../result";

export const LEDGER_FILE = "ledger.csv";

export function byEntry(a: LedgerRow, b: LedgerRow): number {
  return a.entry < b.entry ? -1 : 1;
}

/** Changes the rows of some submissions from graded to open. @param reasons by submission */
export function reopenRows(rows: readonly LedgerRow[], reasons: ReadonlyMap<string, string>): LedgerRow[] {
  return rows.map((row) => {
    const reason = reasons.get(row.submission);
    return row.state === "graded" && reason !== undefined ? { ...row, state: "open", reason } : row;
  });
}

export function ledgerCsv(rows: readonly LedgerRow[]): string {
  const columns = ledgerRowSchema.keyof().options;
  return stringify([columns, ...rows.map((row) => columns.map((column) => shownLine(row[column])))], {
    escape_formulas: true,
  });
}
