import { ARRIVAL_MS, elect, scenario } from "raftlab/kit";
import { disconnectLeader, drawRoles, healAndAgree, submit, untilApplied } from "../../shared/cluster-steps";
import { fill, SNAPSHOT_EVERY, SNAPSHOT_TAKEN_MS, twoSnapshots } from "../../shared/compaction";
import { snapshotEndsInOlderTerm } from "../../shared/goals/compacted-logs";

/** Time from `start` until the last server commits, on healthy links: a few slow heartbeats. */
const COMMIT_WITHIN_MS = 1_500;

/**
 * A snapshot's last entry is from an older term than the entries that follow it in the log. The snapshot must record
 * that older term (Raft §7, lastIncludedTerm). A server whose log ends with that entry must be able to continue from
 * it.
 */
export default scenario(
  "a snapshot that ends in an older term",
  {
    plan: "make a new leader take a snapshot that ends in an earlier term, and then bring back a lagging server.",
    points: 3,
    goals: ["compaction", snapshotEndsInOlderTerm],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await fill(context, SNAPSHOT_EVERY - 1);
    const [former, next, ending] = await drawRoles(context);

    // All servers get the entry that triggers a snapshot, but `next` doesn't learn that it is committed.
    cluster.pause(ending);
    const index = (await submit(context, former, "set a"))?.index ?? 0;
    await untilApplied(cluster, "the leader commits the entry", former, index, COMMIT_WITHIN_MS);
    cluster.disconnect(next);
    await cluster.sleep(ARRIVAL_MS);
    cluster.resume(ending);
    await untilApplied(cluster, "a follower applies the entry", ending, index, COMMIT_WITHIN_MS);
    await cluster.sleep(SNAPSHOT_TAKEN_MS);

    // `next` is elected, and commits the entry together with one from its own term. The server `ending` is
    // disconnected, so its log ends with the older entry.
    cluster.disconnect(ending);
    cluster.reconnect(next);
    await elect(cluster, next);
    await demands.agree("set b");
    await cluster.sleep(SNAPSHOT_TAKEN_MS);
    await healAndAgree(context, "set c");
    await disconnectLeader(context);
    await demands.agree("set d");
    await twoSnapshots(context);
  },
);
