/** Tests both sides of a single partition. */
import { ELECTION_GRACE_MS, scenario } from "raftlab/kit";
import { anotherServes } from "../../shared/cluster-steps";
import { atDeposedLeader, requestGoal } from "../../shared/goals/requests";

const askedInMinority = requestGoal("a client reaches the old leader in the minority", atDeposedLeader);

/**
 * The majority makes progress although the old leader is in the minority. The minority must not answer a write or a
 * read. Both operations must complete after the partition heals.
 */
export default scenario(
  "progress in the majority, none in the minority",
  {
    plan: "partition the leader into a minority, send requests to both sides, and then heal the network.",
    points: 4,
    goals: ["failover", askedInMinority],
    servers: 5,
    classic: true,
    faults: ["disconnect", "partition"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const [writer, reader, free] = await clients.several(3);
    for (const clerk of [writer, reader, free]) await clients.put(clerk, "k1", `a${clerk.id}`);

    const leader = await demands.leader();
    const minority = [leader, cluster.rng.pick(cluster.except(leader))];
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
    await anotherServes(context, free);
    demands.noSnapshot();
  },
);
