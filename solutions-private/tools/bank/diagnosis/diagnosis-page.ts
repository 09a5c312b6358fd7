/** The tables of the diagnosis, for a terminal and as docs/diagnosis.md. */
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

function tableOf(rows: readonly DiagnosedRow[]): string[] {
  const lines = rows.map((row) => {
    const { name, law, planted, named } = row;
    const verdict = law === undefined ? "not caught" : namingOf(row);
    return `| ${name} | ${law ?? ""} | ${planted} | ${named[0] ?? ""} | ${named[1] ?? ""} | ${verdict} |`;
  });
  return ["| mutant | law | planted | named first | second | |", "| --- | --- | --- | --- | --- | --- |", ...lines];
}

/** docs/diagnosis.md. */
export function diagnosisPage({ rows, frozen, silence }: DiagnosisTable, day: string): string {
  return [
    "# What the diagnosis says of wrong programs",
    "",
    `Generated on ${day} by \`make diagnosis\`. For instructors: it names what is in the bank.`,
    "",
    "Each wrong program's first failing run at the grade tier, from seed 1, is diagnosed. The planted rule is what the program's",
    "sin breaks; it was written down before anybody looked at what the diagnosis says. Some rules can't be kept once another is",
    "broken: these count as `too`. A run that the watchdog had to end has no trace, and nothing is named (`silent`).",
    "",
    shareText("The bank", rows),
    ...(frozen.length === 0
      ? []
      : ["", shareText("Apart from it, those written down and frozen before the diagnosis was begun", frozen)]),
    "",
    longestText([...rows, ...frozen]),
    "",
    silenceText(silence),
    ...silence.alarms.map(({ name, token, rule, what }) => `- ${name}, ${token}: ${rule}: ${what}`),
    "",
    "## The bank",
    "",
    ...tableOf(rows),
    ...(frozen.length === 0 ? [] : ["", "## Frozen before the diagnosis", "", ...tableOf(frozen)]),
    "",
  ].join("\n");
}
