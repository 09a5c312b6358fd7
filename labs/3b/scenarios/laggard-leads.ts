import { elect, percent, SAVED_MS, scenario, type Clerk, type ScenarioContext } from "raftlab/kit";
import { pickFollower, reboot, sleepBetween } from "../../shared/cluster-steps";
import { untilInstalled } from "../../shared/compaction";
import { afterInstall, atLeader, isRead, readAfterRestart, requestGoal } from "../../shared/goals/requests";
import { getAt, readAt } from "../../shared/reads";
import { appendUntilSnapshot, MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";

/** Time for a client to try each of five servers. */
const ASKED_WITHIN_MS = 600;

/**
 * The gap between two writes. It gives a leader that waits for replies enough time to resend each entry before
 * compacting it.
 */
const APART_MS = 40;

const readAfterInstall = requestGoal(
  "a read reaches a leader that has installed a snapshot",
  isRead,
  atLeader,
  afterInstall,
);

/**
 * A server is disconnected while the others handle puts and appends and take snapshots. It installs a snapshot in place
 * of its old state, and then becomes leader. Its state must match the others'.
 */
export default scenario(
  "a server that got a snapshot becomes leader",
  {
    plan: "let a lagging server catch up from a snapshot, make it leader, and read from it.",
    points: 5,
    goals: ["compaction", readAfterInstall, readAfterRestart],
    servers: 5,
    maxRaftState: MAX_RAFT_STATE,
    faults: ["disconnect", "cut", "pause", "crash", "restart", "snapshot"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const [reader, writer] = await clients.several(2);
    for (const key of ["x", "y", "z"]) await clients.put(writer, key, `(${key})`);
    const leader = await demands.leader();
    const laggard = cluster.rng.chance(percent(30)) ? leader : cluster.rng.pick(cluster.except(leader));
    cluster.disconnect(laggard);
    for (let i = 0; i < 20; i++) await clients.append(writer, i % 2 === 0 ? "x" : "y", `(${i})`);
    await sleepBetween(cluster, 0, 400);
    cluster.heal();

    // Append as soon as the snapshot is installed, so that an entry follows it even if the leader's log was empty.
    await untilInstalled(cluster, laggard);
    await clients.append(writer, "z", "(v1)");
    await cluster.sleep(600);
    await elect(cluster, laggard);
    await getAt(context, laggard, reader, ["x", "y", "z"]);
    for (let i = 0; i < 8; i++) await clients.append(writer, "z", `(w${i})`);
    for (const key of ["z", "x"]) await clients.get(reader, key);
    await readAtOnce(context, reader, writer);
    await twoSnapshotsAtOnce(context, writer);
    await smallStateAtRest(context);
  },
);

/**
 * If followers serve reads, sends a read to a follower just as it installs a snapshot that covers all committed
 * entries.
 */
async function readAtOnce(context: ScenarioContext, reader: Clerk, writer: Clerk): Promise<void> {
  const { cluster, clients } = context;
  const [leader, laggard] = await pickFollower(context);
  await readAt(cluster, laggard, reader, ASKED_WITHIN_MS);
  if (reader.open === undefined) {
    cluster.disconnect(laggard);
    await clients.append(writer, "x", "(v2)");
    await appendUntilSnapshot(context, writer, [leader]);
    cluster.reconnect(laggard);
    await untilInstalled(cluster, laggard);
    await readAt(cluster, laggard, reader, ASKED_WITHIN_MS);
  }
  cluster.heal();
  await clients.answered(reader);
}

/**
 * A paused server resumes, and gets two things at once: enough entries to take a snapshot itself, and a newer snapshot
 * from its leader. It restarts from the newer snapshot, and becomes leader.
 */
async function twoSnapshotsAtOnce(context: ScenarioContext, clerk: Clerk): Promise<void> {
  const { cluster } = context;
  const [leader, laggard] = await pickFollower(context);
  cluster.pause(laggard);
  for (let i = 0; i < 3; i++) await appendUntilSnapshot(context, clerk, [leader], APART_MS);
  cluster.resume(laggard);
  await cluster.sleep(SAVED_MS);
  await reboot(cluster, laggard);
  await cluster.sleep(ASKED_WITHIN_MS);
  await elect(cluster, laggard);
  await getAt(context, laggard, clerk, ["x", "y"]);
}
