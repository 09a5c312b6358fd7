import { ELECTION_GRACE_MS, reliable, scenario } from "raftlab/kit";
import { anotherServes } from "../../shared/change-of-leader";

/**
 * A leader's links to its peers work in only one direction. It gets no acknowledgments from a majority, so it must not answer
 * reads or writes, whether or not the others elect a new leader. After the network heals, all operations must complete.
 */
export default scenario(
  "a leader that can only send, or only receive",
  {
    points: 4,
    goals: ["failover"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "cut"],
  },
  async (stage) => {
    const { cluster, demands, clients } = stage;
    const [reader, writer, before] = await clients.several(3);
    await clients.put(before, "x", "v1");
    for (const clerk of [reader, writer]) await clients.get(clerk, "x");
    const leader = await demands.leader();
    const others = cluster.except(leader);
    const isDeaf = cluster.dice.chance(500_000);
    for (const other of others) {
      if (isDeaf) cluster.cut(other, leader);
      else cluster.cut(leader, other);
      for (const clerk of [reader, writer]) cluster.cut(clerk.id, other);
    }
    await cluster.sleep(ELECTION_GRACE_MS);
    void reader.get("x");
    void writer.append("x", "(v2)");
    await clients.unanswered([reader, writer], 1_000);

    cluster.heal();
    await clients.answered(reader, writer);
    await clients.get(before, "x");
    await anotherServes(stage, before);
  },
);
