import "../../load-course";
import type { Program } from "../../engine/runtime/program";
import type { RunRequest } from "../child/child-messages";
import type { RunOutcome } from "../outcome";
import { FAILED, outcomeWith, VIOLATION } from "../result.fixture";
import type { Runner } from "../runner";
import { COMPLETION_MARK } from "../scenario-error";
import { runSuiteWith } from "../suite/suite";
import type { SuiteOptions } from "../suite/options";
import { chooseStopCondition, isStuck } from "./early-stop";
import { findUnreachedGoals } from "./schedule";
import { planSeedCounts } from "./spare-seeds";

let requests: RunRequest[] = [];

/** Runs the tests 1 to 5, of 10 points each. */
async function suiteOf(outcomeOf: (test: number, seed: number) => Partial<RunOutcome>, more: Partial<SuiteOptions>) {
  requests = [];
  const runner: Runner = {
    run: async (request) => {
      const { scenario, seed, followUpPlan } = request;
      requests.push(request);
      await new Promise(setImmediate);
      return { outcome: outcomeWith({ seed, followUps: followUpPlan && 1, ...outcomeOf(Number(scenario), seed) }) };
    },
    beside: () => runner,
    close: () => undefined,
  };
  const scenarios = [..."12345"].map((name) => ({ lab: "2a", name, title: name, points: 10, goals: ["election"] }));
  const plan = {
    impl: "",
    scenarios,
    seeds: { kind: "tier", tier: "quick" },
    base: 1,
    jobs: 1,
    keepGoing: false,
  } as const;
  return (await runSuiteWith({ ...plan, gated: {} as Program, newRunner: () => runner, ...more }, {})).scenarios;
}

test.each([1, 2, 8])("with %i workers, each test runs until its goal or the limit", async (jobs) => {
  const results = await suiteOf((test, seed) => ({ goals: [{ name: "", isReached: seed === test }] }), { jobs });
  expect(results.map(({ runs }) => runs.map(({ seed }) => seed).join(""))).toEqual(["1", "12", "123", "1234", "1234"]);
  expect(results.map(({ earned }) => earned)).toEqual([10, 10, 10, 10, 10]);
});

test("a run that ends early doesn't end its test, and a test with only such runs isn't exercised", async () => {
  const marks = [{ name: COMPLETION_MARK, reached: 0, missed: 1 }];
  const goals = [{ name: "a vote is late", isReached: true }];
  const results = await suiteOf((test, seed) => ({ goals, marks: seed < test ? marks : [] }), {});
  expect(results.map(({ runs }) => runs.length)).toEqual([1, 2, 3, 4, 4]);
  expect(results.map(({ runs }) => findUnreachedGoals(runs)).slice(3)).toEqual([
    [],
    ["a vote is late", COMPLETION_MARK],
  ]);
  expect(results.map(({ earned }) => earned)).toEqual([10, 10, 10, 10, 10]);
});

test.each([
  [true, undefined],
  [false, 1],
] as const)("after a lost point, audits are skipped if only the score matters (%s)", async (isOnly, followUps) => {
  const failure = { verdict: "fail", followUps: undefined } as const;
  const last = (await suiteOf((test) => (test === 1 ? failure : {}), { needsOnlyScore: () => isOnly })).at(-1)!;
  expect(last.runs[0].followUps).toBe(followUps);
});

test.each([1, 8])(
  "with %i workers, a suite that shows one failure stops once the failed runs take long",
  async (jobs) => {
    const stuck = {
      verdict: "fail",
      followUps: undefined,
      stats: { ...FAILED.stats, events: 40_000, rpcs: 4_000 },
    } as const;
    const counts = [];
    for (const isOnly of [true, false])
      counts.push((await suiteOf(() => stuck, { jobs, needsOnlyScore: () => isOnly })).length);
    expect(counts).toEqual([3, 5]);
  },
);

test("failed runs whose events are mostly ticks don't stop the suite", async () => {
  const ticking = {
    verdict: "fail",
    followUps: undefined,
    stats: { ...FAILED.stats, events: 40_000, rpcs: 100 },
  } as const;
  expect(await suiteOf(() => ticking, { needsOnlyScore: () => true })).toHaveLength(5);
});

describe.each([1, 2, 8])("in a grade, with %i workers", (jobs) => {
  const grading = {
    jobs,
    seeds: { kind: "tier", tier: "grade" },
  } as const;
  const FAILS = { verdict: "fail", followUps: undefined } as const;
  const AUDIT_FAILS: Partial<RunOutcome> = { verdict: "fail", followUps: 1, failedFamilies: ["crashes"] };
  const LOOPS = { ...FAILS, violation: { ...VIOLATION, law: "endless-event" } };
  const secondTest = (ending: Partial<RunOutcome>, fails: (seed: number) => boolean) => (test: number, seed: number) =>
    test === 2 && fails(seed) ? ending : {};

  const seedsOf = (results: readonly { runs: unknown[] }[]) => results.map(({ runs }) => runs.length);

  test.each([
    ["a correct program runs one seed", () => ({}), [1, 1, 1, 1, 1], 10],
    ["a failure gives the tests spare seeds", secondTest(FAILS, () => true), [14, 16, 14, 14, 14], 0],
    ["a failed audit calls for fewer", secondTest(AUDIT_FAILS, (seed) => seed === 1), [7, 7, 7, 7, 7], 10],
    ["seeds that disagree call for more", secondTest(FAILS, (seed) => seed % 4 === 1), [8, 24, 8, 8, 8], 7.5],
    ["an endless loop ends its test", secondTest(LOOPS, () => true), [10, 1, 10, 10, 9], 0],
    ["so does unwritten code", secondTest({ ...FAILS, verdict: "not-started" }, () => true), [10, 1, 10, 10, 9], 0],
  ])("%s", async (_, outcomeOf, seeds, earned) => {
    const results = await suiteOf(outcomeOf, grading);
    expect([seedsOf(results), results[1].earned]).toEqual([seeds, earned]);
    expect(results.filter((each, i) => each.lacks !== undefined || (i !== 1 && each.earned !== 10))).toEqual([]);
  });

  test("a spare seed gets audits only if no run of its test has had them", async () => {
    await suiteOf(
      secondTest(FAILS, (seed) => seed < 3),
      grading,
    );
    const audited = requests.filter(({ seed, followUpPlan }) => seed > 1 && followUpPlan);
    expect(audited.map(({ scenario, seed }) => `${scenario}/${seed}`)).toEqual(["2/2", "2/3"]);
  });

  test("of two tests that are equally uncertain, the cheaper one gets more seeds, and the work is bounded", async () => {
    const results = await suiteOf(
      (test, seed) => ({
        ...(test <= 2 && seed % 2 === 1 && FAILS),
        stats: { ...FAILED.stats, events: test === 2 ? 200_000 : 1_000 },
      }),
      grading,
    );
    expect(seedsOf(results).slice(0, 2)).toEqual([24, 4]);
  });

  test("a program gains nothing by giving up after a seed has passed", async () => {
    const [, result] = await suiteOf(
      (test, seed) => (test === 1 ? FAILS : test === 2 && seed > 1 ? LOOPS : {}),
      grading,
    );
    expect(result).toMatchObject({ earned: 0.42, seedsPlanned: 24, lacks: undefined });
  });

  test("spare seeds that cost far more than the first ones stop at the limit, and prints cost nothing", async () => {
    const costly = (more: Partial<RunOutcome>) => (test: number, seed: number) => ({
      ...(test === 2 && seed % 2 === 0 && FAILS),
      ...(test === 1 && FAILS),
      ...(test === 2 && seed > 4 && { stats: { ...FAILED.stats, events: 800_000 }, ...more }),
    });
    const counts = [];
    for (const more of [{}, { prints: 799_000 }]) counts.push(seedsOf(await suiteOf(costly(more), grading))[1]);
    expect(counts).toEqual([5, expect.any(Number)]);
    expect(counts[1]).toBeGreaterThan(8);
  });

  test("the run to show needs its trace, and later runs of that test don't", async () => {
    const fails = (test: number, seed: number): boolean => (test === 5 && seed === 1) || (test === 1 && seed === 2);
    const [first] = await suiteOf((test, seed) => (fails(test, seed) ? FAILS : {}), grading);
    expect(first.runs.length).toBeGreaterThan(2);
    expect(requests.filter(({ scenario, trace }) => scenario === "1" && trace !== "never")).toHaveLength(2);
  });

  test("a test without points changes no other test's runs", async () => {
    const scenarios = [10, 0].map((points, i) => ({
      lab: "2a",
      name: `${i + 1}`,
      title: "",
      points,
      goals: ["election"],
    }));
    await suiteOf(
      secondTest(FAILS, () => true),
      { ...grading, scenarios },
    );
    expect(requests.map(({ scenario }) => scenario)).toEqual(["1", "2"]);
  });

  test("a fixed number of seeds all run, unless one loops forever", async () => {
    const fixed = { ...grading, scheduleOf: () => ({ seeds: [1, 2, 3, 4] }) };
    const [slow, looping] = [FAILS, LOOPS].map((ending) => secondTest(ending, (seed) => seed === 2));
    const results = [(await suiteOf(slow, fixed))[1], (await suiteOf(looping, fixed))[1]];
    expect(results.map(({ runs, earned, lacks }) => [runs.length, earned, lacks])).toEqual([
      [4, 7.5, undefined],
      [2, 2.5, undefined],
    ]);
  });

  test.each([
    ["the quick tier", { seeds: { kind: "tier", tier: "quick" } }],
    ["a suite that stops at a failure", { endsAfter: ({ verdict }) => verdict !== "pass" }],
  ] as [string, Partial<SuiteOptions>][])("%s runs no spare seeds, and its results say so", async (_, more) => {
    const results = await suiteOf(
      secondTest(FAILS, () => true),
      { ...grading, ...more },
    );
    expect(requests.filter(({ seed }) => seed > 1)).toEqual([]);
    expect(results.slice(0, 2).map(({ lacks }) => lacks)).toEqual(["spare seeds", "spare seeds"]);
  });
});

test("a runaway stops a quick suite, but not one that promises the grader's score", () => {
  expect([chooseStopCondition({ seeds: "quick" }), chooseStopCondition({ seeds: "grade" })]).toEqual([
    isStuck,
    undefined,
  ]);
});

test("a language with costly events gets fewer spare seeds", () => {
  const stats = { ...FAILED.stats, events: 60_000 };
  const runs = [1, 2, 3, 4].map((seed) => outcomeWith({ seed, stats, ...(seed > 2 && { verdict: "fail" }) }));
  const flaky = { points: 50, runs, planned: 4, schedule: { seeds: [1, 2, 3, 4], spares: [5, 6, 7, 8] } };
  expect([1, 5].map((eventWeight) => planSeedCounts([flaky], eventWeight))).toEqual([[8], [5]]);
});

test("a seed that would hardly steady the score runs only if it is cheap", () => {
  const wanted = [1_000, 100_000].map((events) => {
    const stats = { ...FAILED.stats, events };
    const runs = [1, 2, 3, 4].map((seed) => outcomeWith({ seed, stats, ...(seed > 3 && { verdict: "fail" }) }));
    return planSeedCounts(
      [{ points: 7, runs, planned: 4, schedule: { seeds: [1, 2, 3, 4], spares: [5, 6, 7, 8] } }],
      1,
    );
  });
  expect(wanted).toEqual([[8], [4]]);
});
