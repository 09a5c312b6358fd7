import "../../load-course";
import type { Program } from "../../engine/realm/program";
import type { RunRequest } from "../child/child-messages";
import type { RunOutcome } from "../outcome";
import { outcomeWith, VIOLATION } from "../result.fixture";
import type { Runner } from "../runner";
import { COMES_TO_ITS_END } from "../scenario-error";
import { runSuiteWith } from "../suite/suite";
import type { SuiteOptions } from "../suite/options";
import { notExercisedIn } from "./schedule";

let requests: RunRequest[] = [];

/** Runs the tests 1 to 5, of 10 points each. */
async function suiteOf(outcomeOf: (test: number, seed: number) => Partial<RunOutcome>, more: Partial<SuiteOptions>) {
  requests = [];
  const runner: Runner = {
    run: async (request) => {
      const { scenario, seed, followsUp } = request;
      requests.push(request);
      await new Promise(setImmediate);
      return { outcome: outcomeWith({ seed, followUps: followsUp && 1, ...outcomeOf(Number(scenario), seed) }) };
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
  const marks = [{ name: COMES_TO_ITS_END, reached: 0, missed: 1 }];
  const goals = [{ name: "a vote is late", isReached: true }];
  const results = await suiteOf((test, seed) => ({ goals, marks: seed < test ? marks : [] }), {});
  expect(results.map(({ runs }) => runs.length)).toEqual([1, 2, 3, 4, 4]);
  expect(results.map(({ runs }) => notExercisedIn(runs)).slice(3)).toEqual([[], ["a vote is late", COMES_TO_ITS_END]]);
  expect(results.map(({ earned }) => earned)).toEqual([10, 10, 10, 10, 10]);
});

test.each([
  [true, true, undefined],
  [true, undefined, 1],
  [false, true, 1],
] as const)(
  "audits are skipped only if just the score matters (%s) and it is capped (%s)",
  async (isOnly, breaksSafety, followUps) => {
    const failure = { verdict: "fail", followUps: undefined, breaksSafety } as const;
    const options = { needsOnlyScore: () => isOnly, rules: { credit: "all", safetyCap: 80 } } as const;
    const last = (await suiteOf((test) => (test === 1 ? failure : {}), options)).at(-1)!;
    expect([last.runs[0].followUps, last.lacks]).toEqual([followUps, followUps ? undefined : "audits"]);
  },
);

describe.each([1, 2, 8])("under the scale, with %i workers", (jobs) => {
  const grading = {
    jobs,
    seeds: { kind: "tier", tier: "grade" },
    rules: { credit: "all", safetyCap: "scale" },
  } as const;
  const FAILS = { verdict: "fail", followUps: undefined } as const;
  const AUDIT_FAILS: Partial<RunOutcome> = { verdict: "fail", followUps: 1, failedFamilies: ["crashes"] };
  const LOOPS = { ...FAILS, violation: { ...VIOLATION, law: "endless-event" } };
  const secondTest = (ending: Partial<RunOutcome>, fails: (seed: number) => boolean) => (test: number, seed: number) =>
    test === 2 && fails(seed) ? ending : {};

  test.each([
    ["a correct program runs one seed", () => ({}), [1, 1, 1, 1, 1], 10],
    ["a failure gives every test three seeds", secondTest(FAILS, () => true), [3, 3, 3, 3, 3], 0],
    ["so does a failed audit", secondTest(AUDIT_FAILS, (seed) => seed === 1), [3, 3, 3, 3, 3], 10],
    ["seeds that disagree call for more", secondTest(FAILS, (seed) => seed % 4 === 1), [8, 24, 8, 8, 8], 7.5],
    ["an endless loop ends its test", secondTest(LOOPS, () => true), [3, 1, 3, 3, 3], 0],
    ["so does unwritten code", secondTest({ ...FAILS, verdict: "not-started" }, () => true), [3, 1, 3, 3, 3], 0],
  ])("%s", async (_, outcomeOf, seeds, earned) => {
    const results = await suiteOf(outcomeOf, grading);
    expect(results.map(({ runs }) => runs.length)).toEqual(seeds);
    expect(results.map((each) => [each.earned, each.lacks])).toEqual(
      [10, earned, 10, 10, 10].map((each) => [each, undefined]),
    );
    expect(requests.filter(({ seed, followsUp, auditsAll }) => seed <= 3 !== Boolean(followsUp && auditsAll))).toEqual(
      [],
    );
  });

  test("a program that passes only the public seed gains nothing by giving up on the others", async () => {
    const salted = { ...grading, scheduleOf: () => ({ seeds: [91], afterFailure: 1, spares: [1, 91, 92, 93] }) };
    const [, result] = await suiteOf(
      secondTest(LOOPS, (seed) => seed !== 1),
      salted,
    );
    expect(result).toMatchObject({
      earned: 0.42,
      seedsPlanned: 24,
      lacks: undefined,
      runs: [{ seed: 91 }, { seed: 1 }],
    });
  });

  test("a test whose seeds disagree only among the eight also runs 24", async () => {
    const fails = (test: number, seed: number): boolean => (test === 5 && seed === 1) || (test === 1 && seed === 8);
    const results = await suiteOf((test, seed) => (fails(test, seed) ? FAILS : {}), grading);
    expect(results.map(({ runs }) => runs.length)).toEqual([24, 8, 8, 8, 24]);
    // The run to show needs its trace. Later runs of that test don't.
    expect(requests.filter(({ scenario, trace }) => scenario === "1" && trace !== "never")).toHaveLength(8);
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
