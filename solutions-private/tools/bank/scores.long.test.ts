/**
 * Tests the scores of whole programs: no audit or random walk is skipped, and a mistake costs what the rules specify.
 */
import { findScenario } from "../../../tester/course/registry";
import { QUICK_FOLLOW_UPS } from "../../../tester/run/child/child-messages";
import { Pool } from "../../../tester/run/child/pool";
import { limitsOf } from "../../../tester/run/limits";
import { UNCONFINED } from "../../../tester/run/sandbox/sandbox";
import { runSuite } from "../../../tester/run/suite-in-children";
import { scorePart } from "../../../tester/score/part-score";
import { allMutants } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";

/** The test itself has five servers, and most of its random walks have three. */
const SEARCHED = {
  lab: "2b",
  scenario: "random-faults",
  seed: 1,
  edits: "",
  trace: "never",
  followUpPlan: QUICK_FOLLOW_UPS,
} as const;

async function outcomeWithThreeServersThat(statement: string) {
  const find = "this.readPersist();";
  const changes = [{ file: "raft.ts", find, replace: `if (peers.length === 3) ${statement};\n${find}` }] as const;
  const program = await buildProgram({ name: "odd-in-threes", changes }, "raft");
  const pool = new Pool(program, 1, { ...UNCONFINED, limits: limitsOf(300) });
  try {
    return (await pool.run(SEARCHED)).outcome;
  } finally {
    pool.close();
  }
}

test("a walk that runs out of memory fails with its token", async () => {
  const outcome = await outcomeWithThreeServersThat("Array.from({ length: 100 }, () => new Array(2e6).fill(0.5))");
  expect(outcome).toMatchObject({ verdict: "fail", violation: { law: "budget" }, followUps: expect.any(Number) });
  expect(outcome.failedFamilies).toEqual(["random faults"]);
  expect(outcome.token).toMatch(/^2b\/random-faults\/1\+g3\.\d+v\d+(\.[a-z]+\d+)?$/);
});

async function scoreOf(name: string, lab: string, tests: readonly string[]) {
  const gated = await buildProgram(allMutants.find((each) => each.name === name) as Changed, "raft");
  const scenarios = tests.map((test) => ({ ...findScenario(lab, test)!, points: 100 / tests.length }));
  const seeds = { kind: "tier", tier: "grade" } as const;
  const suite = await runSuite({ impl: "", gated, scenarios, seeds, base: 1, jobs: 1, keepGoing: false }, {});
  return {
    ...scorePart(suite.scenarios, true),
    tests: suite.scenarios.map(({ verdict, earned }) => [verdict, earned]),
  };
}

const LATE_SAVE = ["own-entry-saved-after-it-is-applied", "2c", ["servers-restart", "everyone-crashes"]] as const;

test("a late save that only audits find costs the deductions, but each test keeps its points", async () => {
  const { earned, deductions, tests } = await scoreOf(...LATE_SAVE);
  expect([earned, deductions.map(({ name }) => name)]).toEqual([88, ["safety", "crashes"]]);
  expect(tests).toEqual(Array(2).fill(["fail", 50]));
});

test("a program that takes a vote for S0 for no vote fails the duel with nearly every seed", async () => {
  const changes = [{ file: "raft.ts", find: "this.votedFor === null ||", replace: "!this.votedFor ||" }] as const;
  const gated = await buildProgram({ name: "forgets-s0", changes }, "raft");
  const plan = {
    scenarios: [findScenario("2a", "duelling-candidates")!],
    seeds: { kind: "count", count: 20 },
  } as const;
  const { scenarios } = await runSuite({ ...plan, impl: "", gated, edits: "", base: 1, jobs: 1, keepGoing: true }, {});
  expect(scenarios[0].runs.filter(({ breaksSafety }) => breaksSafety).length).toBeGreaterThanOrEqual(17);
});
