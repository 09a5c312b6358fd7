/**
 * Tests the random walks of `raftlab search`: correct programs pass them, and they find some bugs sooner than swarm
 * testing.
 */
import { Pool } from "../../../tester/run/child/pool";
import { labPart, findScenario } from "../../../tester/course/registry";
import { NEVER } from "../../../tester/run/branch-log";
import { SearchBudget } from "../../../tester/run/search/budget";
import { shrinkRun } from "../../../tester/search/shrink/shrinker";
import { allMutants, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { LoadedProgram } from "../../../tester/engine/realm/realm";
import { searchByWalks } from "../../../tester/run/search/walks";

async function firstLawBroken(changed: Changed, lab: string, seeds: number): Promise<string | undefined> {
  const pool = new Pool(await buildProgram(changed, labPart(lab).role), 1);
  try {
    for (let seed = 1; seed <= seeds; seed++) {
      const { outcome } = await pool.run({ lab, scenario: "walk-3", seed, edits: "", trace: "never" });
      if (outcome.verdict !== "pass") return outcome.violation?.law ?? outcome.verdict;
    }
    return undefined;
  } finally {
    pool.close();
  }
}

test.each(["2d", "3b"])("the reference passes the walks of %s", async (lab) => {
  expect(await firstLawBroken(REFERENCE, lab, 2)).toBeUndefined();
});

test("a walk finds the bug of Figure 8", async () => {
  const mutant = allMutants.find(({ name }) => name === "older-term-committed-by-counting")!;
  expect(await firstLawBroken(mutant, "2b", 100)).toBe("same-command-same-index");
});

/**
 * A server that replies "ok" no matter which command is applied at the request's index, as long as it is the leader at
 * that time.
 */
const TRUSTS_ITS_LEAD: Changed = {
  name: "waiter-trusts-the-lead",
  changes: [
    {
      file: "server.ts",
      find: "waiter.clerk === clerk && waiter.request === request",
      replace: "this.raft.getState().isLeader",
    },
    {
      file: "server.ts",
      find: "if (this.waiters.size === 1) void this.watchLeadership();",
      replace: `setTimeout(() => answer({ status: "not leader" }), 1_000);`,
    },
  ],
};

test("a search catches a service that trusts regained leadership, and the token replays and shrinks", async () => {
  const pool = new Pool(await buildProgram(TRUSTS_ITS_LEAD, "kv"), 1);
  try {
    const name = { lab: "3a", scenario: "random-faults", seed: 1, edits: "" };
    const plain = await pool.run({ ...name, trace: "never", branches: true });
    expect(plain.outcome.verdict).toBe("pass");
    expect(plain.branches).toEqual(expect.arrayContaining([NEVER, expect.any(Number)]));
    const { outcome } = await pool.run({ ...name, trace: "never", followsUp: true });
    expect(outcome).toMatchObject({ edits: expect.stringMatching(/^g/), violation: { law: "linearizable" } });
    const found = { ...name, edits: outcome.edits };
    expect((await pool.run({ ...found, trace: "never" })).outcome.traceHash).toBe(outcome.traceHash);
    const plan = { run: pool.run.bind(pool), budgets: [new SearchBudget(40, { costOf: () => 1 })] };
    const { first, best } = (await shrinkRun(found, plan, () => true))!;
    expect(best!.runSize.delivered).toBeLessThan(first!.runSize.delivered);
  } finally {
    pool.close();
  }
});

test.each([1, 2, 7])(
  "the walks catch a clerk that fails only with %i servers, unless the defaults are older",
  async (size) => {
    const change = {
      find: "tries = 1; ; tries++",
      replace: `tries = 1; this.servers.length !== ${size} || (await new Promise(() => 0)); tries++`,
    };
    const source: Changed = { name: "one-size", changes: [{ file: "client.ts", ...change }] };
    const program = new LoadedProgram(await buildProgram(source, "kv"));
    const test = findScenario("3a", "random-faults")!;
    const { failed } = await searchByWalks(program, test, 1, {});
    expect(failed?.outcome).toMatchObject({
      edits: expect.stringMatching(`^g${size}`),
      violation: { law: "operation" },
    });
    const older = { ...test, abilities: { ...test.abilities!, hasRanges: false, walkEvents: 1 } };
    expect((await searchByWalks(program, older, 1, {})).failed).toBeUndefined();
  },
);
