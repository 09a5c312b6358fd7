/** Compares what a run costs with this kit and with another checkout: the same runs in turns, so that both meet the same machine. */
import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { buildIn } from "../../build/bundling";
import { kitRoot } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";
import { chooseScenarios } from "../../course/choose-tests";
import type { Ran, Wanted } from "./runner";
import { spreadOf } from "./spread";

/** Each scenario runs on seeds from 1 to this, in rounds. V8 compiles what is hot in the first one, which isn't counted. */
const SEEDS = 3;
const ROUNDS = 4;

/** A scenario that takes this much longer than before is named. A quiet machine repeats a median within 5 %. */
const SLOWER = 1.05;

/** Each checkout runs its own program: where this version has it, and where version 0.2 had it. */
const RUNNERS = ["tester/dev/bench/runner.ts", "tester/bench/runner.ts"];

/** A scenario, and for each checkout the CPU time of its runs, ms. */
interface Compared {
  lab: string;
  scenario: string;
  cpuMs: [other: number[], own: number[]];
  differs: boolean;
}

/** A process that runs what this checkout has, and the names of its scenarios. */
async function start(checkout: string): Promise<{ runner: ChildProcess; names: readonly string[] }> {
  const program = RUNNERS.find((path) => existsSync(join(checkout, path)));
  if (program === undefined) throw new UsageError(`${checkout} is no checkout of raftlab 0.2 or later.`);
  const runner = fork(await buildIn(checkout, program));
  const [names] = (await once(runner, "message")) as [readonly string[]];
  return { runner, names };
}

async function run(runner: ChildProcess, wanted: Wanted): Promise<Ran> {
  runner.send(wanted);
  const [ran] = (await once(runner, "message")) as [Ran];
  return ran;
}

/** One run with each checkout. Which comes first takes turns. */
async function pair(runners: readonly ChildProcess[], compared: Compared, seed: number, round: number): Promise<void> {
  const { lab, scenario, cpuMs } = compared;
  const order = (seed + round) % 2 === 0 ? [0, 1] : [1, 0];
  const hashes = new Set<string>();
  for (const which of order) {
    const ran = await run(runners[which], { lab, scenario, seed });
    hashes.add(ran.traceHash);
    if (round > 0) cpuMs[which].push(ran.cpuMs);
  }
  compared.differs ||= hashes.size > 1;
}

/** How many times faster this kit runs a scenario, at the median. */
function gainOf({ cpuMs: [other, own] }: Compared): number {
  return spreadOf(other).median / spreadOf(own).median;
}

function reportOf(all: readonly Compared[]): string {
  const named = (chosen: readonly Compared[]): string => {
    if (chosen.length === all.length) return " all";
    return chosen.map((each) => `\n  ${each.lab}/${each.scenario}  ${gainOf(each).toFixed(2)}`).join("") || " none";
  };
  const gains = all.map(gainOf).sort((a, b) => a - b);
  const at = (share: number): string => gains[Math.floor(share * (gains.length - 1))].toFixed(2);
  return [
    `CPU time of a run in the other checkout, over that in this one, in ${all.length} scenarios`,
    `  least ${at(0)}, quartiles ${at(0.25)}, ${at(0.5)} and ${at(0.75)}, most ${at(1)}`,
    `slower than in the other:${named(all.filter((each) => gainOf(each) < 1 / SLOWER))}`,
    `other traces than in the other:${named(all.filter(({ differs }) => differs))}`,
    "",
  ].join("\n");
}

/**
 * Runs the scenarios that both have, and says in words how they compare.
 * @param dir the folder of the other checkout, which is built
 * @param only lab parts, or scenarios as `2a/re-election`
 */
export async function against(dir: string, only: readonly string[]): Promise<string> {
  const started = await Promise.all([start(resolve(dir)), start(kitRoot())]);
  const runners = started.map(({ runner }) => runner);
  const all = chooseScenarios(only)
    .filter(({ lab, name }) => started.every(({ names }) => names.includes(`${lab}/${name}`)))
    .map(({ lab, name }): Compared => ({ lab, scenario: name, cpuMs: [[], []], differs: false }));
  try {
    for (let round = 0; round < ROUNDS; round++)
      for (const each of all) for (let seed = 1; seed <= SEEDS; seed++) await pair(runners, each, seed, round);
  } finally {
    for (const runner of runners) runner.disconnect();
  }
  return reportOf(all);
}
