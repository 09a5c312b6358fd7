/** Checks the latency of a client's sequential operations. */
import type { ScenarioContext } from "raftlab/kit";
import { anotherServes } from "./change-of-leader";

/**
 * The limit on the average latency. An operation should wait for a round trip to a majority, not for a heartbeat. The
 * limit is a third of the shortest heartbeat interval that MIT's tests allow.
 */
const EACH_MS = 33.3;

/** One client sends each append as soon as the previous one returns. */
export async function sequentialAppends(stage: ScenarioContext, operations: number): Promise<void> {
  const { cluster, demands, clients } = stage;
  const clerk = await clients.clerk();
  await clients.append(clerk, "x", "v0");
  await demands.leader();
  const beganAtMs = cluster.nowMs;
  for (let i = 0; i < operations; i++) await clients.append(clerk, "x", ` ${i}`);
  const why = "that is a third of a 100 ms heartbeat interval, and long enough for several round trips";
  clients.inSpeed(operations, cluster.nowMs - beganAtMs, EACH_MS, why);
  await anotherServes(stage, clerk);
  await clients.get(clerk, "x");
}
