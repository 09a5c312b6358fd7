import { scenario } from "raftlab/kit";
import { restartAll } from "../../shared/cluster-steps";
import { allServersCount, increment, strand } from "../../shared/counter/steps";
import { leaderIsDeposed } from "../../shared/goals/service-leaders";

/**
 * Every submit counts, even if its request is identical to another. All of MIT's increments are identical. At the end,
 * a new leader commits the same request at the index for which a deposed leader's submit waits.
 */
export default scenario(
  "identical requests",
  {
    plan: "submit the same request many times: in a row, at once, after a restart, and at two leaders.",
    points: 6,
    goals: ["failover", leaderIsDeposed],
    servers: 3,
    faults: ["crash", "restart", "partition", "hold"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const [stranded, free] = await clients.several(2);
    const id = cluster.command("add");
    const submitSame = async (times: number): Promise<void> => {
      await clients.ask(free, "submitAt", await demands.leader(), Array<string>(times).fill(id));
    };
    await increment(context, free);
    for (const times of [1, 1, 1, 100]) await submitSame(times);
    await allServersCount(context, free);
    await restartAll(cluster);
    await submitSame(1);
    await allServersCount(context, free);

    const leader = await strand(context, stranded, free);
    void stranded.ask("submitAt", leader, [id, id]);
    await submitSame(2);
    // The old leader learns of the new term and of the new entries at the same instant.
    const news = cluster.hold({ from: cluster.except(leader), to: leader });
    cluster.heal();
    await cluster.sleep(300);
    cluster.release(news);
    await clients.answered(stranded);
    await allServersCount(context, free);
  },
);
