import { drawCrash, everyoneRestarts, reliable, scenario } from "raftlab/kit";

/**
 * The leader crashes. During the election that follows, voters and candidates crash in the middle of handling an event (Raft
 * §5.2).
 */
export default scenario(
  "crashes in the middle of elections",
  {
    points: 3,
    goals: ["recovery"],
    servers: 5,
    network: reliable,
    promises: ["crash", "crash within", "restart"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    const { dice } = cluster;
    for (let round = 0; round < 5; round++) {
      const leader = await demands.leader();
      await demands.tryAt(leader, cluster.command("set a"));
      cluster.crash(leader);
      for (const id of dice.sample(cluster.except(leader), dice.int(1, 4))) cluster.crashWithin(id, drawCrash(dice));
      for (let i = 0; i < 3; i++) {
        await cluster.sleep(dice.int(0, 300));
        const down = cluster.servers.filter((id) => !cluster.server(id).isUp);
        await cluster.restart(...down.filter(() => dice.chance(600_000)));
      }
      cluster.callOffCrashes();
      await cluster.restart(...cluster.servers);
      await demands.agree("set b");
    }
    await everyoneRestarts(stage);
  },
);
