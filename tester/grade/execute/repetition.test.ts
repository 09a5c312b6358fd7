import type { RunRequest } from "../../run/child/child-messages";
import type { RunOutcome } from "../../run/outcome";
import { outcomeWith, resultWith, VIOLATION } from "../../run/result.fixture";
import type { ScenarioResult } from "../../run/result";
import type { LabPlan } from "../plan";
import type { FreshRuns } from "../../run/fresh-runs";
import {
  applyRepetition,
  asUnrepeatable,
  UNREPEATABLE_NOTE,
  planSample,
  REPEATED_RUNS,
  repeatSampleOfRuns,
} from "./repetition";
import { FAILED_TEST, testWith } from "../grade.fixture";

const SEEDS = Array.from({ length: 30 }, (_, i) => i + 1);
const NAMES = ["a", "b", "c", "d"];
const PLAN: LabPlan = {
  lab: "2a",
  tests: NAMES.map((name) => ({ lab: "2a", name, title: name, points: 25, seeds: SEEDS })),
  hasDeductions: true,
};

function runOf(scenario: string, seed: number): RunOutcome {
  return outcomeWith({ scenario, seed, token: `2a/${scenario}/${seed}`, traceHash: `${scenario}-${seed}` });
}

const RESULTS: ScenarioResult[] = NAMES.map((name) =>
  resultWith(
    SEEDS.map((seed) => runOf(name, seed)),
    { scenario: name },
  ),
);

/** Returns fake processes whose runs have the hash that `traceHash` returns, and a record of the requested runs. */
function processes(traceHash: (run: RunOutcome, times: number) => string) {
  const asked: string[] = [];
  const runAgain = ({ scenario, seed }: RunRequest): RunOutcome => {
    const run = runOf(scenario, seed);
    asked.push(run.token);
    return { ...run, traceHash: traceHash(run, asked.filter((each) => each === run.token).length), cpuMs: 1 };
  };
  const fresh: FreshRuns = (requests) => Promise.resolve(requests.map(runAgain));
  return { asked, fresh };
}

const repeat = (fresh: FreshRuns, key = "ada", plan = PLAN) => repeatSampleOfRuns(RESULTS, plan, key, fresh);

test("repeats a fixed sample of runs that a student can't predict", async () => {
  const tokensOf = async (key: string, plan = PLAN): Promise<string[]> => {
    const { asked, fresh } = processes(({ traceHash }) => traceHash);
    expect(await repeat(fresh, key, plan)).toEqual({
      otherwise: new Map(),
      unfinished: new Set(),
      cpuMs: REPEATED_RUNS,
    });
    return asked;
  };
  const first = await tokensOf("ada");
  expect(new Set(first).size).toBe(REPEATED_RUNS);
  expect(REPEATED_RUNS).toBeGreaterThanOrEqual(2);
  expect(await tokensOf("ada")).toEqual(first);
  expect(await tokensOf("grace")).not.toEqual(first);
  // Different hidden seeds select different runs.
  const salted = { ...PLAN, tests: PLAN.tests.map((test) => ({ ...test, seeds: [...SEEDS, 3_000_000_000] })) };
  expect(await tokensOf("ada", salted)).not.toEqual(first);
});

test("the planned sample is repeated, even if the only other runs with a hash are later failures", async () => {
  const needsHash = planSample(PLAN, "ada");
  const results = RESULTS.map(({ scenario, runs }) =>
    resultWith(
      runs.map((run) =>
        needsHash(scenario, run.seed) || (scenario === "d" && run.seed > 20) ? run : { ...run, traceHash: "" },
      ),
      { scenario },
    ),
  );
  const few = processes(({ traceHash }) => traceHash);
  const all = processes(({ traceHash }) => traceHash);
  await repeatSampleOfRuns(results, PLAN, "ada", few.fresh);
  await repeat(all.fresh);
  expect([few.asked.length, few.asked]).toEqual([REPEATED_RUNS, all.asked]);
});

test("if a repeated run differs, one run of every test is repeated", async () => {
  const { asked, fresh } = processes(({ scenario, traceHash }) => (scenario === "c" ? traceHash : "other"));
  const { otherwise } = await repeat(fresh);
  expect([...otherwise.keys()].sort()).toEqual(["a", "b", "d"]);
  expect(new Set(asked.map((token) => token.split("/")[1]))).toEqual(new Set(NAMES));
});

test("a difference counts only if a second process confirms it", async () => {
  const { fresh } = processes(({ traceHash }, times) => (times === 1 ? "a fault of the machine" : traceHash));
  expect((await repeat(fresh)).otherwise.size).toBe(0);
});

test("a run killed by the watchdog in either process isn't compared", async () => {
  const { fresh } = processes(() => "");
  expect((await repeat(fresh)).otherwise.size).toBe(0);
  const results = [resultWith([{ ...runOf("a", 1), traceHash: "" }], { scenario: "a" })];
  const { asked, fresh: never } = processes(() => "other");
  expect((await repeatSampleOfRuns(results, PLAN, "ada", never)).otherwise.size).toBe(0);
  expect(asked).toEqual([]);
});

test("a run that doesn't finish when repeated makes its test's verdict unknown", async () => {
  const repetition = await repeatSampleOfRuns(
    [resultWith([runOf("a", 1)], { scenario: "a" })],
    PLAN,
    "ada",
    processes(() => "").fresh,
  );
  expect(applyRepetition(testWith({ scenario: "a" }), repetition).verdict).toBe("unknown");
  expect(applyRepetition(testWith({ scenario: "b" }), repetition).verdict).toBe("pass");
});

test("all runs are repeated if there are fewer than the sample size", async () => {
  const { asked, fresh } = processes(({ traceHash }) => traceHash);
  await repeatSampleOfRuns([resultWith([runOf("a", 1)], { scenario: "a" })], PLAN, "ada", fresh);
  expect(asked).toEqual(["2a/a/1"]);
});

test("a nondeterministic test that passed earns nothing and says why; one that failed keeps its failure", () => {
  const run = runOf("a", 7);
  const passed = asUnrepeatable(testWith(), run);
  expect(passed).toMatchObject({ verdict: "fail", earned: 0, note: UNREPEATABLE_NOTE, failure: { token: "2a/a/7" } });
  expect(passed.failure!.message).toBe(`The same run always has the same result

  This run gave a different result when it was repeated in a fresh process, so the program depends on the machine.
    expected  the same events for the same seed, in every process
    got       different events

  Often: code that measures how deep it can recurse, or that continues after a stack overflow.

  Replay:    npx raftlab replay 2a/a/7`);
  expect(asUnrepeatable(FAILED_TEST, run)).toEqual({ ...FAILED_TEST, note: UNREPEATABLE_NOTE, isUnrepeatable: true });
  expect(asUnrepeatable(FAILED_TEST, run).isUnrepeatable).toBe(true);
  const partly = { ...FAILED_TEST, earned: 12 };
  expect(asUnrepeatable(partly, run)).toMatchObject({ verdict: "fail", earned: 0, failure: passed.failure });
  expect(FAILED_TEST.failure!.violation).toBe(VIOLATION);
});

test("a run is repeated with its edits, and any other hash is a difference", async () => {
  const run = { ...runOf("b", 7), edits: "f1" };
  for (const hash of ["a", "c"]) {
    const fresh = jest.fn(processes(() => hash).fresh);
    const { otherwise, cpuMs } = await repeatSampleOfRuns([resultWith([run], { scenario: "b" })], PLAN, "ada", fresh);
    expect([otherwise.get("b"), cpuMs]).toEqual([run, 2]);
    expect(fresh).toHaveBeenCalledWith([{ lab: "2a", scenario: "b", seed: 7, edits: "f1", trace: "never" }]);
  }
});

test.each([
  [3, [2, 3]],
  [8, [5, 6, 7, 8]],
])("two of %i runs are sampled, from the seeds %j", async (count, seeds) => {
  const { asked, fresh } = processes(({ traceHash }) => traceHash);
  for (const key of "abcdefgh")
    await repeatSampleOfRuns([resultWith(RESULTS[0].runs.slice(0, count))], PLAN, key, fresh);
  expect([asked.length, new Set(asked)]).toEqual([8 * 2, new Set(seeds.map((seed) => `2a/a/${seed}`))]);
});

test.each([[RESULTS], [[...RESULTS].reverse()]])(
  "after a difference, another test repeats only its last run: %#",
  async (results) => {
    const { asked, fresh } = processes(() => "other");
    const tests = results.map(({ scenario }) => PLAN.tests.find(({ name }) => name === scenario)!);
    await repeatSampleOfRuns(results, { ...PLAN, tests }, "ada", fresh);
    const first = `2a/${results[0].scenario}/`;
    expect(asked.filter((token) => token.startsWith(first))).toEqual([`${first}30`]);
  },
);

test("an unfinished repetition puts only earned points in doubt, and a difference outweighs it", () => {
  const { scenario } = FAILED_TEST;
  const repetition = { otherwise: new Map<string, RunOutcome>(), unfinished: new Set([scenario]), cpuMs: 0 };
  const partly = { ...FAILED_TEST, earned: 0.5 };
  expect(applyRepetition(FAILED_TEST, repetition)).toEqual(FAILED_TEST);
  expect(applyRepetition(partly, repetition)).toEqual({
    ...partly,
    verdict: "unknown",
    reason: expect.stringContaining("time or memory"),
    failure: undefined,
  });
  repetition.otherwise.set(scenario, runOf(scenario, 7));
  for (const test of [partly, testWith({ scenario, points: 0, earned: 0 })]) {
    const { verdict, earned, failure } = applyRepetition(test, repetition);
    expect([verdict, earned, failure!.violation.law]).toEqual(["fail", 0, "same-run-same-events"]);
    expect(failure!.outline).not.toContain(failure!.token);
  }
});
