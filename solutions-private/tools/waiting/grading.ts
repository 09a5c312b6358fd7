/** Measures grading time in an older kit and in the current one. */
import { mkdtempSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, dirname, join } from "node:path";
import { GradeJournal } from "../../../tester/grade/execute/journal";
import { pointsOf, type GradesFile } from "../../../tester/grade/result";
import { REFERENCE } from "../../programs/bank";
import type { Changed } from "../../programs/change";
import { inBoth, type Bench, type Figure, type Skipped } from "./figure";
import { edit, PARTS, written } from "./programs";
import { raftlab, Timed } from "./timed";

interface Grading {
  s: number;
  cpuS: number;
  out: string;
  /** The first submission's score. */
  points: number;
}

async function graded(
  { scratch, seeds }: Bench,
  kit: string,
  folder: string,
  out = mkdtempSync(join(scratch, "grades-")),
): Promise<Grading> {
  const options = ["--out", out, "--labs", PARTS.join(), ...(seeds === undefined ? [] : ["--seeds", seeds])];
  const command = new Timed(raftlab("grade", folder, ...options), kit);
  const s = await command.until();
  if (command.exitCode !== 0) throw new Error(`raftlab grade printed in ${kit}:\n${command.text}`);
  const { grades } = JSON.parse(readFileSync(join(out, "grades.json"), "utf8")) as GradesFile;
  return { s, cpuS: command.cpuS(), out, points: pointsOf(grades[0]).earned };
}

/** Returns a lower bound on the wall time of all grading in the output folder: its CPU time divided by the number of cores. */
function floorIn(out: string): number {
  const cpuMs = new GradeJournal(join(out, "journal.jsonl")).all().reduce((sum, { cost }) => sum + cost.cpuMs, 0);
  return cpuMs / 1_000 / availableParallelism();
}

/** Grades a submission in both kits, and then regrades it in this kit after a change to server.ts. */
async function* gradesOf(bench: Bench, name: string, program: Changed | string): AsyncGenerator<Figure> {
  const impl = written(bench.scratch, program);
  const [before, now] = await inBoth(bench.kits, (kit) => graded(bench, kit, dirname(impl)));
  const floorS = floorIn(now.out);
  const note = `points: ${before.points} and ${now.points}`;
  yield {
    what: `a grade of ${name}`,
    unit: "CPU s",
    target: 0.6,
    values: [before.cpuS, now.cpuS],
    wallS: now.s,
    floorS,
    note,
  };
  edit(impl, "server.ts");
  const again = await graded(bench, bench.kits[1], dirname(impl), now.out);
  yield {
    what: `${name} again, with another server.ts`,
    unit: "CPU s",
    target: 0.5,
    values: [now.cpuS, again.cpuS],
    wallS: again.s,
    floorS: floorIn(now.out) - floorS,
    note: `against this kit's first grade; points: ${again.points}`,
  };
}

export async function* oneGrade(bench: Bench): AsyncGenerator<Figure | Skipped> {
  yield* gradesOf(bench, "the reference", REFERENCE);
  if (bench.impl !== undefined) yield* gradesOf(bench, basename(bench.impl), bench.impl);
  else yield { what: "a grade of another solution", because: "set IMPL=DIR, preferably to a solution that polls" };
}
