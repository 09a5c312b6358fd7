/** Writes coverage as an lcov tracefile, which editors and `genhtml` read. */
import type { SourceBranch } from "./source-branches";

/** @param pathOf maps a file of the submission to the path that an editor uses for it */
export function formatLcov(branches: readonly SourceBranch[], pathOf: (file: string) => string): string {
  const files = Map.groupBy(branches, ({ file }) => file);
  const records = [...files.keys()].sort().flatMap((file) => {
    const inFile = files.get(file)!;
    const functions = functionRecords(inFile.filter(({ kind }) => kind === "function"));
    // A "rest" is the remainder of a block after an await or a possible exit. It isn't a choice, so it counts only for
    // lines.
    const others = branchRecords(inFile.filter(({ kind }) => kind !== "function" && kind !== "rest"));
    return ["TN:", `SF:${pathOf(file)}`, ...functions, ...others, ...lineRecords(inFile), "end_of_record"];
  });
  return records.map((record) => `${record}\n`).join("");
}

function formatTotals(found: string, hit: string, counts: readonly number[]): string[] {
  return [`${found}:${counts.length}`, `${hit}:${counts.filter((count) => count > 0).length}`];
}

function functionRecords(functions: readonly SourceBranch[]): string[] {
  const counts = functions.map(({ count }) => count);
  return [
    ...functions.map(({ line }, i) => `FN:${line},(function_${i})`),
    ...counts.map((count, i) => `FNDA:${count},(function_${i})`),
    ...formatTotals("FNF", "FNH", counts),
  ];
}

/**
 * Returns the BRDA records. Branches are numbered within `decidedAt`, the line of the statement that selects them. A
 * dash means that the condition was never evaluated, because the enclosing branch (`within`) never ran.
 */
function branchRecords(branches: readonly SourceBranch[]): string[] {
  const sorted = branches.toSorted((a, b) => a.decidedAt - b.decidedAt);
  const counts = sorted.map(({ count }) => count);
  let number = 0;
  const records = sorted.map(({ decidedAt, count, within }, i) => {
    number = sorted[i - 1]?.decidedAt === decidedAt ? number + 1 : 0;
    return `BRDA:${decidedAt},0,${number},${count === 0 && within?.count === 0 ? "-" : count}`;
  });
  return [...records, ...formatTotals("BRF", "BRH", counts)];
}

/** Returns the DA records. A line's count is the highest count of any branch with a statement on that line. */
function lineRecords(branches: readonly SourceBranch[]): string[] {
  const counts = new Map<number, number>();
  for (const { lines, count } of branches)
    for (const line of lines) counts.set(line, Math.max(count, counts.get(line) ?? 0));
  const records = [...counts].sort(([a], [b]) => a - b).map(([line, count]) => `DA:${line},${count}`);
  return [...records, ...formatTotals("LF", "LH", [...counts.values()])];
}
