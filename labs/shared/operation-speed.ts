/** Checks the latency of a client's sequential operations. */
import { reliable, type ScenarioContext } from "raftlab/kit";
import { anotherServes } from "./cluster-steps";

/**
 * The limit on the average latency. An operation should wait for a round trip to a majority, not for a heartbeat. The
 * limit is a third of the shortest heartbeat interval that MIT's tests allow.
 */
const EACH_MS = 33.3;

/** The longest time that an operation's messages take: one round trip to the leader, and one to a majority. */
const NETWORK_MS = (4 * reliable.maxUs) / 1_000;

/** Checks the average latency of the operations that one client has sent in a row since `beganAtMs`. */
export function wereFast({ cluster, clients }: ScenarioContext, operations: number, beganAtMs: number): void {
  const [moreMs, why] = cluster.allows("instant-network")
    ? [NETWORK_MS, `plus ${NETWORK_MS} ms for this network's delays`]
    : [0, "and long enough for several round trips"];
  const reason = `that is a third of a 100 ms heartbeat interval, ${why}`;
  clients.inSpeed(operations, cluster.nowMs - beganAtMs, EACH_MS + moreMs, reason);
}

/** One client sends each append as soon as the previous one returns. */
export async function sequentialAppends(context: ScenarioContext, operations: number): Promise<void> {
  const { cluster, demands, clients } = context;
  const clerk = await clients.clerk();
  await clients.append(clerk, "x", "v0");
  await demands.leader();
  const beganAtMs = cluster.nowMs;
  for (let i = 0; i < operations; i++) await clients.append(clerk, "x", ` ${i}`);
  wereFast(context, operations, beganAtMs);
  await anotherServes(context, clerk);
  await clients.get(clerk, "x");
}
