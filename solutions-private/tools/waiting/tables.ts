/** The benchmark's two tables: the ratios to the older kit, and the current times for the manual. */
import { table } from "../bank/markdown";
import type { Figure, Skipped } from "./figure";

const WHAT_CHARS = 44;

function amount(value: number | undefined, unit: string): string {
  return value === undefined || Number.isNaN(value)
    ? ""
    : `${value.toFixed(value < 10 ? 2 : value < 100 ? 1 : 0)} ${unit}`;
}

function row(what: string, cells: readonly string[], end = ""): string {
  return `${what.padEnd(WHAT_CHARS)}${cells.map((cell) => cell.padStart(13)).join("")}  ${end}`.trimEnd();
}

export const HEAD_LINE = row("", ["before", "now", "ratio"]);

export function comparedLine(figure: Figure | Skipped): string {
  if ("because" in figure) return row(figure.what, [], `skipped: ${figure.because}`);
  const { what, unit, values, note } = figure;
  const ratio = values[1] / values[0];
  const cells = [...values.map((value) => amount(value, unit)), amount(ratio, "").trimEnd()];
  return row(what, cells) + (note === undefined ? "" : `\n  ${note}`);
}

/** Returns the Markdown table for docs/internals/speed.md. */
export function pageTable(figures: readonly Figure[]): string[] {
  const rows = figures.map(({ what, unit, values: [, now], wallS }) => {
    const [time, cpu] = unit === "CPU s" ? [amount(wallS, "s"), amount(now, "s")] : [amount(now, unit), ""];
    return [what.replace(/(make|npm run) [\w-]+|server\.ts/, "`$&`"), time, cpu];
  });
  return table(["what", "time", "CPU time"], rows).split("\n");
}
