import { reliable, scenario } from "raftlab/kit";

/**
 * A leader must repair followers that hold 50 conflicting entries from another term. This happens twice (Raft §5.3,
 * last paragraphs).
 */
export default scenario(
  "leader backs up over incorrect follower logs",
  {
    summary:
      "The test set out to give 50 commands each to leaders with and without a majority, and then bring all servers together.",
    points: 4,
    goals: ["succession"],
    servers: 5,
    network: reliable,
    classic: true,
    faults: ["disconnect", "partition"],
  },
  async ({ cluster, demands }) => {
    await demands.agree("set a");
    const many = async (leader: number, label: string): Promise<void> => {
      for (let i = 0; i < 50; i++) await demands.tryAt(leader, cluster.command(label));
    };
    const first = await demands.leader();
    const [mate, ...others] = cluster.dice.shuffle(cluster.except(first));
    cluster.partition([first, mate], others);
    await many(first, "set b");
    await cluster.sleep(500);

    cluster.disconnect(first, mate);
    const second = await demands.leader();
    await many(second, "set c");
    await demands.agree("set c");

    const other = others.find((server) => server !== second)!;
    const third = others.find((server) => server !== second && server !== other)!;
    const lead = await demands.leader();
    const left = lead === third ? other : third;
    cluster.disconnect(left);
    await many(lead, "set d");
    await cluster.sleep(500);

    cluster.heal();
    cluster.disconnect(...cluster.servers);
    cluster.reconnect(first, mate, left);
    const fourth = await demands.leader();
    await many(fourth, "set e");
    await demands.agree("set e");

    cluster.heal();
    await demands.agree("set f");
  },
);
