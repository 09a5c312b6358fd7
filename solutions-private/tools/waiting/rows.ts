/** Measures how long a student waits for results, alternating between an older kit and the current one. */
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { sampleOf } from "../../../tester/grade/execute/grader";
import { REFERENCE } from "../../programs/bank";
import type { Mutant } from "../../programs/change";
import { finished, spreadOf, timeCommand, type TimedCommand } from "../timer";
import { inBoth, mediansOf, type Bench, type Figure, type Pair, type Skipped } from "./figure";
import { edit, written, WRONG } from "./programs";

const SUMMARY = /(\d+) runs? of \d+ tests?/;
/** Matches the first piece of a failure's screen. */
export const FAILURE = /^FAILED {2}[^]*?Broken law/m;
/** Matches the line that follows the code. */
const PAGE = /^(Timeline|Replay): /m;
const POINTS = /^Lab \w+: (?:at least )?(\d+) of \d+ points/m;
/** Matches a lab part's points, or its count of tests. */
const RESULT = /^Lab \w+: /m;
const ALL_POINTS = /: (\d+) of \1 points/;

/** Times `make test-…` on the reference and counts its runs. A warm-up command first fills the kits' caches. */
async function ofReference(bench: Bench, lab: string) {
  const impl = written(bench.scratch, REFERENCE);
  const once = (kit: string, more: readonly string[] = []) => {
    edit(impl);
    return finished(
      ["make", `test-${lab}`, `IMPL=${impl}`, ...more],
      kit,
      more.length === 0 ? ALL_POINTS : /^Passed /m,
    );
  };
  await inBoth(bench.kits, (kit) => once(kit, [lab === "2a" ? "TEST=initial-election" : "TEST=basic", "SEED=1"]));
  const rounds: Pair<TimedCommand>[] = [];
  while (rounds.length < bench.rounds) rounds.push(await inBoth(bench.kits, once));
  const runs = rounds[0].map(({ text }) => SUMMARY.exec(text)![1]);
  return { impl, values: mediansOf(rounds, ({ s }) => s), note: `runs: ${runs.join(" and ")}` };
}

export async function* labParts(bench: Bench): AsyncGenerator<Figure> {
  for (const lab of ["2a", "3a"]) {
    const { impl, ...measured } = await ofReference(bench, lab);
    yield { what: `make test-${lab}`, unit: "s", ...measured };
    if (lab === "2a") yield await throughNpm(bench, impl, measured.values[1]);
  }
}

/** Compares this kit's npm script with its make target, which took `makeS`. */
async function throughNpm({ kits, rounds }: Bench, impl: string, makeS: number): Promise<Figure> {
  const times: TimedCommand[] = [];
  while (times.length < rounds) {
    edit(impl);
    times.push(await finished(["npm", "run", "test-2a", "--", "--impl", impl], kits[1], ALL_POINTS));
  }
  const values = [makeS, spreadOf(times, ({ s }) => s).median] as const;
  return { what: "npm run test-2a", unit: "s", values, note: "against this kit's make test-2a" };
}

/** Times the second of two runs of `make test`. The first one fills the caches of jest and the type checker. */
export async function* kitTests({ kits }: Bench): AsyncGenerator<Figure | Skipped> {
  const what = "make test";
  const [before, now] = await inBoth(kits, async (kit) => {
    await finished(["make", "test"], kit);
    return timeCommand(["make", "test"], kit);
  });
  if (before.exitCode !== 0 || now.exitCode !== 0)
    return yield { what, because: `it failed, with exit codes ${before.exitCode} and ${now.exitCode}` };
  yield { what, unit: "s", values: [before.s, now.s] };
}

/** A wrong program, and the lab part that it fails. */
interface Failing {
  lab: string;
  program: Mutant | string;
}

/** Returns the bank's sample, or the subfolders of `--failing`, whose names start with their lab part. */
function failingPrograms({ failing, wrong }: Bench): Failing[] {
  if (failing === undefined) return sampleOf(WRONG, wrong).map((program) => ({ lab: program.lab, program }));
  return readdirSync(failing).map((name) => ({ lab: name.split("_")[0], program: join(failing, name) }));
}

/** Returns the file of a submission's Raft, in either language. */
function raftFileOf(impl: string): string | undefined {
  const paths = readdirSync(impl, { recursive: true, encoding: "utf8" });
  return paths.find((path) => ["raft.ts", "raft.go"].includes(basename(path)));
}

/** Tests a program twice, with an edit in between that doesn't fix it, and times the second command. */
async function testedAgain(bench: Bench, kit: string, { lab, program }: Failing): Promise<TimedCommand> {
  const impl = written(bench.scratch, program);
  // The other tests of a real learner's program can take minutes, so they get a Ctrl-C.
  const interrupt = bench.failing === undefined ? undefined : () => Promise.resolve();
  const words = ["make", `test-${lab}`, `IMPL=${impl}`];
  await timeCommand(words, kit, PAGE, () => Promise.resolve());
  edit(impl, raftFileOf(impl));
  return timeCommand(words, kit, PAGE, interrupt);
}

/** Measures the time until the broken law is shown again, until its code is, and until the command ends. */
export async function* firstFailure(bench: Bench): AsyncGenerator<Figure> {
  const all: Pair<TimedCommand>[] = [];
  for (const each of failingPrograms(bench)) all.push(await inBoth(bench.kits, (kit) => testedAgain(bench, kit, each)));
  const untilLaw = (timed: TimedCommand): number => timed.secondsUntil(FAILURE) ?? timed.s;
  const caught = [0, 1].map((side) => all.filter((each) => FAILURE.test(each[side].text)).length);
  const ratio = spreadOf(all, ([before, now]) => untilLaw(now) / untilLaw(before)).median;
  const note = `caught: ${caught.join(" and ")} of ${all.length}; median of the ratios: ${ratio.toFixed(2)}`;
  yield { what: "until the broken law, after an edit", unit: "s", values: mediansOf(all, untilLaw), note };
  yield { what: "until its code", unit: "s", values: mediansOf(all, ({ matchedS, s }) => matchedS ?? s) };
  if (bench.failing === undefined)
    yield { what: "until that command ends", unit: "s", values: mediansOf(all, ({ s }) => s) };
}

/** Times Lab 2 in Go, including the build. A warm-up command first compiles Go's standard library for each kit. */
export async function* labInGo({ kits, scratch, go }: Bench): AsyncGenerator<Figure | Skipped> {
  const what = "make test-2, in Go";
  if (go === undefined) return yield { what, because: "set GO_IMPL=DIR, preferably to a solution that polls" };
  const impl = written(scratch, go);
  const file = raftFileOf(impl);
  if (file === undefined) return yield { what, because: `${go} has no raft.go` };
  const [before, now] = await inBoth(kits, async (kit) => {
    await finished(["make", "test-2a", `IMPL=${impl}`, "TEST=initial-election", "SEED=1"], kit, RESULT);
    edit(impl, file);
    return finished(["make", "test-2", `IMPL=${impl}`], kit, RESULT);
  });
  const runs = [before, now].map(({ text }) => sumOf(text, SUMMARY)).join(" and ");
  const points = [before, now].map(({ text }) => sumOf(text, POINTS)).join(" and ");
  yield {
    what,
    unit: "CPU s",
    values: [before.cpuS, now.cpuS],
    wallS: now.s,
    note: `runs: ${runs}; points: ${points}`,
  };
}

/** Adds up all numbers that a pattern matches, since each lab part may print its own. */
function sumOf(text: string, pattern: RegExp): number {
  return [...text.matchAll(new RegExp(pattern, "gm"))].reduce((sum, [, number]) => sum + Number(number), 0);
}
