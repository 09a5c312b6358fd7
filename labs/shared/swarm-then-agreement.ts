import { swarm, type ScenarioContext } from "raftlab/kit";
import { anotherLeaderCommits, healAndAgree } from "./cluster-steps";

/** The number of random faults before a majority is healed. */
const STEPS = 30;

/**
 * Injects random faults while commands are submitted. Then a majority is healed and must reach agreement, and after
 * that the whole cluster must agree. Finally, a new leader must take over.
 */
export async function swarmThenAgreement(context: ScenarioContext, faults: { crashes: boolean }): Promise<void> {
  const { cluster, demands } = context;
  await swarm(cluster, { steps: STEPS, commands: true, ...faults });
  await demands.agree("set x");
  await healAndAgree(context, "set p");
  await anotherLeaderCommits(context);
}
