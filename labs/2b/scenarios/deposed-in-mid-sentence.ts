import {
  ARRIVAL_MS,
  committed,
  ELECTION_GRACE_MS,
  isUnsolicited,
  scenario,
  SETTLE_MS,
  type Cluster,
  type Hold,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { holdVote } from "../../shared/candidates";
import { disconnectFollower, healAndAgree, sleepBetween, submit, untilHeld } from "../../shared/cluster-steps";
import { deposedWhileAccepting } from "../../shared/goals/former-leaders";

/** Time for the old leader to finish any work that it had already scheduled. */
const CORRECTED_MS = 20;

/** Time from `start` to commit on healthy links: two slow heartbeats, with some slack. */
const COMMIT_WITHIN_MS = 2_000;

/**
 * A deposed leader accepts a command at the instant it is reconnected, and learns of the new term right afterward. Work
 * that it scheduled in its old term must not happen in the new one (Raft §5.1, §5.3). The new leader must stay leader
 * unless it sees a higher term.
 */
export default scenario(
  "a leader steps down while it accepts commands",
  {
    plan: "give commands to a replaced leader just as it hears from the other servers again.",
    points: 4,
    goals: ["succession", deposedWhileAccepting],
    servers: 3,
    faults: ["disconnect", "cut", "hold", "echo", "duplicate", "lose", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (let round = 0; round < 3; round++) {
      const old = await demands.leader();
      const replies = round === 0 ? await pauseBeforeReplies(cluster, old) : undefined;
      cluster.disconnect(old);
      if (round === 1) await submit(context, old, "set b");
      await demands.agree("set c");
      await demands.agree("set c");
      const leader = await demands.leader();
      cluster.heal();
      await (replies ? takenAsItIsRefused(context, old, replies) : submit(context, old, "set d"));
      await sleepBetween(cluster, 0, 1);
      await submit(context, leader, "set e");
      await Promise.all([leadsOn(context, leader), demands.agree("set f")]);
    }
    await deposedAtOnce(context);
    await askedWhileStoring(context);
  },
);

/**
 * Pauses a leader, and holds its followers' last replies. If it gets them when it resumes, it believes that it has a
 * quorum.
 */
async function pauseBeforeReplies(cluster: Cluster, leader: NodeId): Promise<Hold> {
  const replies = cluster.hold({ to: leader });
  await untilHeld(cluster, "a reply to the leader is held", replies, SETTLE_MS);
  cluster.pause(leader);
  replies.close();
  return replies;
}

/** The old leader accepts a command. Half a millisecond later, it learns that its last heartbeat was rejected. */
async function takenAsItIsRefused(context: ScenarioContext, old: NodeId, replies: Hold): Promise<void> {
  const { cluster } = context;
  const early = [...replies.caught];
  const news = cluster.hold({ to: old, where: (message) => isUnsolicited(message) && !early.includes(message) });
  const refusals = cluster.hold({ to: old, where: (message) => !early.includes(message) });
  cluster.release(replies);
  await cluster.sleep(ARRIVAL_MS);
  cluster.resume(old);
  await cluster.reach(
    "the old leader's heartbeat is rejected, or it steps down",
    () => refusals.caught.length > 0 || !cluster.server(old).isLeader,
    SETTLE_MS,
  );
  await submit(context, old, "set d");
  cluster.release(refusals);
  news.drop();
}

/**
 * A new leader has a committed entry, but doesn't know yet that it is committed. Its messages are lost, so a server
 * that lacks the entry starts a new term and deposes it. The entry must survive this.
 */
async function deposedAtOnce(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [old, absent] = await disconnectFollower(context);
  const command = cluster.command("set g");
  const taken = await demands.tryAt(old, command);
  const agreed = await committed(cluster, old, taken, COMMIT_WITHIN_MS);
  cluster.disconnect(old);
  cluster.reconnect(absent);
  const heir = cluster.except(old, absent)[0]!;
  if (await cluster.reach("the successor becomes leader", () => cluster.server(heir).isLeader, ELECTION_GRACE_MS)) {
    const { term } = cluster.server(heir);
    cluster.cut(heir, absent);
    await cluster.reach(
      "the other server ends the successor's term",
      () => cluster.server(heir).term > term,
      ELECTION_GRACE_MS,
    );
    cluster.mend(heir, absent);
  }
  await demands.agree("set h");
  if (agreed !== undefined) demands.holds(agreed.index, command);
  await healAndAgree(context, "set i");
}

/**
 * A follower gets an entry, and then a vote request twice. It moves to a new term while it may still be saving the
 * entry.
 */
async function askedWhileStoring(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const leader = await demands.leader();
  const { voter, requests, release } = await holdVote(cluster, leader);
  const command = cluster.command("set j");
  const entry = cluster.hold({ from: leader, to: voter, where: ({ text }) => text.includes(command) });
  await demands.tryAt(leader, command);
  await untilHeld(cluster, "the entry for the voter is held", entry, SETTLE_MS);
  cluster.release(entry);
  const again = [...requests];
  release();
  await cluster.deliverAgain(again, { thenWaitMs: CORRECTED_MS });
  await healAndAgree(context, "set k");
}

/**
 * Checks that a healthy leader doesn't step down within its own term. It may step down for a higher term, because the
 * old leader may have started an election.
 */
async function leadsOn({ cluster, demands }: ScenarioContext, leader: NodeId): Promise<void> {
  const { isLeader, term } = cluster.server(leader);
  if (!isLeader) return;
  const gaveUp = (): boolean => !cluster.server(leader).isLeader;
  await cluster.waitUpTo(CORRECTED_MS, gaveUp);
  if (gaveUp() && cluster.server(leader).term === term) await demands.keeps(leader, CORRECTED_MS);
}
