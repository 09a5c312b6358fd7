import { scenario } from "raftlab/kit";
import { restartAll } from "../../shared/cluster-steps";
import { anotherServes, beginPut, clerksPause, clerksWait, put } from "../../shared/replicated/index";

/**
 * The maximum request rate. A clerk that sleeps 10 ms after trying all three servers stays below it. One that never
 * sleeps sends about twice as many requests.
 */
const REQUESTS_A_SECOND = 200;

/** As long as the outage in Lab 1A. */
const DOWN_MS = 30_000;

/**
 * No leader can be elected, and every server rejects requests immediately. The clerk must neither give up nor flood
 * them. Then all servers are down for a long time, and the first one stays down.
 */
export default scenario(
  "a clerk waits for an election",
  {
    plan: "count a clerk's requests while no leader can be elected, and then keep all servers down for 30 s.",
    points: 4,
    goals: ["failover", clerksWait(DOWN_MS / 2)],
    servers: 3,
    faults: ["partition", "disconnect", "crash", "restart"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const clerk = await clients.clerk();
    await put(context, clerk, "k", 0);
    cluster.partition(...cluster.servers.map((id) => [id]));
    await restartAll(cluster);
    const requests = cluster.capture({ from: clerk.id });
    void clerk.ask("get", "k");
    await clients.unanswered([clerk], 2_000);
    demands.atMost(
      2 * REQUESTS_A_SECOND,
      requests.seen.length,
      "requests from one clerk in 2 s",
      "the clerk must sleep between retries while there is no leader",
      clerksPause,
    );
    cluster.heal();
    await clients.answered(clerk);

    const writer = await clients.clerk();
    for (const id of cluster.servers) cluster.crash(id);
    void clerk.ask("get", "k");
    void beginPut(context, writer, "k", 1);
    await cluster.sleep(DOWN_MS);
    await cluster.restart(...cluster.except(0));
    await clients.answered(clerk, writer);
    await cluster.restart(0);
    await anotherServes(context, clerk, ["k"]);
  },
);
