/** A leader may have forgotten a server by the time that its acknowledgments or its rejections arrive. */
import { goal, scenario, SETTLE_MS } from "raftlab/kit";
import { reboot, untilHeld } from "../../shared/cluster-steps";
import { addServer, otherVoters, readyLeader, toggle } from "../../shared/members/changes";
import { twoVotersGoOn } from "../../shared/members/probes";

const repliesLate = goal("a leader gets replies from a server that it has removed");

export default scenario(
  "replies from a removed server",
  {
    plan: "delay a server's replies until it is removed, and then add it again.",
    points: 4,
    goals: ["agreement", repliesLate],
    servers: 5,
    faults: ["hold", "pause", "crash", "restart", "disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (const lags of [false, true]) {
      const [server] = otherVoters(cluster, await readyLeader(context));
      const replies = cluster.hold({ from: server, where: ({ isAnswer }) => isAnswer });
      if (lags) {
        // The next leader assumes that the server has the entry that it misses now.
        cluster.crash(server);
        await reboot(cluster, await readyLeader(context));
        await demands.leader();
        await cluster.restart(server);
      }
      const leader = cluster.claimant();
      await untilHeld(cluster, "a reply is held", replies, SETTLE_MS);
      cluster.pause(server);
      await toggle(context, server);
      cluster.mark(repliesLate.name, replies.caught.length > 0 && cluster.claimant() === leader);
      cluster.release(replies);
      cluster.resume(server);
      await addServer(context, server);
    }
    await twoVotersGoOn(context);
  },
);
