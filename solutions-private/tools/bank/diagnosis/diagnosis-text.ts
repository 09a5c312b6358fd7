/** What `raftlab mutants --diagnose` prints. */
import { namingOf, sharesOf, type DiagnosedRow } from "./diagnosed";
import type { Silence } from "./silence";

/** All that `raftlab mutants --diagnose` measures. */
export interface DiagnosisTable {
  rows: DiagnosedRow[];
  frozen: DiagnosedRow[];
  silence: Silence;
}

function percent(part: number, of: number): string {
  return of === 0 ? "–" : `${((100 * part) / of).toFixed(1)} %`;
}

/** One sentence of a group of rows. */
export function shareText(title: string, rows: readonly DiagnosedRow[]): string {
  const { caught, right, too, wrong, silent } = sharesOf(rows);
  const of = (part: number): string => `${part} (${percent(part, caught)})`;
  return `${title}: of ${caught} caught, the planted rule is named first for ${of(right)}, another that the program breaks, too, for ${of(too)}, none for ${of(silent)}, and one that it may not break for ${of(wrong)}.`;
}

export function silenceText({ runs, alarms }: Silence): string {
  return `Right programs: ${alarms.length} broken rules found in ${runs} passing runs.`;
}

/** The message with the most words beside its events. */
export function longestText(rows: readonly DiagnosedRow[]): string {
  const [{ name, words = 0 } = { name: "none" }] = [...rows].sort((a, b) => (b.words ?? 0) - (a.words ?? 0));
  return `The longest message has ${words} words beside its events (${name}).`;
}

/** A line a row. */
export function rowText(row: DiagnosedRow): string {
  const { name, law, planted, named } = row;
  if (law === undefined) return `${name}: not caught`;
  return `${namingOf(row).padEnd(6)}  ${name} (${law}): planted ${planted}, named ${named.slice(0, 2).join(", ") || "none"}`;
}
