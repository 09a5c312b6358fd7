/** Tests the goals and the steering that Labs 2A and 2B use. */
import * as elections from "../../../../labs/shared/goals/elections";
import * as formerLeaders from "../../../../labs/shared/goals/former-leaders";
import * as replication from "../../../../labs/shared/goals/replication";
import { findScenario } from "../../../../tester/course/registry";
import type { Scenario } from "../../../../tester/course/scenario";
import { elect } from "../../../../tester/engine/faults/steering";
import { LoadedProgram } from "../../../../tester/engine/runtime/realm";
import { runOnce } from "../../../../tester/run/run-once";
import { bankOf } from "../../../programs/bank";
import { buildProgram } from "../../../programs/build";

async function play(design: string, changes: Partial<Scenario>) {
  const program = await buildProgram(
    bankOf("raft").variants.find(({ name }) => name === design)!,
    "raft",
  );
  const scenario = { ...findScenario("2b", "basic-agreement")!, shows: [], ...changes };
  const { outcome } = await runOnce(new LoadedProgram(program), scenario, 1, "");
  expect(outcome.verdict).toBe("pass");
  return outcome;
}

test.each(["reference", "prevote", "one-way-messages"])(
  "an ordinary change of leader reaches no goal with %s",
  async (design) => {
    const all = Object.values({ ...elections, ...formerLeaders, ...replication });
    const { goals = [] } = await play(design, { goals: all });
    expect(goals.length).toBe(design === "prevote" ? all.length - 1 : all.length);
    expect(goals.filter(({ isReached }) => isReached)).toEqual([]);
  },
);

test.each(["disconnect", "crash"] as const)(
  "elect replaces a leader with PreVote after the third server's %s",
  async (verb) => {
    let seen: object | undefined;
    await play("prevote", {
      body: async ({ cluster, demands }) => {
        const [wanted, absent] = cluster.except(await demands.leader());
        cluster[verb](absent);
        await demands.agree("set a");
        const isElected = await elect(cluster, wanted);
        await demands.agree("set b");
        seen = {
          isElected,
          healthy: demands.owing().length,
          hasEntries: /set [ab]/.test(cluster.server(absent).disk.state ?? ""),
        };
      },
    });
    expect(seen).toEqual({ isElected: true, healthy: 2, hasEntries: false });
  },
);
