import { scenario } from "raftlab/kit";
import { anotherLeaderCommits, submit } from "../../shared/cluster-steps";

/** Each round disconnects three of seven servers, chosen at random, while an entry is in flight. */
export default scenario(
  "seven servers, three disconnected",
  {
    plan: "cut off three random servers out of seven with a command in flight, and commit with and without them.",
    points: 3,
    goals: ["succession"],
    servers: 7,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (let round = 0; round < 3; round++) {
      const leader = await demands.leader();
      await submit(context, leader, "set b");
      const absent = cluster.rng.sample(cluster.servers, 3);
      cluster.disconnect(...absent);
      await demands.agree("set c");
      cluster.reconnect(...absent);
      await demands.agree("set d");
    }
    await anotherLeaderCommits(context);
  },
);
