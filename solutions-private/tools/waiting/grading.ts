/** Measures grading time in an older kit and in the current one. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { sumBy } from "../../../tester/base/sum";
import { GradeJournal } from "../../../tester/grade/execute/journal";
import type { GradesFile } from "../../../tester/grade/result";
import { REFERENCE } from "../../programs/bank";
import type { Changed } from "../../programs/change";
import { finished, raftlab, timeCommand } from "../timer";
import { inBoth, type Bench, type Figure, type Skipped } from "./figure";
import { edit, PARTS, written } from "./programs";
import { sheetOf } from "../../../tester/grade/sheet";

interface Grading {
  s: number;
  cpuS: number;
  out: string;
  /** Each submission's score. */
  points: string;
}

/** Both kits must run the same seeds, so neither may use a salt of its own. */
export const SALT = ["--salt", "d9847a84236632fd4009feea77a7c10ab940f21e"];

async function graded(
  { scratch, seeds }: Bench,
  kit: string,
  folder: string,
  out = mkdtempSync(join(scratch, "grades-")),
): Promise<Grading> {
  const options = ["--out", out, "--labs", PARTS.join(), ...(seeds === undefined ? [] : ["--seeds", seeds])];
  const { s, cpuS, exitCode, text } = await timeCommand(raftlab("grade", folder, ...SALT, ...options), kit);
  if (exitCode !== 0) throw new Error(`raftlab grade printed in ${kit}:\n${text}`);
  const { grades } = JSON.parse(readFileSync(join(out, "grades.json"), "utf8")) as GradesFile;
  return { s, cpuS, out, points: grades.map((grade) => sheetOf(grade).earned).join(", ") };
}

/** Returns the CPU time of all runs that an output folder records. */
export function runsCpuS(out: string): number {
  return sumBy(new GradeJournal(join(out, "journal.jsonl")).all(), ({ cost }) => cost.cpuMs) / 1_000;
}

/** Grades one test in both kits, to fill the caches that outlast a grading. */
async function warmUp({ kits, scratch }: Bench, folder: string): Promise<void> {
  await inBoth(kits, (kit) => {
    const out = mkdtempSync(join(scratch, "grades-"));
    return finished(raftlab("grade", folder, ...SALT, "--out", out, "--labs", "2a/initial-election"), kit);
  });
}

/** Grades a folder of submissions in both kits. `out` is this kit's output folder. */
async function gradeInBoth(
  bench: Bench,
  name: string,
  folder: string,
): Promise<Figure & { out: string; runs: Figure }> {
  const [before, now] = await inBoth(bench.kits, (kit) => graded(bench, kit, folder));
  const note = `points: ${before.points} and ${now.points}`;
  const times = { values: [before.cpuS, now.cpuS] as const, wallS: now.s };
  const values = [runsCpuS(before.out), runsCpuS(now.out)] as const;
  const runs = { what: "its runs alone", unit: "CPU s", values } as const;
  return { what: `a grade of ${name}`, unit: "CPU s", ...times, note, out: now.out, runs };
}

/** Also regrades the submission in this kit after a change to server.ts. */
async function* gradesOf(bench: Bench, name: string, program: Changed | string): AsyncGenerator<Figure> {
  const impl = written(bench.scratch, program);
  const now = await gradeInBoth(bench, name, dirname(impl));
  yield now;
  yield now.runs;
  edit(impl, "server.ts");
  const again = await graded(bench, bench.kits[1], dirname(impl), now.out);
  yield {
    what: `${name} again, with another server.ts`,
    unit: "CPU s",
    values: [now.values[1], again.cpuS],
    wallS: again.s,
    note: `against this kit's first grade; points: ${again.points}`,
  };
}

export async function* oneGrade(bench: Bench): AsyncGenerator<Figure | Skipped> {
  await warmUp(bench, dirname(written(bench.scratch, REFERENCE)));
  yield* gradesOf(bench, "the reference", REFERENCE);
  if (bench.impl !== undefined) yield* gradesOf(bench, basename(bench.impl), bench.impl);
  else yield { what: "a grade of another solution", because: "set IMPL=DIR, preferably to a solution that polls" };
}

export async function* wholeClass(bench: Bench): AsyncGenerator<Figure | Skipped> {
  if (bench.class === undefined) return yield { what: "a grade of a class", because: 'set ARGS="--class DIR"' };
  await warmUp(bench, dirname(written(bench.scratch, REFERENCE)));
  yield await gradeInBoth(bench, "a class", resolve(bench.class));
}

/** A warm-up command first compiles Go's standard library for each kit. */
export async function* gradeInGo(bench: Bench): AsyncGenerator<Figure | Skipped> {
  if (spawnSync("go", ["version"]).status !== 0) return yield { what: "a grade in Go", because: "Go isn't installed" };
  const impl = written(bench.scratch, join(kitRoot(), "solutions-private", "go", "reference"));
  await warmUp(bench, dirname(impl));
  edit(impl, join("raft", "raft.go"));
  yield await gradeInBoth(bench, "the reference in Go", dirname(impl));
}
