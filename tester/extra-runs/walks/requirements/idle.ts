/**
 * What a walk requires of an idle, healthy majority: one term, no election, and heartbeats. Each demand takes a short
 * look first, and ends if all is well. Otherwise, the servers get all the time that they may need to recover, and only
 * a second look counts.
 */
import { BACK_OFF_MAX_MS, ELECTION_GRACE_MS, LEADER_WITHIN_MS, SETTLE_MS } from "../../../engine/cluster/bounds";
import { Demands } from "../../../engine/cluster/demands";
import { CALL_DEADLINE_MS } from "../../../engine/net/calls";
import { ELECTION_MS, type ScriptContext } from "../../scripting/kit";
import { countTraffic, demandIdleTraffic, isWithinLimits, watchTerms } from "./traffic";

/** Waits until the healthy servers have a leader, and are in its term. Returns false on timeout. */
function untilSettled({ cluster }: ScriptContext, withinMs: number): Promise<boolean> {
  const states = cluster.healthy()!.map((id) => cluster.server(id));
  const isSameTerm = (): boolean =>
    cluster.differences.ownTerms !== undefined || states.every(({ term }) => term === states[0].term);
  return cluster.until(() => states.some(({ isLeader }) => isLeader) && isSameTerm(), withinMs);
}

/** A server may still wait for a call from the time of the faults, and then back off once more. */
export async function demandCalmAfterRecovery(context: ScriptContext, forMs = ELECTION_GRACE_MS): Promise<void> {
  const { cluster } = context;
  cluster.simulatedHost.calls.failUnanswered(cluster.healthy()!);
  await cluster.sleep(BACK_OFF_MAX_MS + SETTLE_MS);
  await new Demands(cluster).calm(forMs);
}

export async function demandSameTerm(context: ScriptContext): Promise<void> {
  if (!(await untilSettled(context, ELECTION_MS))) await demandCalmAfterRecovery(context);
}

export async function demandCalm(context: ScriptContext): Promise<void> {
  const isSettled = await untilSettled(context, ELECTION_MS);
  if (!isSettled || (await context.cluster.until(watchTerms(context), ELECTION_MS)))
    await demandCalmAfterRecovery(context);
}

/** Returns false if an election interrupted the count. */
export async function demandHeartbeats(context: ScriptContext): Promise<boolean> {
  const { cluster, workload } = context;
  await untilSettled(context, LEADER_WITHIN_MS);
  const firstLook = await countTraffic(context, 1);
  if (firstLook.every(isWithinLimits)) return firstLook.length > 0;

  // A leader isn't idle while it repairs a log, or while it retries the calls that the faults have delayed.
  await workload.demandProgress();
  await cluster.sleep(CALL_DEADLINE_MS + BACK_OFF_MAX_MS);
  return demandIdleTraffic(context);
}
