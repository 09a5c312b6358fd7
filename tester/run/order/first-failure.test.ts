import "../../load-course";
import { GivenUp } from "../../base/fault";
import type { Program } from "../../engine/runtime/program";
import { chooseFirstToFix } from "../../explain/first-to-fix";
import type { RunRequest } from "../child/child-messages";
import type { RunOutcome } from "../outcome";
import { FAILED, outcomeWith, VIOLATION } from "../result.fixture";
import type { Runner } from "../runner";
import { runSuiteWith } from "../suite/suite";
import type { SuiteOptions } from "../suite/options";
import type { Chooser } from "./first-failure";

/** A `canceled` test is canceled when its audits are due. `ticks` and `floods` are long failures. */
type FakeEnding = "pass" | "audit" | "law" | "ticks" | "floods" | "error" | "canceled";

const LONG_RUNS: Partial<Record<FakeEnding, object>> = {
  ticks: { events: 150_000, rpcs: 300 },
  floods: { events: 150_000, rpcs: 30_000 },
};

function outcomeOf(ending: FakeEnding, { scenario, seed, followUpPlan }: RunRequest): RunOutcome {
  if (ending === "canceled" && followUpPlan) throw new GivenUp();
  const stats = { ...FAILED.stats, events: 2_000, ...LONG_RUNS[ending] };
  const run = { token: `${scenario}/${seed}`, scenario, seed, stats };
  if (ending === "pass" || ((ending === "audit" || ending === "canceled") && !followUpPlan))
    return outcomeWith({ ...run, verdict: "pass" });
  const violation = { ...VIOLATION, law: ending === "error" ? "submission" : "agreement", frames: ["at raft.ts:1:1"] };
  return { ...FAILED, ...run, violation, followUps: ending === "audit" ? 1 : undefined };
}

let made: string[];

/**
 * Runs one test for each ending, named by its position. Returns the failure that is shown, and the runs made until
 * then.
 */
async function suiteOf(endings: readonly FakeEnding[], more: Partial<SuiteOptions> = {}, trace?: string) {
  made = [];
  let shown: { token: string; after: string } | undefined;
  const runner: Runner = {
    run: (request) => {
      made.push(`${request.scenario}${request.followUpPlan ? "+audits" : ""}${request.inspects ? "+lines" : ""}`);
      return Promise.resolve({ outcome: outcomeOf(endings[Number(request.scenario)], request), trace });
    },
    beside: () => runner,
    close: () => undefined,
  };
  const scenarios = endings.map((_, i) => ({ lab: "2a", name: String(i), title: "", points: 1 }));
  const plan = { impl: "", scenarios, seeds: { kind: "count", count: 1 }, base: 1, jobs: 1, keepGoing: false } as const;
  const suite = await runSuiteWith(
    { ...plan, gated: {} as Program, newRunner: () => runner, chooseFirst: chooseFirstToFix, ...more },
    { early: (failure) => (shown = { token: failure.shown!.token, after: made.join(" ") }) },
  );
  expect(suite.fault).toBeUndefined();
  return { shown, results: suite.scenarios, leftOut: suite.leftOut };
}

test.each<[FakeEnding[], string, string]>([
  [["pass", "error", "law"], "1/1", "0 1"],
  [["audit", "pass", "error", "law"], "2/1", "0 1 2"],
  [["audit", "audit", "pass"], "0/1", "0 1 2 0+audits"],
  [["law", "pass", "error"], "2/1", "0 1 2"],
  [["law", "pass", "pass", "pass", "error"], "0/1", "0 1 2 3"],
])("tests that end in %j show %s after the runs %s", async (endings, token, after) => {
  const { shown, results } = await suiteOf(endings);
  expect(shown).toEqual({ token, after });
  expect(results).toEqual((await suiteOf(endings, { chooseFirst: undefined })).results);
  expect((await suiteOf(endings, { jobs: 4 })).shown?.token).toBe(token);
});

test("an audit that failed last time yields to an earlier test that now fails by itself", async () => {
  const { shown } = await suiteOf(["pass", "error", "audit"], { early: [{ lab: "2a", name: "2", seed: 1 }] });
  expect(shown).toEqual({ token: "1/1", after: "2 0 1" });
});

test("a second worker starts with the earlier tests, on which the choice waits", async () => {
  const early = ["2", "3"].map((name) => ({ lab: "2a", name, seed: 1 }));
  const { shown } = await suiteOf(["pass", "pass", "law", "law"], { jobs: 3, early });
  expect(made.slice(0, 2)).toEqual(["2", "0"]);
  expect(shown?.token).toBe((await suiteOf(["pass", "pass", "law", "law"], { early })).shown?.token);
});

test("the lines of an early failure are requested only once", async () => {
  const early = [{ lab: "2a", name: "1", seed: 1 }];
  const chooseFirst: Chooser = async ({ failure }) => failure;
  await suiteOf(["pass", "law"], { early, chooseFirst, inspects: "failed" }, "a trace");
  expect(made.filter((run) => run.endsWith("+lines"))).toEqual(["1+lines"]);
});

test("on request, only the failure that is chosen gets a replay", async () => {
  const chooseFirst: Chooser = async ({ failure }) => failure;
  await suiteOf(["law", "law"], { chooseFirst, inspects: "on request" }, "a trace");
  expect(made.filter((run) => run.endsWith("+lines"))).toEqual(["0+lines"]);
});

test("a suite that stops at its first failure looks no further", async () => {
  const { shown } = await suiteOf(["law", "error"], { endsAfter: ({ verdict }) => verdict === "fail" });
  expect(shown).toEqual({ token: "0/1", after: "0" });
});

test.each(["2a", "2b"])("an early failure in Lab %s counts, although an earlier test ends the suite", async (lab) => {
  const scenarios = ["2a", "2a", lab].map((each, i) => ({ lab: each, name: String(i), title: "", points: 1 }));
  const { results, leftOut } = await suiteOf(["law", "pass", "error"], {
    scenarios,
    early: [{ lab, name: "2", seed: 1 }],
    endsAfter: ({ scenario }) => scenario === "0",
  });
  expect(results).toMatchObject([{ scenario: "0" }, { lab, scenario: "2", verdict: "fail", earned: 0 }]);
  expect(leftOut).toBe(1);
});

test("an early failure counts, although the suite is canceled before its test", async () => {
  const { shown, results } = await suiteOf(["canceled", "law"]);
  expect(shown?.token).toBe("1/1");
  expect(results.map(({ verdict }) => verdict)).toEqual(["unknown", "fail"]);
});

test("an audit that failed last time comes before the other tests' audits", async () => {
  const { shown } = await suiteOf(["audit", "pass", "audit"], { early: [{ lab: "2a", name: "2", seed: 1 }] });
  expect(shown).toEqual({ token: "2/1", after: "2 0 1 2+audits" });
});

test("a lab part's audits come before the next part's ordinary runs", async () => {
  const scenarios = ["2a", "2a", "2b"].map((lab, i) => ({ lab, name: String(i), title: "", points: 1 }));
  const { shown } = await suiteOf(["pass", "audit", "law"], { scenarios });
  expect(shown).toEqual({ token: "1/1", after: "0 1 0+audits 1+audits" });
});

test("no audit delays a failure that has to wait for the tests' results", async () => {
  const seeds = { kind: "tier", tier: "quick" } as const;
  await suiteOf(["audit", "law", "pass"], { seeds, isOneScreen: true, chooseFirst: () => Promise.resolve(undefined) });
  expect(made.filter((run) => run.includes("+audits"))).toEqual([]);
});

test.each<[FakeEnding[], number]>([
  [["ticks", "pass", "ticks", "pass"], 0],
  [["law", "pass", "floods", "pass"], 1],
])("a long failure skips other tests only for its RPCs: %j leaves out %s", async (endings, count) => {
  const { leftOut } = await suiteOf(endings, { seeds: { kind: "tier", tier: "quick" }, needsOnlyScore: () => true });
  expect(leftOut).toBe(count);
});

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Runs tests of Lab 2A on two workers. Each request takes a turn of the event loop, or as long as `wait` says. */
async function suiteOnTwoWorkers(endings: Record<string, FakeEnding>, wait?: (run: string) => Promise<void> | false) {
  made = [];
  const runner: Runner = {
    async run(request) {
      const run = `${request.scenario}${request.followUpPlan ? "+audits" : ""}${request.inspects ? "+lines" : ""}`;
      made.push(run);
      await (wait?.(run) || nextTurn());
      return { outcome: outcomeOf(endings[request.scenario], request), trace: "a trace" };
    },
    beside: () => runner,
    close: () => undefined,
  };
  const scenarios = Object.keys(endings).map((name) => ({ lab: "2a", name, title: "", points: 1, quick: 1 }));
  const plan = { impl: "", scenarios, seeds: { kind: "tier", tier: "quick" }, base: 1, jobs: 2 } as const;
  const chooseFirst: Chooser = async ({ failure }) => failure;
  const student = { chooseFirst, keepGoing: false, isOneScreen: true, inspects: "failed" } as const;
  const suite = await runSuiteWith(
    { ...plan, ...student, gated: {} as Program, newRunner: () => runner },
    { early: () => made.push("shown") },
  );
  expect(suite.fault).toBeUndefined();
  return suite.scenarios.map(({ verdict }) => verdict);
}

test("walks start beside the last ordinary runs, and a test without extra runs is requested once", async () => {
  const verdicts = await suiteOnTwoWorkers({ "random-faults": "audit", heartbeats: "pass", failovers: "pass" });
  expect(made.filter((run) => run !== "shown" && !run.endsWith("+lines"))).toEqual([
    "random-faults",
    "heartbeats",
    "random-faults+audits",
    "failovers",
    "heartbeats+audits",
  ]);
  expect(verdicts).toEqual(["fail", "pass", "pass"]);
});

test("walks that flood neither delay a later test's failure nor count beside it", async () => {
  const endings = { "random-faults": "audit", heartbeats: "pass", failovers: "law" } as const;
  const flood = Promise.withResolvers<void>().promise;
  expect(await suiteOnTwoWorkers(endings, (run) => run.endsWith("+audits") && flood)).toEqual(["pass", "pass", "fail"]);
  expect(made).toContain("random-faults+audits");
});

test("no run starts while the first failure is recorded", async () => {
  const endings = { a: "law", b: "pass", c: "pass", d: "pass" } as const;
  await suiteOnTwoWorkers(endings, (run) => run.endsWith("+lines") && nextTurn().then(nextTurn).then(nextTurn));
  expect(made.slice(0, 4)).toEqual(["a", "b", "a+lines", "shown"]);
});
