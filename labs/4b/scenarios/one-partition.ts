import { ELECTION_GRACE_MS, scenario } from "raftlab/kit";
import { anotherServes, beginPut, oldLeaderIsAsked, put, read, write } from "../../shared/replicated/index";

/**
 * The leader is partitioned into the minority, and the majority continues. The minority must not answer a put or a get.
 * Both must complete after the partition heals. Corresponds to MIT's TestOnePartition4B.
 */
export default scenario(
  "progress in the majority, none in the minority",
  {
    plan: "partition the leader into a minority, send requests to both sides, and then heal the network.",
    points: 6,
    goals: ["failover", oldLeaderIsAsked],
    servers: 5,
    classic: true,
    faults: ["partition", "disconnect"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const [writer, reader, free] = await clients.several(3);
    await put(context, writer, "k", 0);
    await read(context, reader, "k");
    const leader = await demands.leader();
    const minority = [leader, cluster.rng.pick(cluster.except(leader))];
    cluster.partition([...minority, writer.id, reader.id], [...cluster.except(...minority), free.id]);
    // Wait until any read lease of the old leader has expired.
    await cluster.sleep(ELECTION_GRACE_MS);
    await write(context, free, "k");
    void beginPut(context, writer, "k", 1);
    void reader.ask("get", "k");
    await clients.unanswered([writer, reader], 1_500);
    cluster.heal();
    await clients.answered(writer, reader);
    await anotherServes(context, reader, ["k"]);
  },
);
