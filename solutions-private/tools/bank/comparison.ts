/** Compares two kill matrices, to show how a change to the kit affected verdicts, first failing seeds and laws. */
import { readFileSync } from "node:fs";
import { UsageError } from "../../../tester/base/usage-error";
import { nameOfCell } from "./matrix/cell";
import { matrixSchema, type Matrix } from "./matrix/matrix";
import { aligned } from "./matrix/table";

/** @throws UsageError if the file is missing or isn't a matrix */
export function readMatrix(file: string): Matrix {
  try {
    return matrixSchema.parse(JSON.parse(readFileSync(file, "utf8")));
  } catch {
    throw new UsageError(`${file} isn't a matrix. Write one with "raftlab mutants --json ${file}" first.`);
  }
}

/** Returns each program's result as a comparable string: `2a/re-election seed 3: one-leader-a-term`. */
function fatesOf({ mutants, variants }: Pick<Matrix, "mutants" | "variants">): Map<string, string> {
  const fates = new Map<string, string>();
  for (const { name, first } of mutants) {
    fates.set(name, first === undefined ? "not caught" : `${nameOfCell(first)} seed ${first.seed}: ${first.law}`);
  }
  for (const { name, cells } of variants) {
    for (const cell of cells) {
      const { runs, unknown, kill } = cell;
      const fate = kill === undefined ? `${runs - unknown} runs pass` : `seed ${kill.seed}: ${kill.law}`;
      fates.set(`${name} on ${nameOfCell(cell)}`, fate);
    }
  }
  return fates;
}

/**
 * Counts the equal results and lists the changed ones. Results that appear in only one matrix are counted separately.
 */
export function comparisonText(before: Matrix, after: Matrix): string {
  const was = fatesOf(before);
  const is = fatesOf(after);
  const common = [...is.keys()].filter((name) => was.has(name));
  const changed = common.filter((name) => was.get(name) !== is.get(name));
  const alone = was.size + is.size - 2 * common.length;
  const same = `${common.length - changed.length} of ${common.length}`;
  const sum = [
    `Compared with ${before.kit.hash.slice(0, 12)}, ${same} have the same verdict, first failing seed and law.`,
    ...(alone > 0 ? [`Results in only one matrix: ${alone}.`] : []),
  ].join(" ");
  if (changed.length === 0) return sum;
  return [
    ...aligned([["changed", "before", "after"], ...changed.map((name) => [name, was.get(name)!, is.get(name)!])]),
    "",
    sum,
  ].join("\n");
}
