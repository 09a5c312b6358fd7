/**
 * The facts on Canvas or Moodle that a student's grade rests on. `raftlab download` records them, the graded folder
 * keeps them, and `raftlab upload` compares them with the platform's.
 */
import type { Facts } from "../grade/platforms/downloaded/class-file";
import { timeInWords } from "../grade/time/deadline";
import type { Cell } from "./service";

export function isoTimeOf(ms: number | undefined): string | undefined {
  return ms === undefined ? undefined : new Date(ms).toISOString();
}

export function factsOf({ version, team, dueMs, isWaived, daysLate, isPenalized, pages }: Cell): Facts {
  return {
    version,
    team,
    due: isoTimeOf(dueMs),
    isWaived,
    daysLate,
    isPenalized: isPenalized || undefined,
    page: pages.at(-1),
  };
}

/** Returns how her work or her team differs from the record, as a clause. */
export function findChangedWork(cell: Cell, { version, team = cell.team }: Partial<Facts>): string | undefined {
  if (cell.version === (version ?? "")) return undefined;
  if (cell.team !== team) return "has changed teams";
  return cell.version === "" ? "has lost the submission" : "has submitted";
}

/**
 * Returns how her deadline or the platform's penalty differs from the record, as a clause.
 *
 * @param isFinal whether her grade follows the course's late rule, and so doesn't count on the platform's
 */
export function findChangedLateness(cell: Cell, facts: Facts, isFinal: boolean): string | undefined {
  const { dueMs, daysLate, isPenalized } = cell;
  if (isoTimeOf(dueMs) !== facts.due)
    return dueMs === undefined ? "has had the deadline waived" : `has got the deadline ${timeInWords(dueMs)}`;
  if (daysLate !== facts.daysLate) return "has had the late days changed";
  if (isPenalized && !facts.isPenalized) return "has come under the platform's late penalty";
  return facts.isPenalized && !isPenalized && !isFinal ? "has been freed of the platform's late penalty" : undefined;
}
