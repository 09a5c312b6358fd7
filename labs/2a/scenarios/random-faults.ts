import { scenario, SETTLE_MS, swarm, SWARM_FAULTS } from "raftlab/kit";
import { anotherLeads } from "../../shared/cluster-steps";

/**
 * Injects random faults. Each run picks the fault types and their rates. Then a majority is healed, and must elect a
 * leader.
 */
export default scenario(
  "random faults, then a leader",
  {
    plan: "inject random faults, and then heal the network and wait for a leader.",
    points: 5,
    goals: ["re-election"],
    servers: 5,
    faults: [...SWARM_FAULTS],
  },
  async (context) => {
    const { cluster, demands } = context;
    await swarm(cluster, { steps: 20, commands: false });
    await demands.leader();
    cluster.heal();
    await cluster.sleep(SETTLE_MS);
    await anotherLeads(context);
    await demands.calm(SETTLE_MS);
  },
);
