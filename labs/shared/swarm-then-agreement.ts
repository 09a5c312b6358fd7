import { swarm, type ScenarioContext } from "raftlab/kit";
import { anotherGoesOn } from "./change-of-leader";

/** Faults of a schedule that ends with a majority healed. */
const STEPS = 30;

/** A random schedule with commands all the while; then a majority is healed and must agree, then everybody, and another leader goes on. */
export async function swarmThenAgreement(stage: ScenarioContext, faults: { crashes: boolean }): Promise<void> {
  const { cluster, demands } = stage;
  await swarm(cluster, { steps: STEPS, commands: true, ...faults });
  await demands.agree("by a majority");
  cluster.heal();
  await demands.agree("by all");
  await anotherGoesOn(stage);
}
