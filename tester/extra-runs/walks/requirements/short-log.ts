/** Requires a short log from idle servers that take snapshots. */
import { utf8Bytes } from "../../../base/platform/utf8";
import { SETTLE_MS } from "../../../engine/cluster/bounds";
import { Demands } from "../../../engine/cluster/demands";
import { logLimitAt, SERVICE_IDLE_MS, serviceStateLimit, type IdleLimit } from "../../../engine/cluster/idle-limits";
import type { Server } from "../../../engine/cluster/server";
import type { NodeId, ScriptContext } from "../../scripting/kit";

/** This many writes make any log too long. */
const WRITES_MAX = 200;

/**
 * Returns the most bytes of Raft state that an idle server may have saved. `snapshotEvery` is set if the tester takes
 * the snapshots, and otherwise a service takes them at `maxRaftState`. `cluster.taken` lists the commands that leaders
 * have accepted.
 */
function limitOf({ traits: { snapshotEvery, maxRaftState }, cluster }: ScriptContext): IdleLimit {
  if (snapshotEvery === undefined) return serviceStateLimit(maxRaftState);
  const applied = Math.min(...cluster.healthy()!.map((id) => cluster.server(id).applied));
  const accepted = cluster.taken.map(({ index, command }) => ({ index, command: JSON.stringify(command) }));
  return logLimitAt(applied, accepted, snapshotEvery, cluster.differences);
}

/** A server that was paused may have missed the snapshot that was due. */
async function giveMissedSnapshot({ cluster, past }: ScriptContext, id: NodeId, every: number): Promise<void> {
  const { applied } = cluster.server(id);
  const due = applied - (applied % every);
  const last = past.events.findLast(
    (event) => (event.kind === "snapshot" || event.kind === "boot") && event.server === id,
  );
  if (last?.kind !== "snapshot" || last.index < due) await cluster.snapshot(id, due);
}

/** Writes until every healthy server has saved a new snapshot, so that a service which has stopped gets a long log. */
export async function writeUntilSnapshots({ cluster, traits, workload }: ScriptContext): Promise<void> {
  const members = cluster.healthy() ?? [];
  const leader = cluster.claimant(members);
  if (leader === undefined || traits.maxRaftState < 0 || !traits.requires.includes("short-log")) return;
  const disks = members.map((id) => cluster.server(id).disk);
  const before = disks.map(({ snapshot }) => snapshot);
  await workload.fill(leader, WRITES_MAX, () => disks.every(({ snapshot }, i) => snapshot !== before[i]));
  await workload.demandAnswers?.();
}

/**
 * Requires every healthy server's log to be short. Returns false if a log is long while the servers are still catching
 * up.
 *
 * Call it only after new commands, because a leader needs one to commit or replace the entries of older terms.
 */
export async function demandShortLog(context: ScriptContext): Promise<boolean> {
  const { cluster, traits } = context;
  const { snapshotEvery } = traits;
  const limit = limitOf(context);
  const states = cluster.healthy()!.map((id) => cluster.server(id));
  const isShort = (): boolean => allFitIn(limit.most, states);
  if (await cluster.until(isShort, SETTLE_MS)) return true;
  if (!haveCaughtUp(states)) return false;

  if (snapshotEvery !== undefined) for (const { id } of states) await giveMissedSnapshot(context, id, snapshotEvery);
  await cluster.waitUpTo(SERVICE_IDLE_MS, isShort);
  return demandLimit(context, limit) || isShort();
}

/**
 * Lets a service rest at the end of a walk, and then requires short logs. This applies even to a walk that otherwise
 * demands only progress. The rest ends early once every saved state is within half the limit.
 */
export async function restThenDemandShortLog(context: ScriptContext): Promise<void> {
  const { cluster } = context;
  const states = cluster.servers.map((id) => cluster.server(id));
  await cluster.waitUpTo(SETTLE_MS, () => haveCaughtUp(states));
  if (!haveCaughtUp(states)) return;
  const limit = limitOf(context);
  await cluster.waitUpTo(SERVICE_IDLE_MS, () =>
    states.every(({ disk }) => (disk.state?.length ?? 0) <= limit.most / 2),
  );
  demandLimit(context, limit);
}

/** Returns false if the limit doesn't apply. */
function demandLimit({ cluster }: ScriptContext, { most, why }: IdleLimit): boolean {
  // The tester doesn't see what a service proposes, so it can't count the undecided entries that Paxos keeps.
  if (cluster.hasService && cluster.differences.ownTerms !== undefined) return false;
  new Demands(cluster).smallState(most, why);
  return true;
}

function allFitIn(bytes: number, states: readonly Readonly<Server>[]): boolean {
  return states.every(({ disk, realm }) => (realm?.sizeOf ?? utf8Bytes)(disk.state ?? "") <= bytes);
}

function haveCaughtUp(states: readonly Readonly<Server>[]): boolean {
  return states.every(({ applied }) => applied === states[0].applied);
}
