import {
  AGREE_WITHIN_MS,
  ARRIVAL_MS,
  ELECTION_GRACE_MS,
  reliable,
  scenario,
  untilItAsks,
  type ScenarioContext,
} from "raftlab/kit";

/**
 * A server with an outdated log keeps asking for votes. It must not get any, and must not keep the others from electing a leader
 * (Raft §5.4.1).
 */
export default scenario(
  "a candidate with an older log",
  {
    points: 3,
    goals: ["succession"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "echo", "duplicate", "pause"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    await demands.agree("set a");
    const leader = await demands.leader();
    const [current, behind] = cluster.dice.shuffle(cluster.except(leader));
    cluster.disconnect(behind);
    await demands.agree("set b");
    await demands.agree("set b");
    await cluster.sleep(cluster.dice.int(0, 3_000));

    cluster.disconnect(leader);
    cluster.reconnect(behind);
    const capture = cluster.capture({ from: behind, to: current, part: "request" });
    const led = (): boolean => cluster.server(current).isLeader;
    // Let the server with the outdated log ask first.
    cluster.pause(current);
    await untilItAsks(cluster, behind);
    await cluster.sleep(ARRIVAL_MS);
    cluster.resume(current);
    const echoing = cluster.deliverAgain(capture.seen, { everyMs: 50, forMs: 2 * AGREE_WITHIN_MS, until: led });
    await demands.leader();
    await demands.agree("set c");
    cluster.heal();
    await demands.agree("set d");
    await echoing;
    await onlyTheFormerLeader(stage);
  },
);

/**
 * A disconnected leader accepts an entry, and is then reconnected to one follower. If they hold an election, only the former
 * leader can win it, because its log is longer.
 */
async function onlyTheFormerLeader({ cluster, demands }: ScenarioContext): Promise<void> {
  const leader = await demands.leader();
  cluster.disconnect(leader, cluster.dice.pick(cluster.except(leader)));
  await demands.tryAt(leader, cluster.command("set e"));
  await cluster.sleep(ELECTION_GRACE_MS);
  cluster.reconnect(leader);
  await demands.agree("set f");
}
