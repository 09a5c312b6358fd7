import { ELECTION_GRACE_MS, reliable, scenario, SETTLE_MS } from "raftlab/kit";
import { anotherLeads } from "../../shared/change-of-leader";

/**
 * A server is disconnected for a long time, and returns with a much higher term. The others must adopt that term and elect a
 * leader again (Raft §5.1).
 */
export default scenario(
  "a server rejoins with a huge term",
  { points: 4, goals: ["re-election"], servers: 3, network: reliable, promises: ["disconnect"] },
  async (stage) => {
    const { cluster, demands } = stage;
    const leader = await demands.leader();
    const absent = cluster.dice.pick(cluster.except(leader));
    cluster.disconnect(absent);
    await cluster.sleep(cluster.dice.int(4_000, 12_000));
    cluster.reconnect(absent);
    await cluster.sleep(SETTLE_MS);
    await demands.calm(ELECTION_GRACE_MS);
    await anotherLeads(stage);
    await demands.calm(SETTLE_MS);
  },
);
