/** For tests: runs the commands of a generated term. A program's text says what it earns, so nothing is run. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isUsageError } from "../../../base/usage-error";
import { currentCourse } from "../../../course/course";
import { UNCONFINED } from "../../../run/sandbox/sandbox";
import { adjustClass } from "../../commands/adjust-class";
import { gradeClass } from "../../commands/grade-class";
import type { GradeOptions } from "../../class/resolve-options";
import { LocalExecutor } from "../../execute/local";
import { labWith, LOST_TEST } from "../../grade.fixture";
import { noListener } from "../../listener";

/** Each lab part has one test, with 3 points and this many seeds. */
export const SEEDS = 25;
export const PER_SEED = 300 / SEEDS;
export const TESTS = ["2a/lone-server", "2b/even-cluster"];

/** Returns a program's hundredths of a point. The parts differ, so a swap of their columns shows. */
export function earnedIn(lab: string, earned: number): number {
  return lab === "2a" ? earned : 300 - earned;
}

/** @param earned in hundredths of a point, in Lab 2A */
export function programEarning(earned: number): string {
  return `export class Raft { n = ${earned}; } // ${earned}`;
}

// Without deductions, no score is rounded to whole points.
currentCourse().grading.deductions = false;

// Not a spy, which would keep every call's arguments.
LocalExecutor.prototype.execute = async ({ impl }, { lab, tests: [{ name: scenario, title, points }] }) => {
  const earned = earnedIn(lab, Number(readFileSync(join(impl, "raft.ts"), "utf8").split("// ")[1]));
  const seeds = { seedsPlanned: SEEDS, seedsRun: SEEDS, seedsPassed: earned / PER_SEED };
  const test = { ...LOST_TEST, scenario, title, points, earned: earned / 100, ...seeds };
  return { result: labWith([test], { lab }), cost: { cpuMs: 0, wallMs: 0, attempts: 1 } };
};

const OPTIONS = {
  runAll: true,
  seeds: SEEDS,
  timelines: "none",
  env: {},
  jobs: 1,
  timeoutMs: 600_000,
  confined: { confinement: UNCONFINED },
} satisfies Partial<GradeOptions>;

export interface Outcome {
  /** What the command said, if it stopped or withheld a grade. */
  complaint: string | undefined;
  hasWritten: boolean;
  /** The lines of its list of changes. */
  listed: string[];
}

/** @param folder the class folder, or undefined to apply only the adjustments */
export async function grade(
  folder: string | undefined,
  options: Partial<GradeOptions> & { out: string },
): Promise<Outcome> {
  const said: string[] = [];
  const listener = { ...noListener, result: (sentence: string) => void said.push(sentence) };
  try {
    const code =
      folder === undefined
        ? adjustClass({ env: {}, ...options }, listener)
        : (await gradeClass(folder, { ...OPTIONS, ...options }, listener)).exitCode;
    const rest = said.slice(
      said.findIndex((line) => /^(First grading|No (grade|total) c|\d+ of \d+ grades?) ?/.test(line)) + 1,
    );
    const listed = rest.slice(
      0,
      rest.findIndex((line) => !line.startsWith("  ")),
    );
    return { complaint: code === 0 ? undefined : said.join("\n"), hasWritten: true, listed };
  } catch (error) {
    if (!isUsageError(error)) throw error;
    return { complaint: error.message, hasWritten: false, listed: [] };
  }
}
