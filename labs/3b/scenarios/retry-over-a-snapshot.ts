import { elect, percent, scenario, SETTLE_MS, type Clerk } from "raftlab/kit";
import { disconnectFollower, reboot, sleepBetween } from "../../shared/cluster-steps";
import {
  afterBootFromSnapshot,
  afterInstall,
  atLeader,
  repeatsAnAppend,
  requestGoal,
} from "../../shared/goals/requests";
import { getAt, readUntil } from "../../shared/reads";
import { appendUntilSnapshot, MAX_RAFT_STATE } from "../../shared/small-state";

/** Time for a reconnected server to get its leader's snapshot: two slow heartbeats. */
const TOGETHER_MS = 400;

const retryAfterInstall = requestGoal(
  "a client retries a committed append at a leader that has installed a snapshot",
  atLeader,
  afterInstall,
  repeatsAnAppend,
);

const retryAfterRestart = requestGoal(
  "a client retries a committed append at a leader that has restarted from a snapshot",
  atLeader,
  afterBootFromSnapshot,
  repeatsAnAppend,
);

/**
 * Two appends and a read succeed, their replies are lost, and then a snapshot covers them. The clients retry at a
 * leader that got that snapshot from another server, and later at the same leader after it has restarted from disk. The
 * leader must still know that the appends are done, and must answer the read.
 */
export default scenario(
  "a retry after a snapshot",
  {
    plan: "lose the replies to two appends and a get, and let the clients retry after a snapshot covers them.",
    points: 18,
    goals: ["compaction", retryAfterInstall, retryAfterRestart],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    faults: ["disconnect", "cut", "pause", "crash", "restart", "snapshot"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [first, second, reader, other] = await clients.several(4);
    const asking = [first, second, reader];
    for (const each of [...asking, other]) await clients.append(each, "x", `(${each.id})`);
    const [, laggard] = await disconnectFollower(context);

    for (const { id } of asking) for (const server of cluster.servers) cluster.cut(server, id);
    void first.append("x", "(v1)");
    void second.append("x", "(v2)");
    void reader.get("x");
    await sleepBetween(cluster, 20, 60);
    for (const text of ["(v1)", "(v2)"]) await readUntil(context, other, "x", text);
    // Some clients keep retrying. Others are disconnected until everything is in a snapshot.
    for (const { id } of asking) if (cluster.rng.chance(percent(50))) cluster.disconnect(id);
    // After two snapshots, even a leader that keeps some old entries has to send one.
    for (let i = 0; i < 2; i++) await appendUntilSnapshot(context, other, cluster.except(laggard));

    cluster.reconnect(laggard);
    await clients.append(other, "y", "(v3)");
    await cluster.sleep(TOGETHER_MS);
    await elect(cluster, laggard);
    await answeredNow(first);
    await getAt(context, laggard, first, ["x"]);

    await reboot(cluster, laggard);
    await elect(cluster, laggard);
    for (const clerk of [second, reader]) await answeredNow(clerk);
    await getAt(context, laggard, second, ["x", "y"]);

    async function answeredNow(clerk: Clerk): Promise<void> {
      // Any server may answer a retry from its saved results. Only the lagging server's results are being tested, so at
      // first only its replies reach the client.
      cluster.mend(laggard, clerk.id);
      cluster.reconnect(clerk.id);
      await cluster.reach("the lagging server answers the retry", () => clerk.open === undefined, SETTLE_MS);
      for (const server of cluster.except(laggard)) cluster.mend(server, clerk.id);
      await clients.answered(clerk);
    }
  },
);
