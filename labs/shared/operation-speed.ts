/** Demands that a client's operations come back quickly, one after another. */
import type { ScenarioContext } from "raftlab/kit";
import { anotherServes } from "./change-of-leader";

/**
 * An operation needs a round trip to a majority, not a heartbeat: the bound is a third of the least time between two
 * heartbeats that the classic suite allows.
 */
const EACH_MS = 33.3;

/** One client appends as fast as it is answered. */
export async function oneAfterTheOther(stage: ScenarioContext, operations: number): Promise<void> {
  const { cluster, demands, clients } = stage;
  const clerk = await clients.clerk();
  await clients.append(clerk, "x", "first");
  await demands.leader();
  const beganAtMs = cluster.nowMs;
  for (let i = 0; i < operations; i++) await clients.append(clerk, "x", ` ${i}`);
  const why = "that is a third of a 100 ms heartbeat interval, and long enough for several round trips";
  clients.inSpeed(operations, cluster.nowMs - beganAtMs, EACH_MS, why);
  await anotherServes(stage, clerk);
  await clients.get(clerk, "x");
}
