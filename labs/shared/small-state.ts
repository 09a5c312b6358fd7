/** Steps for the tests of a service that makes its own snapshots. */
import type { Clerk, NodeId, ScenarioContext } from "raftlab/kit";

/** The `maxRaftState` of lab 3b's scenarios, bytes. */
export const MAX_RAFT_STATE = 1_000;

/**
 * Raft's state may be so many times as large. The classic suite allows that for entries that arrive during a snapshot.
 */
const SLACK = 8;

/** After this long without an operation, every server has applied everything and has had time for a snapshot. */
const QUIET_MS = 2_500;

/** Lets a quiet while pass, and demands that every server's log is short. */
export async function smallStateAtRest({ cluster, demands }: ScenarioContext): Promise<void> {
  await cluster.sleep(QUIET_MS);
  const why = `${SLACK} times maxRaftState, after ${QUIET_MS} ms without requests`;
  demands.smallState(SLACK * MAX_RAFT_STATE, why);
}

/** So many appends make every service save a snapshot. */
export const APPENDS_AT_MOST = 24;

/** A client appends to `x` and `y` until each of these servers has saved a new snapshot. It waits `apartMs` after each. */
export async function appendUntilSnapshot(
  { cluster, clients }: ScenarioContext,
  clerk: Clerk,
  servers: readonly NodeId[],
  apartMs = 0,
): Promise<void> {
  const before = servers.map((id) => cluster.server(id).disk.snapshot);
  const isCovered = (): boolean => servers.every((id, i) => cluster.server(id).disk.snapshot !== before[i]);
  for (let i = 0; i < APPENDS_AT_MOST && !isCovered(); i++) {
    await clients.append(clerk, cluster.dice.pick(["x", "y"]), `(${cluster.command("more")})`);
    if (apartMs > 0) await cluster.sleep(apartMs);
  }
  cluster.mark("the appends bring a new snapshot", isCovered());
}
