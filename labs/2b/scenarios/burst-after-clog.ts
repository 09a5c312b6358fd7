import { scenario } from "raftlab/kit";
import { anotherLeaderCommits, pickFollower, sleepBetween, submit } from "../../shared/cluster-steps";
import { reversedBurst } from "../../shared/goals/replication";

/** All messages between two servers pile up for a while, and then arrive at once, oldest first or newest first. */
export default scenario(
  "delayed messages arrive in a burst",
  {
    plan: "hold the messages between the leader and one server, and deliver them at once, in order or reversed.",
    points: 3,
    goals: ["succession", reversedBurst],
    servers: 3,
    faults: ["disconnect", "hold"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (let round = 0; round < 3; round++) {
      const [leader, slow] = await pickFollower(context);
      const hold = cluster.hold({ from: [leader, slow], to: [leader, slow] });
      for (let i = 0; i < 4; i++) {
        await submit(context, leader, "set b");
        await sleepBetween(cluster, 1, 250);
      }
      cluster.release(hold, (caught) => (round === 1 ? caught : caught.reverse()));
      await demands.agree("set c");
    }
    await anotherLeaderCommits(context);
  },
);
