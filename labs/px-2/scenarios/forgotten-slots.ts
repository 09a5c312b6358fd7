/** Tests a candidate that is behind the other servers' snapshots. */
import { elect, goal, scenario, untilRequestFrom, type Goal } from "raftlab/kit";
import { disconnectFollower, healAndAgree } from "../../shared/cluster-steps";
import { burst, SNAPSHOT_TAKEN_MS } from "../../shared/compaction";
import { appliedAt, elections } from "../../shared/goals/history";

function asksForForgotten(role: "leader" | "follower"): Goal {
  return goal(`a ${role} promises a ballot to a candidate that lacks slots in its snapshot`, (run) =>
    run.deliveries.some(({ from, to, n, sender, before, after }) => {
      if (sender.isLeader || after.term === before.term) return false;
      const hasLed = elections(run).findLast((election) => election.n < n)?.server === to;
      return (
        hasLed === (role === "leader") &&
        run.between("snapshot", to, 0, n).some(({ index }) => index > appliedAt(run, from, n))
      );
    }),
  );
}

/**
 * A server is disconnected while the others decide many slots and compact them. When it returns, it runs for leader
 * before it has caught up. It must catch up first, and must not propose anything for slots that are already decided
 * (Paxos Made Moderately Complex §4.2).
 */
export default scenario(
  "a candidate lacks slots that others have discarded",
  {
    plan: "cut off a server while the others take snapshots, and let it run for leader on its return.",
    points: 6,
    goals: ["succession", asksForForgotten("leader"), asksForForgotten("follower")],
    servers: 3,
    snapshotEvery: 10,
    faults: ["disconnect", "pause", "snapshot"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (const asksLeader of cluster.rng.shuffle([true, false])) {
      const [, away] = await disconnectFollower(context);
      await burst(context, cluster.rng.int(11, 25));
      await cluster.sleep(SNAPSHOT_TAKEN_MS);
      await untilRequestFrom(cluster, away);

      const leader = await demands.leader();
      cluster.disconnect(asksLeader ? cluster.except(away, leader)[0] : leader);
      cluster.reconnect(away);
      await elect(cluster, away);
      await demands.agree("set c");
      await healAndAgree(context, "set d");
    }
  },
);
