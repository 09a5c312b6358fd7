/** Helpers for stories that make the logs grow, until a server is far behind or the servers compact them. */
import type { NodeId } from "../../engine/trace/event";
import type { ScriptContext } from "./script-context";
import { HEARTBEAT_MS } from "./times";

/** More entries than most programs send in one message. */
export const MANY_ENTRIES = 40;

/** The numbers of entries to commit before a snapshot. Some programs keep a few entries that their snapshot covers. */
const ENTRIES_BEFORE_SNAPSHOT = [6, 6, 12];

/**
 * Commits a series of entries. If the service takes snapshots, continues until the leader has taken two new snapshots,
 * since the first may cover too few entries.
 *
 * @param counts the numbers of entries to choose from otherwise
 */
export async function extendLog(
  { cluster, rng, workload, traits }: ScriptContext,
  leader: NodeId,
  counts = cluster.hasService ? [1, 4] : [1, 4, 4, MANY_ENTRIES],
): Promise<void> {
  const { disk } = cluster.server(leader);
  const snapshots = new Set([disk.snapshot]);
  const count = cluster.hasService && traits.compacts ? MANY_ENTRIES : rng.pick(counts);
  await workload.fill(leader, count, () => {
    snapshots.add(disk.snapshot);
    return snapshots.size > 2;
  });
}

/** Commits entries until the members have new snapshots. */
export async function compact(context: ScriptContext, leader: NodeId, members: readonly NodeId[]): Promise<void> {
  await extendLog(context, leader, ENTRIES_BEFORE_SNAPSHOT);
  await context.untilCaughtUp(members, leader, 2 * HEARTBEAT_MS);
  for (const id of members) if (id !== leader) await context.cluster.snapshot(id);
}

/** Pauses and cuts off a server while the others commit more entries. If they take snapshots, it then needs one. */
export async function leaveBehind(context: ScriptContext, absent: NodeId, counts?: number[]): Promise<NodeId> {
  context.split(context.except(absent));
  context.cluster.pause(absent);
  const leader = await context.waitForLeader(context.except(absent));
  await extendLog(context, leader, counts);
  return leader;
}
