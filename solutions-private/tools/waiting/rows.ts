/** Measures how long a student waits for results, alternating between an older kit and the current one. */
import { readdirSync } from "node:fs";
import { basename } from "node:path";
import { sampleOf } from "../../../tester/grade/execute/grader";
import { REFERENCE } from "../../programs/bank";
import type { Mutant } from "../../programs/change";
import { finished, spreadOf, timeCommand, type TimedCommand } from "../timer";
import { inBoth, mediansOf, type Bench, type Figure, type Pair, type Skipped } from "./figure";
import { edit, written, WRONG } from "./programs";

const SUMMARY = /(\d+) runs? of \d+ tests?/;
/** Matches a failure's message. The law is printed in one piece with the diagnosis and the code. */
export const FAILURE = /^FAILED {2}[^]*?Broken law/m;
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

/** Tests a mutant twice, with an edit in between that doesn't fix it, and times the second command. */
async function testedAgain(bench: Bench, kit: string, program: Mutant): Promise<TimedCommand> {
  const impl = written(bench.scratch, program);
  const words = ["make", `test-${program.lab}`, `IMPL=${impl}`];
  await finished([...words, "FIRST=1", "SHRINK=0"], kit);
  edit(impl);
  return timeCommand(words, kit, FAILURE);
}

/** Measures the time until the failure is shown again, and until the command ends. */
export async function* firstFailure(bench: Bench): AsyncGenerator<Figure> {
  const all: Pair<TimedCommand>[] = [];
  for (const program of sampleOf(WRONG, bench.wrong))
    all.push(await inBoth(bench.kits, (kit) => testedAgain(bench, kit, program)));
  const caught = [0, 1].map((side) => all.filter((each) => each[side].matchedS !== undefined).length);
  const note = `caught: ${caught.join(" and ")} of ${all.length}`;
  const shown = mediansOf(all, ({ matchedS, s }) => matchedS ?? s);
  yield { what: "until the failure, after an edit", unit: "s", values: shown };
  yield { what: "until that command ends", unit: "s", values: mediansOf(all, ({ s }) => s), note };
}

/** Times Lab 2 in Go, including the build. A warm-up command first compiles Go's standard library for each kit. */
export async function* labInGo({ kits, scratch, go }: Bench): AsyncGenerator<Figure | Skipped> {
  const what = "make test-2, in Go";
  if (go === undefined) return yield { what, because: "set GO_IMPL=DIR, preferably to a solution that polls" };
  const impl = written(scratch, go);
  const file = readdirSync(impl, { recursive: true, encoding: "utf8" }).find((path) => basename(path) === "raft.go");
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
