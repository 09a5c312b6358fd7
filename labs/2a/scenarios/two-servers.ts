import {
  ELECTION_GRACE_MS,
  LEADER_WITHIN_MS,
  SAVED_MS,
  scenario,
  SETTLE_MS,
  type Capture,
  type Cluster,
  type ScenarioContext,
} from "raftlab/kit";
import { skipTime } from "../../shared/cluster-steps";

/** How long the servers are apart at the start. */
const APART_MS = 60_000;

/** A cluster of two needs both servers. Neither may become leader alone, and together they must elect a leader. */
export default scenario(
  "a cluster of two",
  {
    plan: "keep two servers apart and then connect them, twice.",
    points: 2,
    goals: ["election"],
    servers: 2,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    cluster.disconnect(0);
    await loseElections(context);
    cluster.reconnect(0);
    const leader = await demands.calm(SETTLE_MS);
    const [follower] = cluster.except(leader);
    cluster.disconnect(leader);
    await demands.noLeader([follower], ELECTION_GRACE_MS);
    cluster.reconnect(leader);
    await demands.calm(SETTLE_MS);
  },
);

/** Many lost elections must not slow a candidate down, or make it give up. */
async function loseElections({ cluster, demands }: ScenarioContext): Promise<void> {
  const sent = cluster.servers.map((from) => cluster.capture({ from, part: "request" }));
  await demands.noLeader(cluster.servers, APART_MS);
  for (const each of sent) each.close();
  if (sent.every((each) => longestWaitMs(each, cluster.nowUs) > LEADER_WITHIN_MS)) await expireTimers(cluster);
}

function longestWaitMs({ seen }: Capture, nowUs: number): number {
  const times = [...seen.map(({ sentAtUs }) => sentAtUs), nowUs];
  return times.reduce((longest, atUs, i) => Math.max(longest, atUs - (times[i - 1] ?? 0)), 0) / 1_000;
}

/** Makes every server begin a new wait now, so that none of them ends its wait in time by luck. */
async function expireTimers(cluster: Cluster): Promise<void> {
  await skipTime(cluster, APART_MS);
  await cluster.sleep(SAVED_MS);
}
