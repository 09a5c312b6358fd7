import { committed, SAVED_MS, scenario, SETTLE_MS, type ScenarioContext, type Started } from "raftlab/kit";
import { anotherLeaderCommits, anotherLeads, pickFollower, submit } from "../../shared/cluster-steps";
import { lastEntryLost, lastRepliesLost } from "../../shared/goals/replication";
import { ANNOUNCED_WITHIN_MS, carriesOneOf } from "../../shared/messages";

/** How long the news of a commit is dropped. This is shorter than most election timeouts. */
const DEAF_MS = 150;

/** How many consecutive commands are lost. This is more than a program is likely to keep in flight at once. */
const MANY = 20;

/** Every seventh command is large, so a program that limits its message size has to split the batch. */
const LARGE = { every: 7, bytes: 5_000 };

/**
 * How long one follower's replies are dropped. A retry delay that grows without limit would be very long by the end.
 */
const LONG_SILENCE_MS = 45_000;

/** The gap between two commands, so that no two share a message. */
const APART_MS = 3;

/** One round of the test: which messages are lost, and how many commands are submitted in the meantime. */
interface Round {
  loses: "answers" | "commands";
  commands: number;
  /** Set if the leader has just been elected, and hasn't exchanged any messages with its followers yet. */
  isNewLeader?: true;
}

/** Every run includes all of these rounds. */
const ROUNDS: readonly Round[] = [
  { loses: "answers", commands: 1 },
  { loses: "commands", commands: MANY },
  { loses: "commands", commands: 1, isNewLeader: true },
];

/**
 * Either the followers' replies or the commands themselves are lost. Then the network recovers, but no further command
 * is submitted. The leader's later messages must still bring the followers up to date, however long the outage lasted
 * (Raft §5.3, §5.5).
 */
export default scenario(
  "the last replies are lost",
  {
    plan: "lose the latest entries or their replies, and then heal the network without submitting another command.",
    points: 2,
    goals: ["succession", lastRepliesLost, lastEntryLost],
    servers: 3,
    faults: ["cut", "disconnect"],
  },
  async (context) => {
    await loseForLong(context);
    for (const round of context.cluster.rng.shuffle(ROUNDS)) await loseTheLast(context, round);
    await loseTheCommit(context);
    await anotherLeaderCommits(context);
  },
);

async function loseTheLast(context: ScenarioContext, { loses, commands, isNewLeader }: Round): Promise<void> {
  const { cluster, demands } = context;
  await demands.agree("set a");
  const leader = isNewLeader ? await anotherLeads(context) : await demands.leader();
  const followers = cluster.except(leader);
  // Either drop all replies, so that nothing is committed, or drop the commands to one follower, so that it has to
  // catch up.
  const links =
    loses === "answers"
      ? followers.map((id) => [id, leader] as const)
      : [[leader, cluster.rng.pick(followers)] as const];
  for (const [from, to] of links) cluster.cut(from, to);
  const sent = cluster.capture({ from: leader, to: links.flat(), where: carriesOneOf(["set b"]) });
  let taken: Started | undefined;
  for (let i = 0; i < commands; i++) {
    taken = await demands.tryAt(leader, cluster.command("set b", i % LARGE.every === 1 ? LARGE.bytes : 0));
    await cluster.sleep(APART_MS);
  }
  // End the loss soon after the entries are sent, before anyone has a reason to give up on the leader.
  await cluster.waitUpTo(ANNOUNCED_WITHIN_MS, () => sent.seen.length >= links.length);
  sent.close();
  await cluster.sleep(SAVED_MS);
  for (const [from, to] of links) cluster.mend(from, to);
  await cluster.waitUpTo(SETTLE_MS, () => followers.every((id) => cluster.server(id).applied >= (taken?.index ?? 0)));
  await demands.appliedWhileLeading(leader, taken);
  // Let the retries end, so that none of them carries the next command.
  await cluster.sleep(SETTLE_MS);
}

/** The followers have the last entry, but miss the first message that says it is committed. */
async function loseTheCommit(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  await demands.agree("set a");
  const leader = await demands.leader();
  const taken = await submit(context, leader, "set c");
  await committed(cluster, leader, taken, SETTLE_MS);
  for (const id of cluster.except(leader)) cluster.cut(leader, id);
  await cluster.sleep(DEAF_MS);
  cluster.heal();
  await demands.appliedWhileLeading(leader, taken);
}

/**
 * Drops one follower's replies for a long time. The follower still gets heartbeats, so no election resets the leader's
 * state.
 */
async function loseForLong(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  await demands.agree("set a");
  const [leader, silent] = await pickFollower(context);
  cluster.cut(silent, leader);
  const command = cluster.command("set d");
  const tries = cluster.capture({ from: leader, to: silent, where: carriesOneOf([command]) });
  await demands.tryAt(leader, command);
  await cluster.sleep(LONG_SILENCE_MS);
  // Lose one more retry, so that the leader's longest delay has just begun.
  const { length } = tries.seen;
  if (length > 1) await cluster.waitUpTo(LONG_SILENCE_MS, () => tries.seen.length > length);
  tries.close();
  await cluster.sleep(SAVED_MS);
  cluster.mend(silent, leader);
  await demands.agree("set e");
}
