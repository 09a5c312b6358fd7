import { LEADER_WITHIN_MS, scenario, SETTLE_MS, type ScenarioContext } from "raftlab/kit";
import { drawRoles, restartAll, splitOff } from "../../shared/cluster-steps";
import { allServersCount, increment, submitAt } from "../../shared/counter/steps";
import { nonLeaderIsAsked } from "../../shared/goals/service-leaders";

/** The submit usually arrives before the votes. It needs to do so only once, so a few elections are enough. */
const ELECTIONS = 4;

/** Sends submits to a follower, and to a partitioned server that has become a candidate. */
async function askNonLeaders(context: ScenarioContext): Promise<void> {
  const { cluster, clients } = context;
  const [clerk, other] = await clients.several(2);
  await increment(context, clerk);
  const [, follower, candidate] = await drawRoles(context);
  splitOff(cluster, candidate);
  await cluster.sleep(SETTLE_MS);
  submitAt(context, clerk, follower, 2);
  submitAt(context, other, candidate, 2);
  await clients.answered();
  cluster.heal();
  await allServersCount(context, clerk);
}

/** A candidate that wins keeps its term, so a layer that only watches the term would never answer. */
async function askWinningCandidates(context: ScenarioContext): Promise<void> {
  const { cluster, clients } = context;
  const clerk = await clients.clerk();
  for (let round = 0; round < ELECTIONS; round++) {
    const term = Math.max(...cluster.servers.map((id) => cluster.server(id).term));
    const candidate = (): number | undefined => cluster.servers.find((id) => cluster.server(id).term > term);
    await restartAll(cluster);
    if (await cluster.reach("a server starts an election", () => candidate() !== undefined, LEADER_WITHIN_MS))
      submitAt(context, clerk, candidate()!, 1);
    await clients.answered(clerk);
    await increment(context, clerk);
  }
}

export default scenario(
  "followers and candidates reject submits",
  {
    plan: "send submits to a follower, to a partitioned server, and to candidates that are about to win.",
    points: 6,
    goals: ["service", nonLeaderIsAsked],
    servers: 3,
    faults: ["partition", "crash", "restart"],
  },
  async (context) => {
    await askNonLeaders(context);
    await askWinningCandidates(context);
  },
);
