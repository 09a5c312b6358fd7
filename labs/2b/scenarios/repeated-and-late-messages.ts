import { duplicating, percent, reliable, scenario, type ScenarioContext } from "raftlab/kit";
import { anotherLeaderCommits, sleepBetween, submit } from "../../shared/cluster-steps";

/** Requests arrive twice and out of order while leaders change. */
export default scenario(
  "agreement with duplicated and reordered messages",
  {
    plan: "submit commands and change leaders while messages arrive twice and out of order.",
    points: 4,
    goals: ["succession"],
    servers: 5,
    network: { ...duplicating, longPpm: 300_000, longUs: 400_000 },
    faults: ["disconnect", "duplicate", "delay"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await storm(context, 6);
    cluster.become(reliable);
    await demands.agree("set a");
    await anotherLeaderCommits(context);
  },
);

/** Disconnects and reconnects leaders at random times, always with commands in flight. */
async function storm(context: ScenarioContext, rounds: number): Promise<void> {
  const { cluster, demands } = context;
  for (let round = 0; round < rounds; round++) {
    const leader = await demands.leader();
    for (let i = cluster.rng.int(1, 4); i > 0; i--) {
      await submit(context, leader, "set v");
      await sleepBetween(cluster, 0, 40);
    }
    cluster.disconnect(leader);
    await sleepBetween(cluster, 0, 900);
    if (cluster.rng.chance(percent(50))) await demands.agree("set w");
    cluster.reconnect(leader);
    await sleepBetween(cluster, 0, 200);
  }
}
