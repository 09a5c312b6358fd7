import { goal, scenario, SETTLE_MS, type Hold, type NodeId, type ScenarioContext } from "raftlab/kit";
import { anotherLeaderCommits, disconnectFollower, untilHeld } from "./cluster-steps";
import { burst, smallAtRest, SNAPSHOT_EVERY, snapshotsTo, twoSnapshots } from "./compaction";
import { releasedMessages } from "./goals/history";

/** Time for a server to handle a late snapshot. */
const HANDLED_MS = 50;

const overtaken = goal("a held snapshot reaches a server that has installed another one", (run) =>
  releasedMessages(run).some(({ to, sent, n }) => run.between("applySnapshot", to, sent.n, n).length > 0),
);

/**
 * The stale snapshot test for protocols in which a lagging server may fetch its snapshot, which then arrives in a
 * reply. The first snapshot is held, and the server gets another one. The first arrives after the server has applied a
 * few more entries, taken more snapshots, or switched to another leader. The service must not roll back, and no entry
 * may be lost.
 */
export default scenario(
  "a stale snapshot arrives late, several times",
  {
    plan: "hold a snapshot on its way to a lagging server, and deliver it after that server has moved on.",
    points: 5,
    goals: ["compaction", overtaken],
    servers: 3,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: ["disconnect", "hold", "snapshot"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const aFewEntries = (): Promise<unknown> => burst(context, 2);
    for (const goOn of [aFewEntries, twoSnapshots, anotherLeaderCommits]) {
      await demands.agree("set u");
      const [, absent] = await disconnectFollower(context);
      await twoSnapshots(context);
      const stale = await holdFirstSnapshot(context, absent);
      // The server may never catch up here, because some programs wait for the held reply instead of asking for a
      // second snapshot.
      const { applied } = cluster.server(await demands.leader());
      const hasCaughtUp = (): boolean => cluster.server(absent).applied >= applied;
      if (await cluster.reach("another snapshot overtakes the held one", hasCaughtUp, SETTLE_MS)) await goOn(context);
      cluster.release(stale);
      await cluster.sleep(HANDLED_MS);
      await demands.agree("set v");
    }
    await anotherLeaderCommits(context);
    await demands.agree("set w");
    await smallAtRest(context);
  },
);

async function holdFirstSnapshot(context: ScenarioContext, absent: NodeId): Promise<Hold> {
  const { cluster } = context;
  const hold = cluster.hold(snapshotsTo(context, absent));
  cluster.reconnect(absent);
  await untilHeld(cluster, "a snapshot is held", hold, SETTLE_MS);
  hold.close();
  return hold;
}
