import { everyoneRestarts, percent, scenario } from "raftlab/kit";
import { submit } from "../../shared/cluster-steps";

/** MIT's test does one run of 1,000 rounds. This test does fewer rounds per run, but runs with many seeds. */
const ROUNDS = 120;

/**
 * Leaders crash right after they accept a command, usually before it is widely replicated. Entries from older terms
 * remain on some servers, and later leaders replicate them. Replication alone must not commit them (Raft §5.4.2, Figure
 * 8).
 */
export default scenario(
  "figure 8, with crashes",
  {
    plan: "keep crashing leaders soon after they accept a command, and then commit on all servers.",
    points: 3,
    goals: ["recovery"],
    servers: 5,
    classic: true,
    faults: ["crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const { rng } = cluster;
    for (let round = 0; round < ROUNDS; round++) {
      let leader: number | undefined;
      for (const id of cluster.servers) {
        if ((await submit(context, id, "set a")) !== undefined) leader = id;
      }
      await cluster.sleep(rng.chance(percent(10)) ? rng.int(0, 499) : rng.int(0, 12));
      if (leader !== undefined) cluster.crash(leader);
      const down = cluster.servers.filter((id) => !cluster.server(id).isUp);
      if (cluster.size - down.length < cluster.majority) await cluster.restart(rng.pick(down));
    }
    await cluster.restart(...cluster.servers);
    await demands.agree("set b");
    await everyoneRestarts(context);
  },
);
