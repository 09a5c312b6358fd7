import {
  ELECTION_GRACE_MS,
  LEADER_WITHIN_MS,
  reliable,
  SAVED_MS,
  scenario,
  SETTLE_MS,
  type Capture,
  type Cluster,
  type ScenarioContext,
} from "raftlab/kit";

/** The longest time for which the servers are apart at the start, in seconds. */
const APART_SECONDS = 60;

/** A candidate isn't slowing down if it has been alone for this many times its longest wait between two requests. */
const STEADY = 20;

/** A cluster of two needs both servers. Neither may become leader alone, and together they must elect a leader. */
export default scenario(
  "a cluster of two",
  { points: 3, goals: ["election"], servers: 2, network: reliable, promises: ["disconnect"] },
  async (stage) => {
    const { cluster, demands } = stage;
    cluster.disconnect(0);
    await loseElections(stage);
    cluster.reconnect(0);
    const leader = await demands.calm(SETTLE_MS);
    const [follower] = cluster.except(leader);
    cluster.disconnect(leader);
    await demands.noLeader([follower], ELECTION_GRACE_MS);
    cluster.reconnect(leader);
    await demands.calm(SETTLE_MS);
  },
);

/** Many lost elections must not slow a candidate down. Waits until it is clear whether they do. */
async function loseElections({ cluster, demands }: ScenarioContext): Promise<void> {
  const sent = cluster.servers.map((from) => cluster.capture({ from, part: "request" }));
  for (let seconds = 1; seconds <= APART_SECONDS; seconds++) {
    await demands.noLeader(cluster.servers, 1_000);
    const waitMs = Math.min(...sent.map((each) => longestWaitMs(each, cluster.nowUs)));
    if (waitMs > 2 * LEADER_WITHIN_MS) return expireTimers(cluster);
    if (seconds * 1_000 >= Math.max(STEADY * waitMs, 2 * LEADER_WITHIN_MS)) return;
  }
}

function longestWaitMs({ seen }: Capture, nowUs: number): number {
  const times = [...seen.map(({ sentAtUs }) => sentAtUs), nowUs];
  return times.reduce((longest, atUs, i) => Math.max(longest, atUs - (times[i - 1] ?? 0)), 0) / 1_000;
}

/** Makes every server begin a new wait now, so that none of them ends its wait in time by luck. */
async function expireTimers(cluster: Cluster): Promise<void> {
  for (const id of cluster.servers) cluster.pause(id);
  await cluster.sleep(APART_SECONDS * 1_000);
  for (const id of cluster.servers) cluster.resume(id);
  await cluster.sleep(SAVED_MS);
}
