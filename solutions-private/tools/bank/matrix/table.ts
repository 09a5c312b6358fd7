/** Prints a matrix for a terminal. */
import type { Paint } from "../../../../tester/report/terminal/paint";
import { line, shown } from "../../../../tester/base/text/shown";
import { nameOfCell } from "./cell";
import { isOwed, type Canary, type Matrix, type MutantRow, type VariantRow } from "./matrix";
import { isByCell, KILLS_WANTED } from "./until";

export function matrixText(matrix: Matrix, paint: Paint): string {
  const { mutants, variants, totals, until, canaries } = matrix;
  const paragraphs = [
    mutantTable(mutants, until, paint),
    survivorsText(mutants, paint),
    seldomText(totals.seldom),
    ...(variants.length === 0 ? [] : [variantsText(variants, paint)]),
    ...(canaries === undefined ? [] : [canariesText(canaries)]),
    faultsText(matrix, paint),
    totalsText(matrix, paint),
  ];
  return paragraphs.filter((text) => text !== "").join("\n\n") + (totals.mutants > 0 ? `\n${kitText(matrix)}` : "");
}

function mutantTable(mutants: readonly MutantRow[], until: Matrix["until"], paint: Paint): string {
  const killed = mutants.filter(({ first }) => first !== undefined);
  if (killed.length === 0) return "";
  const head = ["mutant", "lab", ...(isByCell(until) ? ["scenarios", "cheapest killer"] : ["first killer"])];
  const rows = killed.map((row) => (isByCell(until) ? cellRow(row) : firstRow(row)));
  const [first, ...lines] = aligned([[...head, "seeds", "CPU ms", "law"], ...rows]);
  return [paint.strong(shown(first)), ...lines].join("\n");
}

function cellRow({ name, lab, cells, cheapest }: MutantRow): string[] {
  const kills = cells.filter(({ kill }) => kill !== undefined).length;
  const { number, cpuMs, law } = cells.find((cell) => nameOfCell(cell) === cheapest)!.kill!;
  return [name, lab, `${kills} of ${cells.length}`, cheapest!, String(number), cpuMs.toFixed(0), law];
}

function firstRow({ name, lab, first }: MutantRow): string[] {
  const { number, cpuMs, law } = first!;
  return [name, lab, nameOfCell(first!), String(number), cpuMs.toFixed(0), law];
}

/** Aligns rows in columns. Numeric columns are right-aligned. */
export function aligned(rows: readonly (readonly string[])[]): string[] {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  const isNumber = rows[0].map((_, column) => rows.slice(1).every((row) => /^\d+$/.test(row[column])));
  const pad = (cell: string, column: number): string =>
    isNumber[column] ? cell.padStart(widths[column]) : cell.padEnd(widths[column]);
  return rows.map((row) => row.map(pad).join("  ").trimEnd());
}

function survivorsText(mutants: readonly MutantRow[], paint: Paint): string {
  const survivors = mutants.filter(({ first }) => first === undefined);
  if (survivors.length === 0) return "";
  const lines = survivors.flatMap(({ name, lab, sin, source, indistinguishable, runs, cpuMs }) => [
    `  ${name} (${lab}, ${runs} runs, ${seconds(cpuMs)}): ${sin} ${source}.`,
    ...(indistinguishable === undefined ? [] : [`    indistinguishable: ${indistinguishable}`]),
  ]);
  const title = survivors.some(isOwed) ? paint.bad(line`Not killed`) : "Not killed, as expected";
  return [`${title}:`, ...lines].join("\n");
}

function seldomText(names: readonly string[]): string {
  return names.length === 0 ? "" : [`Killed by fewer than ${KILLS_WANTED} runs:`, ...names].join("\n  ");
}

function variantsText(variants: readonly VariantRow[], paint: Paint): string {
  const lines = variants.flatMap(({ name, runs, cpuMs, cells }) => {
    const alarms = cells.filter(({ kill }) => kill !== undefined);
    const unknown = cells.filter((cell) => cell.unknown > 0);
    return [
      `  ${name}: ${runs} runs, ${alarms.length} false alarms, ${seconds(cpuMs)}`,
      ...alarms.map(
        (cell) =>
          `    ${paint.bad(shown(`${nameOfCell(cell)}/${cell.kill!.seed}${cell.kill!.edits === undefined ? "" : `+${cell.kill!.edits}`}`))}: ${cell.kill!.law}: ${cell.kill!.what}`,
      ),
      ...unknown.map((cell) => `    ${nameOfCell(cell)}: ${cell.unknown} runs without a verdict`),
    ];
  });
  return ["Correct programs:", ...lines].join("\n");
}

function canariesText(canaries: readonly Canary[]): string {
  const lines = canaries.map(({ law, first, only }) => [
    law,
    String(first.length),
    String(only.length),
    only.join(", "),
  ]);
  return aligned([["disabled law", "caught first", "caught alone", "survivors"], ...lines]).join("\n");
}

function faultsText({ mutants, variants }: Matrix, paint: Paint): string {
  const faults = [...mutants, ...variants].flatMap(({ name, cells }) =>
    cells.flatMap((cell) => (cell.fault === undefined ? [] : [`  ${name}, ${nameOfCell(cell)}, ${cell.fault}`])),
  );
  return faults.length === 0 ? "" : [paint.bad(line`tester: internal errors in raftlab:`), ...faults].join("\n");
}

function totalsText({ totals, without, only, exitCode }: Matrix, paint: Paint): string {
  const { owed, killed, survivors, indistinguishable, right, rightRuns, falseAlarms, unknown } = totals;
  const sentences = [];
  const limits = [...(without ? [`without the law ${without}`] : []), ...(only ? [`only ${only}`] : [])].join(", ");
  if (limits !== "") sentences.push(`${limits[0].toUpperCase()}${limits.slice(1)}:`);
  if (totals.mutants > 0) {
    sentences.push(
      `${killed} of ${owed} mutants killed, ${survivors.length} ${survivors.length === 1 ? "survives" : "survive"}, ${indistinguishable.length} indistinguishable.`,
    );
  }
  if (right > 0) {
    const silent = unknown > 0 ? `, ${unknown} without a verdict` : "";
    sentences.push(
      `${right} correct ${right === 1 ? "program" : "programs"}: ${falseAlarms} false alarms in ${rightRuns} runs${silent}.`,
    );
  }
  sentences.push(`${totals.runs} runs, ${seconds(totals.cpuMs)} of CPU.`);
  return (exitCode === 0 ? paint.good : paint.bad)(shown(sentences.join(" ")));
}

function kitText({ kit, seeds }: Matrix): string {
  return `Seeds: ${seeds.choice} from ${seeds.base}; kit ${kit.hash.slice(0, 12)}, Node ${kit.nodeMajor}.`;
}

function seconds(cpuMs: number): string {
  return `${(cpuMs / 1_000).toFixed(cpuMs < 10_000 ? 2 : 0)} s`;
}
