import { reliable, scenario, type ScenarioContext } from "raftlab/kit";
import { resumesReplaced, twoLeadersHeard } from "../../shared/goals/former-leaders";

/** Time for a leader to send its new entries: a slow heartbeat, with some slack. */
const SENT_WITHIN_MS = 300;

/** A leader is paused with entries in flight. It resumes after the others have elected a new leader. */
export default scenario(
  "a paused leader comes back with entries",
  {
    summary:
      "The test set out to pause a leader with commands in flight, and later another server, and resume each under a new leader.",
    points: 4,
    goals: ["succession", resumesReplaced, twoLeadersHeard],
    servers: 5,
    network: reliable,
    faults: ["pause", "partition", "cut"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    await demands.agree("set a");
    for (let round = 0; round < 2; round++) {
      const leader = await demands.leader();
      for (let i = 0; i < 3; i++) await demands.tryAt(leader, cluster.command("set b"));
      await cluster.sleep(cluster.dice.int(0, 3));
      cluster.pause(leader);
      await demands.agree("set c");
      cluster.resume(leader);
      await cluster.sleep(cluster.dice.int(0, 30));
      await demands.tryAt(leader, cluster.command("set d"));
      await demands.agree("set e");
    }
    await twoLeadersAtOnce(stage);
  },
);

/**
 * A paused follower resumes, and gets messages from two leaders at once. The second leader's entry reaches only two of
 * five servers. The follower holds an entry from the first leader, and must not be counted as a third replica (Raft
 * §5.3).
 */
async function twoLeadersAtOnce({ cluster, demands }: ScenarioContext): Promise<void> {
  const old = await demands.leader();
  const follower = cluster.dice.pick(cluster.except(old));
  cluster.pause(follower);
  cluster.partition([old, follower], cluster.except(old, follower));
  for (let i = 0; i < 2; i++) await demands.tryAt(old, cluster.command("set f"));
  await cluster.sleep(SENT_WITHIN_MS);
  cluster.partition([old], cluster.except(old));
  const leader = await demands.leader();
  await cluster.sleep(SENT_WITHIN_MS);
  for (const id of [follower, cluster.dice.pick(cluster.except(old, follower, leader))]) cluster.cut(leader, id);
  await demands.tryAt(leader, cluster.command("set g"));
  cluster.resume(follower);
  await cluster.sleep(SENT_WITHIN_MS);
  cluster.heal();
  await demands.agree("set h");
}
