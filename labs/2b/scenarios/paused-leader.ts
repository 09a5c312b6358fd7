import { scenario, type ScenarioContext } from "raftlab/kit";
import { healAndAgree, pickFollower, sleepBetween, splitOff, submit, submitMany } from "../../shared/cluster-steps";
import { resumesReplaced, twoLeadersHeard } from "../../shared/goals/former-leaders";

/** Time for a leader to send its new entries: a slow heartbeat, with some slack. */
const SENT_WITHIN_MS = 300;

/** A leader is paused with entries in flight. It resumes after the others have elected a new leader. */
export default scenario(
  "a paused leader comes back with entries",
  {
    plan: "pause a leader with commands in flight, and later another server, and resume each under a new leader.",
    points: 4,
    goals: ["succession", resumesReplaced, twoLeadersHeard],
    servers: 5,
    faults: ["pause", "partition", "cut"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (let round = 0; round < 2; round++) {
      const leader = await demands.leader();
      await submitMany(context, leader, "set b", 3);
      await sleepBetween(cluster, 0, 3);
      cluster.pause(leader);
      await demands.agree("set c");
      cluster.resume(leader);
      await sleepBetween(cluster, 0, 30);
      await submit(context, leader, "set d");
      await demands.agree("set e");
    }
    await twoLeadersAtOnce(context);
  },
);

/**
 * A paused follower resumes, and gets messages from two leaders at once. The second leader's entry reaches only two of
 * five servers. The follower holds an entry from the first leader, and must not be counted as a third replica (Raft
 * §5.3).
 */
async function twoLeadersAtOnce(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [old, follower] = await pickFollower(context);
  cluster.pause(follower);
  splitOff(cluster, old, follower);
  await submitMany(context, old, "set f", 2);
  await cluster.sleep(SENT_WITHIN_MS);
  splitOff(cluster, old);
  const leader = await demands.leader();
  await cluster.sleep(SENT_WITHIN_MS);
  for (const id of [follower, cluster.rng.pick(cluster.except(old, follower, leader))]) cluster.cut(leader, id);
  await submit(context, leader, "set g");
  cluster.resume(follower);
  await cluster.sleep(SENT_WITHIN_MS);
  await healAndAgree(context, "set h");
}
