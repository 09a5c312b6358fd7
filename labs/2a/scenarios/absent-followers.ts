import { ELECTION_GRACE_MS, scenario } from "raftlab/kit";

/** Longer than an RPC may take, so that the leader sees its calls both hang and fail. */
const AWAY_MS = 7_500;

/**
 * One follower is paused, and then another is disconnected. The leader still reaches a majority, so it must stay leader
 * (Raft §5.2). So must a leader that is elected while servers are away. A server that returns may start an election, so
 * none returns while the test watches.
 */
export default scenario(
  "a healthy majority keeps its leader",
  {
    plan: "take a minority of the servers away, and check that the rest keep their leader.",
    points: 3,
    goals: ["re-election"],
    servers: 5,
    faults: ["disconnect", "pause"],
  },
  async ({ cluster, demands }) => {
    const leader = await demands.calm(0);
    const [paused, ...others] = cluster.rng.sample(cluster.except(leader), cluster.size - cluster.majority);
    cluster.pause(paused);
    await demands.keeps(leader, ELECTION_GRACE_MS);
    for (const id of others) cluster.disconnect(id);
    await demands.keeps(leader, AWAY_MS - ELECTION_GRACE_MS);

    cluster.heal();
    cluster.disconnect(leader);
    if (others.length === 0) cluster.resume(paused);
    await demands.calm(ELECTION_GRACE_MS);

    // A follower that has come back must count for the majority again, without an election in between.
    cluster.heal();
    if (others.length > 0) cluster.resume(paused);
    await cluster.sleep(AWAY_MS);
    const [returning, ...staying] = cluster.rng.shuffle(cluster.except(await demands.leader()));
    cluster.disconnect(returning);
    await cluster.sleep(ELECTION_GRACE_MS);
    cluster.reconnect(returning);
    await cluster.sleep(AWAY_MS);
    const last = await demands.calm(0);
    const leaving = staying.filter((id) => id !== last).slice(0, cluster.size - cluster.majority);
    cluster.disconnect(...leaving);
    await demands.keeps(last, ELECTION_GRACE_MS);
  },
);
