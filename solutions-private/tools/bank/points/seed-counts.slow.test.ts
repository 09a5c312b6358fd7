import type { MutantRow } from "../matrix/matrix";
import { chooseSeeds, heldOut, killChancesIn, type KillChances } from "./seed-counts";

const QUICK = 5;
const quickOf = (): number => QUICK;

/** What a program came to on the tests of 2a, as `[test, runs, how many of them caught it]`. */
function row(name: string, ...cells: [scenario: string, runs: number, kills: number][]): MutantRow {
  const played = cells.map(([scenario, runs, kills]) => {
    return { lab: "2a", scenario, runs, kills, cpuMs: 20 * runs, unknown: 0 };
  });
  return { name, lab: "2a", cells: played } as unknown as MutantRow;
}

function known(programs: Record<string, Record<string, number>>, cpuMs: Record<string, number>): KillChances {
  return {
    cpuMs: new Map(Object.entries(cpuMs)),
    chances: new Map(Object.entries(programs).map(([name, own]) => [name, new Map(Object.entries(own))])),
  };
}

test("chances and costs are read from matrices, and those of one program add up", () => {
  const first = { mutants: [row("a", ["x", 3, 3], ["y", 8, 0]), row("b", ["x", 8, 0])] };
  const later = { mutants: [row("b", ["x", 11, 3])] };
  const { cpuMs, chances } = killChancesIn([first, later]);
  expect(Object.fromEntries(cpuMs)).toEqual({ "2a/x": 20, "2a/y": 20 });
  expect([...chances].map(([name, own]) => [name, Object.fromEntries(own)])).toEqual([
    ["a", { "2a/x": 3 / 3.5 }],
    ["b", { "2a/x": 3 / 19.5 }],
  ]);
});

test("a dearer test has fewer seeds, and none has fewer than the quick tier", () => {
  const counts = chooseSeeds(known({}, { cheapest: 1, cheap: 10, usual: 15, dear: 20, dearest: 1_000 }), () => 3);
  expect(Object.fromEntries([...counts].map(([test, { seeds }]) => [test, seeds]))).toEqual({
    cheapest: 6,
    cheap: 5,
    usual: 3,
    dear: 3,
    dearest: 3,
  });
});

test("what is seldom caught gets more seeds of the test that catches it most cheaply", () => {
  const rare = { rare: { dear: 0.2, cheap: 0.1 }, common: { cheap: 0.5 } };
  const counts = chooseSeeds(known(rare, { cheap: 10, dear: 100 }), quickOf);
  expect(counts.get("dear")).toEqual({ seeds: 5, for: [] });
  // 11.5 runs catch it on average, 1 of them the dear test's. That is what it takes for three nearly always.
  expect(counts.get("cheap")).toEqual({ seeds: 105, for: ["rare"] });
});

test("a program that only one test catches seldom is missed without it, and others aren't", () => {
  const alone = { rare: { x: 0.01 } };
  expect(heldOut(known(alone, { x: 10 }), quickOf)).toBeCloseTo(0.99 ** 5);
  expect(heldOut(known({ common: { x: 0.9 } }, { x: 10 }), quickOf)).toBeLessThan(1e-4);
});
