import { scenario } from "raftlab/kit";
import { anotherLeads } from "../../shared/cluster-steps";

/** Repeatedly disconnects three of seven servers. The other four must have a leader each time (Raft §5.2). */
export default scenario(
  "multiple elections",
  {
    plan: "cut off three random servers out of seven, nine times, and wait for a leader each time.",
    points: 3,
    goals: ["re-election"],
    servers: 7,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.leader();
    for (let round = 0; round < 9; round++) {
      const absent = cluster.rng.sample(cluster.servers, 3);
      cluster.disconnect(...absent);
      await demands.leader();
      cluster.reconnect(...absent);
      await demands.leader();
    }
    await anotherLeads(context);
  },
);
