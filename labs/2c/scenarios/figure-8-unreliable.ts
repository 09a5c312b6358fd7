import { percent, reliable, scenario, unreliable, type NetworkProfile } from "raftlab/kit";
import { anotherLeaderCommits, submit } from "../../shared/cluster-steps";

/** MIT's test does one run of 1,000 rounds. This test does fewer rounds per run, but runs with many seeds. */
const ROUNDS = 120;

/** A network on which a message can be delayed by seconds, so that later ones overtake it. */
const longReordering: NetworkProfile = {
  ...unreliable,
  name: "unreliable, with long reordering",
  longPpm: 400_000,
  longUs: 2_200_000,
};

/** Figure 8 without crashes: leaders are disconnected, and messages are lost or arrive seconds late (Raft §5.4.2). */
export default scenario(
  "figure 8, on an unreliable network",
  {
    plan: "keep cutting off leaders soon after they accept a command, while messages are lost or arrive seconds late.",
    points: 2,
    goals: ["succession"],
    servers: 5,
    network: unreliable,
    classic: true,
    faults: ["disconnect", "lose", "delay"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const { rng } = cluster;
    const away = new Set<number>();
    for (let round = 0; round < ROUNDS; round++) {
      if (round === ROUNDS / 4) cluster.become(longReordering);
      let leader: number | undefined;
      for (const id of cluster.servers) {
        const taken = await submit(context, id, "set a");
        if (taken !== undefined && !away.has(id)) leader = id;
      }
      await cluster.sleep(rng.chance(percent(10)) ? rng.int(0, 499) : rng.int(0, 12));
      if (leader !== undefined && rng.chance(percent(50))) {
        cluster.disconnect(leader);
        away.add(leader);
      }
      if (cluster.size - away.size < cluster.majority) {
        const back = rng.pick([...away]);
        cluster.reconnect(back);
        away.delete(back);
      }
    }
    cluster.heal();
    cluster.become(reliable);
    await demands.agree("set b");
    await anotherLeaderCommits(context);
  },
);
