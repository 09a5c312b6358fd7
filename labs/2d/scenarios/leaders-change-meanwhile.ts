import { LEADER_WITHIN_MS, scenario } from "raftlab/kit";
import { reboot, releaseShuffled, sleepBetween, untilHeld } from "../../shared/cluster-steps";
import { burst, smallAtRest, SNAPSHOT_EVERY, snapshotsTo, upToASnapshot } from "../../shared/compaction";
import { snapshotOfFormerLeader } from "../../shared/goals/snapshots-in-flight";

/** How the leader leaves, and what the receiver does before the snapshot arrives. */
const ROUNDS = [
  { leaves: "crash", receiver: "follows the next leader" },
  { leaves: "disconnect", receiver: "waits" },
  { leaves: "crash", receiver: "restarts" },
] as const;

/**
 * While a snapshot is in flight, the leader changes and the receiver may restart. Then the snapshot arrives, along with
 * the one from the new leader (Raft §5.1, §7).
 */
export default scenario(
  "the leader changes while a snapshot is in flight",
  {
    plan: "hold a snapshot on its way to a lagging server, take the leader away, and then deliver it.",
    points: 4,
    goals: ["compaction", snapshotOfFormerLeader],
    servers: 5,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "hold", "crash", "restart", "snapshot"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const { rng } = cluster;
    await demands.agree("set a");
    for (const { leaves, receiver } of ROUNDS) {
      const leader = await demands.leader();
      const absent = rng.pick(cluster.except(leader));
      cluster.disconnect(absent);
      await burst(context, rng.int(SNAPSHOT_EVERY, SNAPSHOT_EVERY + 5));
      const hold = cluster.hold(snapshotsTo(context, absent));
      cluster.reconnect(absent);
      await untilHeld(cluster, "a snapshot is held", hold, LEADER_WITHIN_MS);
      // The returning server may have caused an election.
      const sender = cluster.claimant(cluster.except(absent)) ?? leader;
      const { term } = cluster.server(sender);
      cluster[leaves](sender);
      if (receiver === "follows the next leader")
        await cluster.reach(
          "the receiver moves to a later term",
          () => cluster.server(absent).term > term,
          LEADER_WITHIN_MS,
        );
      await sleepBetween(cluster, 0, 700);
      if (receiver === "restarts") {
        await reboot(cluster, absent);
      }
      releaseShuffled(cluster, hold);
      await demands.agree("set b");
      cluster.heal();
      await cluster.restart(sender);
      await demands.agree("set c");
    }
    await upToASnapshot(context, SNAPSHOT_EVERY);
    await smallAtRest(context);
  },
);
