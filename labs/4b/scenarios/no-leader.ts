import { reliable, scenario } from "raftlab/kit";
import { clerksPause } from "../../shared/replicated/service";
import { anotherServes } from "../../shared/replicated/stories";
import { restartAll } from "../../shared/versioned/restart";
import { put } from "../../shared/versioned/traffic";

/**
 * The maximum request rate. A clerk that sleeps 10 ms after trying all three servers stays below it. One that never sleeps sends
 * about twice as many requests.
 */
const REQUESTS_A_SECOND = 200;

/** No leader can be elected, and every server rejects requests immediately. The clerk must neither give up nor flood them. */
export default scenario(
  "a clerk waits for an election",
  {
    points: 4,
    goals: ["failover"],
    servers: 3,
    network: reliable,
    promises: ["partition", "disconnect", "crash", "restart"],
  },
  async (stage) => {
    const { cluster, demands, clients } = stage;
    const clerk = await clients.clerk();
    await put(stage, clerk, "k", 0);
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
    await anotherServes(stage, clerk, ["k"]);
  },
);
