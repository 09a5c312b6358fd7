import { committed, scenario, type Cluster, type Hold, type NodeId, type ScenarioContext } from "raftlab/kit";
import { disconnectFollower, drawRoles, healAndAgree, submit, untilHeld } from "../../shared/cluster-steps";
import { overtakenByCommit, overtakenBySuccessor } from "../../shared/goals/replication";

/** Time for a command to be committed: two slow heartbeats, with some slack. */
const COMMIT_WITHIN_MS = 2_000;

/** Time for the leader to learn which entries its followers have: one heartbeat. */
const QUIET_MS = 250;

/** Time to send a batch of commands and deliver it over a healthy link. */
const ARRIVAL_MS = 5;

/**
 * An AppendEntries request arrives long after later ones. Entries that don't conflict with it must stay in the log
 * (Raft §5.3; Figure 2 deletes only conflicting entries).
 */
export default scenario(
  "a late AppendEntries",
  {
    plan: "hold a leader's requests or their replies, and deliver them after later ones.",
    points: 3,
    goals: ["succession", overtakenByCommit, overtakenBySuccessor],
    servers: 3,
    faults: ["disconnect", "hold", "pause", "lose"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await toAnEmptyLog(context);
    await demands.agree("set a");
    await cluster.sleep(QUIET_MS);
    const leader = await demands.leader();
    const followers = cluster.except(leader);
    // Hold the first message that carries the entry to each follower, so that all later messages overtake it.
    const command = cluster.command("set b");
    const isFirst = (caught: readonly { to: number }[], to: number): boolean =>
      caught.every((other) => other.to !== to);
    const hold = cluster.hold({
      from: leader,
      part: "request",
      where: (message) => message.text.includes(command) && isFirst(hold.caught, message.to),
    });
    await demands.tryAt(leader, command);
    await cluster.reach(
      "an entry is held for each follower",
      () => hold.caught.length === followers.length,
      COMMIT_WITHIN_MS,
    );
    const unheard = await commitUnheard(context, leader);
    // Deliver the held messages now, before the leader's next heartbeat tells the followers about the commit.
    await arriveLast(cluster, hold, leader);
    await demands.agree("set c");
    if (unheard !== undefined) demands.holds(unheard.index, unheard.command);
    await healAndAgree(context, "set d");
    await ofTheTermBefore(context);
    await afterAGap(context);
  },
);

/**
 * A server with an empty log rejects two requests from a new leader. Both rejections report the same mismatch, and
 * arrive together.
 */
async function toAnEmptyLog(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [old, empty] = await disconnectFollower(context);
  await demands.agree("set e");
  cluster.disconnect(old);
  cluster.reconnect(empty);
  const leader = await demands.leader();
  cluster.reconnect(old);
  const refusals = cluster.hold({ from: empty, to: leader });
  await cluster.reach(
    "two rejections from the server with the empty log are held",
    () => refusals.caught.length > 1,
    COMMIT_WITHIN_MS,
  );
  cluster.release(refusals);
  await cluster.sleep(ARRIVAL_MS);
}

/** Delivers the leader's in-flight messages, followed by the late message, and then disconnects the leader. */
async function arriveLast(cluster: Cluster, late: Hold, leader: NodeId): Promise<void> {
  cluster.pause(leader);
  await cluster.sleep(ARRIVAL_MS);
  cluster.release(late);
  await cluster.sleep(ARRIVAL_MS);
  cluster.disconnect(leader);
  cluster.resume(leader);
}

/**
 * A new leader sends another server an entry from the previous term. That message is delayed until a new entry has been
 * committed. Then it arrives, and the leader is disconnected.
 */
async function ofTheTermBefore(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [old, absent] = await disconnectFollower(context);
  const command = cluster.command("set f");
  await demands.agree("set f", { command });
  const hold = cluster.hold({
    from: cluster.except(old, absent),
    to: absent,
    part: "request",
    where: ({ text }) => hold.caught.length === 0 && text.includes(command),
  });
  cluster.disconnect(old);
  cluster.reconnect(absent);
  const leader = await demands.leader();
  await untilHeld(cluster, "an entry from the previous term is held", hold, COMMIT_WITHIN_MS);
  const next = cluster.command("set g");
  const taken = await demands.tryAt(leader, next);
  const agreed = await committed(cluster, leader, taken, COMMIT_WITHIN_MS, "an entry from the new term is committed");
  await arriveLast(cluster, hold, leader);
  cluster.reconnect(old);
  await demands.agree("set h");
  if (agreed !== undefined) demands.holds(agreed.index, next);
  await healAndAgree(context, "set i");
}

/**
 * Commits more entries, which the followers store without learning that they are committed. The leader sends them all
 * before any is acknowledged, so none of its messages can announce a commit.
 */
async function commitUnheard(
  { cluster, demands }: ScenarioContext,
  leader: NodeId,
): Promise<{ index: number; command: string } | undefined> {
  let last: { index: number; command: string } | undefined;
  const hold = cluster.hold({ from: leader, part: "request" });
  for (let i = 0; i < 3; i++) {
    const command = cluster.command("set j");
    const taken = await demands.tryAt(leader, command);
    if (taken !== undefined) last = { index: taken.index, command };
  }
  await cluster.sleep(ARRIVAL_MS);
  cluster.release(hold);
  return committed(cluster, leader, last, COMMIT_WITHIN_MS, "the later entries are committed");
}

/**
 * A follower has just helped to commit an entry. It misses the leader's next message, and so rejects the one after
 * that. The leader's retry is delayed until the other two servers have elected a new leader and committed another
 * entry.
 */
async function afterAGap(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [leader, follower, absent] = await drawRoles(context);
  cluster.disconnect(absent);
  const taken = await submit(context, leader, "set k");
  await committed(cluster, leader, taken, COMMIT_WITHIN_MS, "the entry before the gap is committed");
  const gap = cluster.hold({ from: leader, to: follower });
  for (const label of ["set l", "set m"]) {
    await submit(context, leader, label);
    await cluster.sleep(ARRIVAL_MS);
  }
  cluster.release(gap, (caught) => caught.slice(-1));
  const { nowUs } = cluster;
  const retries = cluster.hold({ from: leader, to: follower, where: ({ sentAtUs }) => sentAtUs >= nowUs });
  await untilHeld(cluster, "the retry after the gap is held", retries, QUIET_MS);
  cluster.disconnect(leader);
  cluster.reconnect(absent);
  await demands.agree("set n");
  cluster.reconnect(leader);
  cluster.release(retries);
  await demands.agree("set o");
}
