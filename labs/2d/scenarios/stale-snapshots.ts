import { elect, scenario } from "raftlab/kit";
import { disconnectLeader, drawRoles, healAndAgree } from "../../shared/cluster-steps";
import { burst, fallsBehind, pieces, smallAtRest, SNAPSHOT_EVERY, upToASnapshot } from "../../shared/compaction";
import {
  answerAfterNextSnapshot,
  outdatedSnapshot,
  snapshotOfFormerLeader,
} from "../../shared/goals/snapshots-in-flight";
import { lateAnswer } from "../../shared/late-snapshot";
import { ANNOUNCED_WITHIN_MS } from "../../shared/messages";

/** How often old snapshots are redelivered, and for how long. */
const EVERY_MS = 30;
const FOR_MS = 1_500;

/**
 * A snapshot is redelivered many times: immediately, after newer snapshots exist, and after its sender has been
 * deposed. The service must not roll back, and servers must ignore a leader from an older term (Raft §5.1, §7).
 */
export default scenario(
  "a stale snapshot arrives late, several times",
  {
    plan: "deliver one snapshot again and again: at once, after newer ones, and after a change of leader.",
    points: 5,
    goals: ["compaction", answerAfterNextSnapshot, outdatedSnapshot, snapshotOfFormerLeader],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "cut", "hold", "echo", "duplicate", "pause", "snapshot", "lose"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const [leader, absent] = await drawRoles(context);
    const sent = cluster.capture(pieces(context, leader, absent));
    await fallsBehind(context, absent);
    await lateAnswer(context, leader, absent, ANNOUNCED_WITHIN_MS);
    await demands.agree("set b");

    const again = (forMs = FOR_MS): Promise<void> => cluster.deliverAgain(sent.seen, { everyMs: EVERY_MS, forMs });
    await Promise.all([again(ANNOUNCED_WITHIN_MS), burst(context, SNAPSHOT_EVERY)]);
    await again(ANNOUNCED_WITHIN_MS);
    cluster.disconnect(leader);
    await elect(cluster, absent);
    await demands.leader();
    cluster.reconnect(leader);
    await demands.agree("set c");
    // Look up the leader again, because the deposed one may have started an election as soon as it returned.
    const now = await demands.leader();
    await Promise.all([again(), now === absent ? demands.keeps(absent, FOR_MS) : demands.agree("set d")]);
    // The old snapshot must not keep the followers from starting an election.
    await disconnectLeader(context);
    cluster.reconnect(absent);
    await Promise.all([again(), demands.agree("set e")]);
    await healAndAgree(context, "set f");
    await upToASnapshot(context);
    await smallAtRest(context);
  },
);
