/**
 * Turns a model schedule into a scenario. Between actions, all servers are isolated and only leaders are up, so timers
 * can't cause anything that isn't in the schedule.
 */
import { LEADER_WITHIN_MS, SETTLE_MS } from "../../../tester/engine/cluster/bounds";
import { engineOf, type ClusterEngine } from "../../../tester/engine/cluster/cluster";
import { reliable } from "../../../tester/engine/net/profile";
import { scenario, type Scenario } from "../../../tester/course/scenario";
import { SERVERS, type Action, type Schedule, type State } from "./model";

/** Enough time for a few round trips, in ms. */
const EXCHANGE_MS = 40;

/**
 * Two elections may be needed: in the first, the candidate learns the voter's term, and in the second, it uses a higher
 * one.
 */
const TRIES = 2;

/**
 * @param departs called if the cluster doesn't reach the model's state, as can happen to a correct Raft with pre-votes
 */
export function staged(schedule: Schedule, departs: () => void): Scenario {
  const data = { points: 0, shows: [], servers: SERVERS.length, network: reliable };
  const story = scenario("a schedule of the model", data, async (context) => {
    const cluster = engineOf(context.cluster);
    for (const { action, state } of schedule) {
      cluster.partition(...SERVERS.map((id) => [id]));
      for (const id of SERVERS) if (!cluster.server(id).isLeader) cluster.crash(id);
      await cluster.sleep(EXCHANGE_MS);
      await act(cluster, action);
      if (!isIn(cluster, state)) departs();
    }
    cluster.heal();
    await cluster.restart(...SERVERS);
    await context.demands.agree("in the end");
  });
  const name = schedule.map(({ action: { kind, by, peer } }) => `${kind}${by}${peer}`).join("-");
  return { ...story, lab: "2c", name };
}

async function act(cluster: ClusterEngine, { kind, by, peer }: Action): Promise<void> {
  if (kind === "start") {
    await cluster.start(by, cluster.command("model"));
    return;
  }
  if (kind === "crash") return cluster.crash(by);
  if (kind === "replicate") {
    // Hold the peer's requests: they belong to another action. If the peer leads a later term, its reply still deposes
    // `by`.
    const own = cluster.hold({ from: peer, part: "request", where: ({ isAnswer }) => !isAnswer });
    await meet(cluster, by, peer, SETTLE_MS);
    await cluster.sleep(EXCHANGE_MS);
    return cluster.release(own);
  }
  await cluster.restart(by);
  for (let i = 0; i < TRIES && !cluster.server(by).isLeader; i++) {
    cluster.crash(peer);
    await meet(cluster, by, peer, LEADER_WITHIN_MS);
    await cluster.reach("the model's candidate wins", () => cluster.server(by).isLeader, EXCHANGE_MS);
  }
}

/** Restarts the peer and opens its link just in time for the next request. */
async function meet(cluster: ClusterEngine, by: number, peer: number, withinMs: number): Promise<void> {
  const sent = cluster.capture({ from: by, to: peer, part: "request" });
  await cluster.reach("the next request is sent", () => sent.seen.length > 0, withinMs);
  cluster.partition([by, peer], cluster.except(by, peer));
  await cluster.restart(peer);
}

function isIn(cluster: ClusterEngine, { servers, committed }: State): boolean {
  const real = SERVERS.map((id) => cluster.server(id));
  const applied = Math.max(...real.flatMap((each) => [each.applied, each.appliedBefore]));
  return applied === committed.length && real.every(({ id, isLeader }) => isLeader === servers[id].isLeader);
}
