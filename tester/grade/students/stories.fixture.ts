/** Plays a few commands on one course, with a deadline, and checks how the last one ends. */
import { rmSync } from "node:fs";
import { parse } from "csv-parse/sync";
import type { GradeOptions } from "../class/resolve-options";
import { courseWith, RAFT } from "./course.fixture";

type Files = Record<string, string>;

interface Command extends Partial<GradeOptions> {
  /** The files to write first. */
  [path: `${string}.${string}`]: string;
  /** A file or folder to remove before that. */
  gone?: string;
  /** By default, the class is graded. `merge` grades it into two new shards, and merges those. */
  command?: "adjust" | "merge";
}

/**
 * A title, the commands, and the outcome of the last one: its exit code with the cells to import, and then its list of
 * changes.
 */
export type ClassCase = [title: string, steps: (Files | Command)[], outcome: string[]];

/** These earn 0.6 and 2.4 points, and any other program earns 1.5. A case uses either these or others. */
export const [WORSE, BETTER] = [0.2, 0.8].map((share) => `${RAFT} // earns ${share}`);

export function cellsIn(csv: string): string {
  const [header, ...rows] = parse(csv);
  const who = [/login|username/i, /name/i]
    .map((word) => header.findIndex((name) => word.test(name)))
    .find((i) => i >= 0)!;
  const isGrade = (_: string, i: number): boolean => /^(Grade$|Raft|Lab 2|points_awarded)/.test(header[i]);
  const students = rows.filter(([first]) => first !== "Points Possible");
  return students.map((row) => `${row[who]} ${row.filter(isGrade).join("/") || "emptied"}`).join(", ") || "no cells";
}

export async function expectCase(...[, steps, outcome]: ClassCase): Promise<void> {
  const { at, write, grade, adjust, merge, imported, listed, lateRule } = courseWith({});
  const usual: Partial<GradeOptions> = JSON.stringify(steps).includes("// earns") ? { seeds: 5 } : {};
  let exitCode;
  for (const [i, { gone, command, ...step }] of (steps as Command[]).entries()) {
    const entries = Object.entries(step);
    if (gone !== undefined) rmSync(at(gone), { recursive: true });
    write(Object.fromEntries(entries.filter(([key]) => key.includes("."))) as Files);
    if ("roster.csv" in step) usual.roster = at("roster.csv");
    const options = { ...lateRule(), ...usual, ...Object.fromEntries(entries.filter(([key]) => !key.includes("."))) };
    if (command === "merge") {
      for (const number of [1, 2]) await grade({ ...options, out: at(`${i}-${number}`), shard: { number, of: 2 } });
      exitCode = merge(`${i}-1`, `${i}-2`);
    } else if (command === "adjust") exitCode = adjust("book.csv" in step ? { gradebook: at("book.csv") } : {});
    else exitCode = (await grade(options)).exitCode;
  }
  expect([`exit ${exitCode}: ${cellsIn(imported())}`, ...listed()]).toEqual(outcome);
}
