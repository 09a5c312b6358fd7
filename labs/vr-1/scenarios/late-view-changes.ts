import { ARRIVAL_MS, committed, goal, scenario, SETTLE_MS, type ScenarioContext } from "raftlab/kit";
import {
  agreeOnNew,
  anotherLeaderCommits,
  disconnectLeader,
  healAndAgree,
  releaseShuffled,
} from "../../shared/cluster-steps";
import { appliedAt, releasedMessages } from "../../shared/goals/history";

/** Time for a backup to start a view change on its own. */
const ASKED_WITHIN_MS = 5_000;

const oldViewChange = goal("a view change message reaches a replica in a later view", (run) =>
  releasedMessages(run).some(({ sender, before }) => !sender.isLeader && sender.term < before.term),
);

const repeatedStart = goal("a view's first message reaches a backup again, after an operation is committed", (run) =>
  run.deliveries.some(
    ({ from, to, n, arrived, sender, before }) =>
      arrived.kind === "deliver" &&
      arrived.copy > 0 &&
      sender.isLeader &&
      sender.term === before.term &&
      appliedAt(run, to, n) < appliedAt(run, from, n),
  ),
);

/**
 * Holds the view change messages of two backups, while the cluster continues in the old view and in later ones. Then
 * delivers them all, including one with an outdated log. They must not count toward a current view change (VR §4.2,
 * §8.1).
 */
export default scenario(
  "messages from an old view change",
  {
    plan: "deliver the messages of a view change after the cluster has moved on.",
    points: 5,
    goals: ["succession", oldViewChange, repeatedStart],
    servers: 5,
    faults: ["disconnect", "hold", "cut", "echo", "duplicate", "lose"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (const changes of cluster.rng.shuffle([0, 2])) {
      await demands.agree("set a");
      const primary = await demands.leader();
      const some = cluster.rng.sample(cluster.except(primary), 2);
      cluster.cut(primary, some[0]);
      cluster.cut(primary, some[1]);
      const said = cluster.hold({ from: some, part: "request" });
      await cluster.reach(
        "two backups' view change messages are held",
        () => new Set(said.caught.map(({ from }) => from)).size === some.length,
        ASKED_WITHIN_MS,
      );
      said.close();
      cluster.heal();
      const { index, command } = await agreeOnNew(context, "set b");
      for (let i = 0; i < changes; i++) await anotherLeaderCommits(context);
      releaseShuffled(cluster, said);
      await demands.agree("set c");
      demands.holds(index, command);
    }
    await repeatViewChange(context);
  },
);

/**
 * The messages of a view change arrive again, when only the new primary knows that its first operation is committed.
 */
async function repeatViewChange(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const former = await disconnectLeader(context);
  const change = cluster.capture({ from: cluster.except(former), to: cluster.except(former), part: "request" });
  const primary = await demands.leader();
  await cluster.sleep(ARRIVAL_MS);
  change.close();

  const command = cluster.command("set d");
  const agreed = await committed(cluster, primary, await demands.tryAt(primary, command), SETTLE_MS);
  const news = cluster.hold({ from: primary, where: ({ copy }) => copy === 0 });
  await cluster.deliverAgain(change.seen, { thenWaitMs: ARRIVAL_MS });
  cluster.disconnect(primary);
  news.drop();
  cluster.reconnect(former);
  await demands.agree("set e");
  await healAndAgree(context, "set f");
  if (agreed !== undefined) demands.holds(agreed.index, command);
}
