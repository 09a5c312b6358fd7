/**
 * Tests the search in a toy model with a single path to the failure, on which each random fault must draw the right
 * number.
 */
import type { AbstractState } from "../../run/abstract-states";
import type { RunName } from "../../course/run-name";
import { Randomness } from "../../engine/sim/random";
import { Guide } from "./guide";

const FAULTS = 6;
const SCENARIOS = [{ lab: "2c", scenario: "maze" }];
const search = (draw: number, known?: ConstructorParameters<typeof Guide>[2]): Guide =>
  new Guide([SCENARIOS], new Randomness(draw).stream("search"), known);

/**
 * Returns a number from 0 to 3 for each fault, derived from the seed or from the latest `redraw` edit up to that fault.
 */
function drawsOf({ seed, edits }: RunName): number[] {
  const branches = new Map(
    [...edits.matchAll(/r(\d+)\.(\d+)/g)].map(([, fault, draw]) => [Number(fault), Number(draw)]),
  );
  let by = seed;
  return Array.from({ length: FAULTS }, (_, i) => {
    by = branches.get(i + 1) ?? by;
    return (Math.imul(by ^ (i * 0x9e3779b9), 0x85ebca6b) >>> 13) % 4;
  });
}

/** A run advances for as long as its random numbers are 0. */
function abstractStatesOf(run: RunName): AbstractState[] {
  const draws = drawsOf(run);
  const steps = draws.findIndex((draw) => draw !== 0);
  const reached = steps < 0 ? FAULTS : steps;
  return Array.from({ length: reached + 1 }, (_, fault) => ({ id: fault, fault }));
}

function runsToTheEnd(next: () => RunName, learn: (run: RunName, met: AbstractState[]) => void): number {
  for (let runs = 1; ; runs++) {
    const run = next();
    const met = abstractStatesOf(run);
    learn(run, met);
    if (met.length > FAULTS) return runs;
  }
}

test("guided search reaches a deep state much sooner than random seeds", () => {
  const median = (all: number[]): number => all.sort((a, b) => a - b)[Math.floor(all.length / 2)];
  const draws = Array.from({ length: 9 }, (_, i) => i + 1);
  const guided = draws.map((draw) => {
    const found = search(draw);
    return runsToTheEnd(
      () => found.next(),
      (run, met) => found.learn(run, { met }),
    );
  });
  const plain = draws.map((draw) => {
    const rng = new Randomness(draw).stream("search");
    return runsToTheEnd(
      () => ({ ...SCENARIOS[0], seed: rng.int(1, 999_999), edits: "" }),
      () => undefined,
    );
  });
  expect(median(guided) * 5).toBeLessThan(median(plain));
});

test("abstract states seen only once give an estimate of how much is unexplored", () => {
  const found = search(1);
  expect(found.thoroughness).toEqual({ runs: 0, situations: 0, once: 0, unseen: 1 });
  const run = found.next();
  found.learn(run, {
    met: [
      { id: 1, fault: 0 },
      { id: 2, fault: 1 },
    ],
  });
  found.learn(run, { met: [{ id: 1, fault: 0 }] });
  expect(found.thoroughness).toEqual({ runs: 2, situations: 2, once: 1, unseen: 1 / 3 });
});

test("resumes from saved state", () => {
  const before = search(1);
  for (let i = 0; i < 50; i++) {
    const run = before.next();
    before.learn(run, { met: abstractStatesOf(run) });
  }
  const kept = JSON.parse(JSON.stringify(before.knowledge)) as typeof before.knowledge;
  expect(search(2, kept).thoroughness).toEqual(before.thoroughness);
});

test.each(["branches", "rules"] as const)("mutates a run from the point where it reached one of the %s", (kind) => {
  const found = search(1);
  const run = { ...SCENARIOS[0], seed: 7, edits: "" };
  found.learn(run, { [kind]: [{ id: 3, fault: 4 }] });
  const varied = Array.from({ length: 20 }, () => found.next()).filter(({ edits }) => edits !== "");
  expect(new Set(varied.map(({ seed, edits }) => `${seed} ${edits.split(".")[0]}`))).toEqual(new Set(["7 r5"]));
  expect(found.thoroughness.situations).toBe(0);
});
