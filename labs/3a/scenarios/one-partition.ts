import { ELECTION_GRACE_MS, reliable, scenario } from "raftlab/kit";
import { anotherServes } from "../../shared/change-of-leader";

/**
 * The majority makes progress whether or not it contains the old leader. The minority must not answer a write or a read. Both
 * operations must complete after the partition heals.
 */
export default scenario(
  "progress in the majority, none in the minority",
  {
    points: 4,
    goals: ["failover"],
    servers: 5,
    network: reliable,
    classic: true,
    promises: ["disconnect", "partition"],
  },
  async (stage) => {
    const { cluster, demands, clients } = stage;
    const [writer, reader, free] = await clients.several(3);
    for (const clerk of [writer, reader, free]) await clients.put(clerk, "k1", `a${clerk.id}`);

    const leader = await demands.leader();
    const others = cluster.dice.shuffle(cluster.except(leader));
    const hasLeader = cluster.dice.chance(650_000);
    const minority = hasLeader ? [leader, others[0]] : others.slice(0, 2);
    cluster.partition([...minority, writer.id, reader.id], [...cluster.except(...minority), free.id]);
    // Wait until any read lease of the old leader has expired.
    await cluster.sleep(ELECTION_GRACE_MS);

    void writer.put("k1", "b0");
    void reader.get("k1");
    const silence = clients.unanswered([writer, reader], 1_500);
    for (let i = 0; i < 5; i++) await clients.append(free, "k1", `(c${i})`);
    await clients.get(free, "k1");
    await silence;

    cluster.heal();
    await clients.answered(writer, reader);
    for (const clerk of [reader, writer, free]) await clients.get(clerk, "k1");
    await anotherServes(stage, free);
    demands.noSnapshot();
  },
);
