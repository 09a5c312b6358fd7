/**
 * `raftlab costs`: prints a Markdown table of the runs and CPU time needed to grade each lab part, from the journal of
 * an earlier grading.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { GradeJournal } from "../../grade/execute/journal";
import type { Unit } from "../../grade/result";
import { EXIT } from "../../run/outcome";
import { labNames } from "../../course/registry";
import { alignRight, joinShown, line, padded, shownLine, type Shown } from "../../base/text/shown";
import { sumBy } from "../../base/sum";
import { UsageError } from "../../base/usage-error";
import { say } from "../say";

/** The cost of grading a correct program in one lab part. */
export interface Cost {
  lab: string;
  runs: number;
  cpuS: number;
}

/**
 * Returns each lab part's median cost (not the mean, since a busy machine causes outliers). A unit is the grading of
 * one submission in one lab part. Only full scores count, because a failing submission's cost depends on its bug.
 * Reused results cost nothing and are skipped.
 */
export function computeCosts(units: readonly Unit[]): Cost[] {
  return labNames().flatMap((lab) => {
    const fullScores = units.filter(
      ({ result, cost }) =>
        result.lab === lab && result.earned === result.points && result.points > 0 && cost.cpuMs > 0,
    );
    const inOrder = fullScores.toSorted((a, b) => a.cost.cpuMs - b.cost.cpuMs);
    const median = inOrder.at(Math.floor((inOrder.length - 1) / 2));
    if (median === undefined) return [];
    const runs = sumBy(median.result.tests, ({ seedsRun }) => seedsRun);
    return [{ lab, runs, cpuS: median.cost.cpuMs / 1_000 }];
  });
}

export function costs(folder: string): number {
  const file = join(folder, "journal.jsonl");
  if (!existsSync(file)) throw new UsageError(`${file} doesn't exist. Name an output folder of raftlab grade.`);
  const found = computeCosts(new GradeJournal(file).all());
  if (found.length === 0)
    throw new UsageError(`Can't compute costs: no submission in ${folder} has full points in any lab part.`);
  const rows: [string, (cost: Cost) => string][] = [
    ["lab", ({ lab }) => lab.toUpperCase()],
    ["runs", ({ runs }) => runs.toLocaleString("en-US")],
    ["CPU (s)", ({ cpuS }) => cpuS.toFixed(0)],
    // This is runs * 60 / cpuS, rounded to the nearest hundred.
    ["runs per CPU minute", ({ runs, cpuS }) => (Math.round((runs * 0.6) / cpuS) * 100).toLocaleString("en-US")],
  ];
  const [head, ...body] = rows.map(([title, cellOf]) => [title, ...found.map(cellOf)]);
  for (const cells of [head, head.map(() => "---"), ...body]) say(formatRow(cells.map(shownLine)));
  return EXIT.pass;
}

function formatRow([title, ...cells]: readonly Shown[]): Shown {
  return line`| ${joinShown([padded(title, 22), ...cells.map((cell) => alignRight(cell, 5))], " | ")} |`;
}
