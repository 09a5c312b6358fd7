import "../../load-course";
import * as fc from "fast-check";
import type { Program } from "../../engine/runtime/program";
import type { EarlyRun } from "./early-runs";
import type { Chooser } from "./first-failure";
import { outcomeWith } from "../result.fixture";
import type { Runner } from "../runner";
import { runSuiteWith } from "../suite/suite";
import type { SuiteOptions } from "../suite/options";

const NAMES = ["a", "b", "c"];
const leading: Chooser = ({ failure, isRepeated }) => Promise.resolve(isRepeated ? failure : undefined);
const MISSED = [{ name: "a goal", isReached: false }];

/**
 * Runs three tests with three seeds each, failing the runs in `failing`. Returns the results, and the order of the
 * runs. Those with audits have a `+`.
 */
async function suiteOf(failing: readonly string[], more: Partial<SuiteOptions>, names = NAMES) {
  const made: string[] = [];
  const reported: string[] = [];
  let madeBeforeReport: string[] = [];
  const runner: Runner = {
    run: ({ scenario, seed, followUpPlan }) => {
      const token = `${scenario}${seed}`;
      made.push(followUpPlan ? `${token}+` : token);
      return Promise.resolve({
        outcome: outcomeWith({ token, seed, verdict: failing.includes(token) ? "fail" : "pass", goals: MISSED }),
      });
    },
    beside: () => runner,
    close: () => undefined,
  };
  const scenarios = names.map((name) => ({ lab: "2a", name, title: name, points: 1 }));
  const plan = { impl: "", scenarios, seeds: { kind: "count", count: 3 }, base: 1, jobs: 1, keepGoing: false } as const;
  const suite = await runSuiteWith(
    { ...plan, gated: {} as Program, newRunner: () => runner, chooseFirst: leading, ...more },
    {
      early: ({ shown }) => {
        reported.push(shown!.token);
        madeBeforeReport = [...made];
      },
    },
  );
  return { made, madeBeforeReport, reported, results: suite.scenarios, fault: suite.fault };
}

const early = (name: string, seed: number): EarlyRun => ({ lab: "2a", name, seed });

test("remembered runs go first, the first failure is reported, and no failed run is repeated", async () => {
  const runs = [early("c", 1), early("b", 3), early("a", 99), early("gone", 1), early("a", 1), early("b", 3)];
  const { made, reported } = await suiteOf(["b3", "a1"], { early: runs });
  expect(made.join(" ")).toBe("c1 b3 c1+ a1+ b1+ b2+ c2+ c3+");
  expect(reported).toEqual(["b3"]);
});

test("a worker starts nothing else until its early failure is reported", async () => {
  expect((await suiteOf(["b3"], { early: [early("b", 3)] })).madeBeforeReport).toEqual(["b3"]);
});

test.each([[["c3"]], [[]]])(
  "a remembered retry goes first, after the seeds that lead to it: %j fail",
  async (failing) => {
    const scheduleOf = () => ({ seeds: [1], retries: [2, 3] });
    const { made, reported, results } = await suiteOf(failing, { scheduleOf, early: [early("c", 3)] });
    expect([made.slice(0, 3).join(" "), reported]).toEqual(["c1 c2 c3", failing]);
    expect(results).toEqual((await suiteOf(failing, { scheduleOf })).results);
  },
);

test.each([
  [1, "a1 b1 c1 random-faults1"],
  [2, "a1 b1 random-faults1 c1"],
  [8, "random-faults1 a1 b1 c1"],
])("with %i workers, a search test starts early enough: %s", async (jobs, order) => {
  const options = { jobs, seeds: { kind: "count", count: 1 }, chooseFirst: undefined } as const;
  const { made, results } = await suiteOf([], options, [...NAMES, "random-faults"]);
  expect(made.join(" ").replaceAll("+", "")).toBe(order);
  expect(results.map(({ scenario }) => scenario)).toEqual([...NAMES, "random-faults"]);
});

test("results don't depend on the order of the runs, except that a failure that was shown always counts", async () => {
  const tokens = NAMES.flatMap((name) => [1, 2, 3].map((seed) => `${name}${seed}`));
  const run = fc.tuple(fc.constantFrom(...NAMES), fc.constantFrom(1, 2, 3)).map((each) => early(...each));
  const choices = fc.record({ jobs: fc.integer({ min: 1, max: 4 }), keepGoing: fc.boolean(), isFirst: fc.boolean() });
  await fc.assert(
    fc.property(fc.subarray(tokens), fc.array(run), choices, async (failing, runs, { isFirst, ...choice }) => {
      const options: Partial<SuiteOptions> = { ...choice, endsAfter: ({ verdict }) => isFirst && verdict !== "pass" };
      const plain = await suiteOf(failing, options);
      const ordered = await suiteOf(failing, { ...options, early: runs });
      const reached = plain.results.length;
      expect([ordered.fault, ordered.results.slice(0, reached)]).toEqual([undefined, plain.results]);
      const unreached = ordered.reported.filter(([name]) => NAMES.indexOf(name) >= reached);
      expect(ordered.results.slice(reached).map(({ shown }) => shown!.token)).toEqual(unreached);
    }),
  );
});
