import { percent, scenario, type RunView } from "raftlab/kit";
import { anotherServes, skipTime, sleepBetween } from "../../shared/cluster-steps";
import { nextElection } from "../../shared/goals/history";
import { repeatsAnAppend, requestGoal, type ClientRequest } from "../../shared/goals/requests";
import { readUntil } from "../../shared/reads";

/** How long replies are dropped: long enough for several retries, each of which is committed. */
const SILENT_MS = 400;

/**
 * How long a client is disconnected. It is over a minute, to catch servers that forget a request after that time and no
 * longer recognize its retry as a duplicate.
 */
const AWAY_MS = 65_000;

const isUnderNewLeader = ({ operation, n }: ClientRequest, run: RunView): boolean =>
  (nextElection(run, operation.n)?.n ?? n) < n;

const RETRIES = [
  requestGoal(
    "a client retries a committed append under the same leader",
    repeatsAnAppend,
    (request, run) => !isUnderNewLeader(request, run),
  ),
  requestGoal("a client retries a committed append under a new leader", isUnderNewLeader, repeatsAnAppend),
  requestGoal(
    "a client retries a committed append a minute later",
    ({ operation, arrived }) => arrived.atUs - operation.atUs > 1_000 * AWAY_MS,
    repeatsAnAppend,
  ),
];

/**
 * All replies to two clients are lost for a while, so they don't learn that their operations succeeded. They retry,
 * possibly at a new leader, while a third client keeps working. Each append must happen exactly once.
 */
export default scenario(
  "lost replies",
  {
    plan: "lose all replies to two appending clients for a while, as a third client keeps working.",
    points: 3,
    goals: ["failover", ...RETRIES],
    servers: 3,
    faults: ["disconnect", "cut", "pause"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const [first, second, other] = await clients.several(3);
    for (const clerk of [first, second, other]) await clients.append(clerk, "k1", `(${clerk.id})`);
    for (const [round, retry] of (["at once", "at a new leader", "much later"] as const).entries()) {
      for (const id of cluster.servers) for (const clerk of [first, second]) cluster.cut(id, clerk.id);
      void first.append("k1", `(a${round})`);
      // A minute of retries is costly to simulate, so only one client goes through it.
      if (retry !== "much later") void second.append(cluster.rng.pick(["k1", "k2"]), `(b${round})`);
      await sleepBetween(cluster, 5, 50);
      await clients.append(other, "k1", `(c${round})`);
      await readUntil(context, other, "k1", `(a${round})`);
      await sleepBetween(cluster, 0, SILENT_MS);
      if (retry === "much later") {
        cluster.disconnect(first.id);
        await skipTime(cluster, AWAY_MS);
      }
      const leader = await demands.leader();
      if (retry === "at a new leader" || (retry === "much later" && cluster.rng.chance(percent(50)))) {
        cluster.disconnect(leader);
        await demands.leader();
        await clients.append(other, "k1", `(d${round})`);
      }
      cluster.heal();
      await clients.answered(first, second);
      await clients.get(first, "k1");
    }
    await anotherServes(context, second);
    await clients.get(second, "k2");
  },
);
