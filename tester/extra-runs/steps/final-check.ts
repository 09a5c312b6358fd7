/**
 * The last step of a counterexample that shows a lack of progress. It makes a majority healthy, and gives it the whole
 * time limit to meet a demand.
 *
 * Some demands hold only in the test that makes them, so their failures have no counterexample: a bound that depends on
 * the workload, a lab's own check, that a minority stays idle, and an answer to an operation that may block, such as
 * acquiring a lock. Nor has one needless election after a late message, since this check must allow for the elections
 * that the faults have set off.
 */
import { AFTERMATH_MS, LEADER_WITHIN_MS } from "../../engine/cluster/bounds";
import { Demands } from "../../engine/cluster/demands";
import { regroup } from "../../engine/faults/regroup";
import type { NodeId } from "../../engine/trace/event";
import { isSituationText } from "../../engine/trace/situations";
import type { FinalDemand, StepOf } from "../../engine/trace/steps";
import { demandPendingWork } from "../scripting/checks/silence";
import type { ScriptContext } from "../scripting/script-context";
import { HEARTBEAT_MS, ROUND_TRIP_MS } from "../scripting/times";
import { mustProgress } from "../scripting/workload";
import type { StepRules } from "./rules";
import { reliable, withDelay } from "../../engine/net/profile";
import { DIMENSIONS } from "../../engine/trace/dimensions";
import { demandChange } from "../walks/change";
import { demandLeader, idleUnderLeader } from "../walks/check";
import { idleAfterBurst, idleWhileCallsFail, letIdle } from "../walks/idle";
import { killAtOnce, killInTurn } from "../walks/kill";
import { USUALLY } from "../scripting/odds";

type Check = StepOf<"check">;

/** Connects and resumes the members. Of the other servers, only those that are `apart` run. */
export async function restoreMajority(
  context: ScriptContext,
  { nodes: members, apart }: Check,
  pausable: readonly NodeId[],
): Promise<void> {
  const { cluster } = context;
  const absent = context.except(...members, ...apart);
  if (apart.length > 0) cluster.partition(members, ...apart.map((id) => [id]));
  // A call to a paused server takes its whole timeout, but a clerk may count on learning sooner that one is gone.
  const disconnected = absent.filter((id) => cluster.hasService || !pausable.includes(id));
  if (disconnected.length > 0) cluster.disconnect(...disconnected);
  for (const id of absent) if (pausable.includes(id)) cluster.pause(id);
  for (const id of apart) cluster.resume(id);
  const inGroups = groupsOf(context).map((group) => group.filter((id) => members.includes(id)));
  await Promise.all(inGroups.map((each) => context.resumeAround(context.latestLeader(each), each)));
}

function groupsOf({ cluster }: ScriptContext): (readonly NodeId[])[] {
  return cluster.groups?.map(({ servers }) => servers) ?? [cluster.servers];
}

/** Makes the check's demand. Returns false if it doesn't apply to the servers in their present state. */
export async function makeFinalDemand(context: ScriptContext, check: Check, rules: StepRules): Promise<boolean> {
  const { cluster } = context;
  if (isSituationText(check.demand)) return false;
  const slowUs = Math.max(0, ...cluster.servers.map((id) => cluster.server(id).slowUntilUs - cluster.nowUs));
  await cluster.sleep(ROUND_TRIP_MS + slowUs / 1_000);
  if (context.voters.haveChanged) await regroup(cluster);
  const isHealthy = (group: readonly NodeId[]): boolean =>
    mustProgress(cluster, group)?.every((id) => check.nodes.includes(id)) ?? false;
  return groupsOf(context).every(isHealthy) && FINAL_CHECKS[check.demand](context, rules);
}

async function demandAllWork(context: ScriptContext): Promise<true> {
  await context.workload.demandAnswers?.();
  if (context.cluster.groups === undefined) await demandPendingWork(context);
  return demandNewWork(context);
}

async function demandNewWork({ workload }: ScriptContext): Promise<true> {
  await workload.demandProgress();
  return true;
}

async function demandCalm(context: ScriptContext): Promise<boolean> {
  const { cluster } = context;
  if (cluster.hasService && !context.requires("calm")) return false;
  context.failHangingCalls();
  await cluster.sleep(AFTERMATH_MS);
  await new Demands(cluster).calm(LEADER_WITHIN_MS);
  return true;
}

/** The demand of each kind of check. Each returns false if the test doesn't allow it. */
const FINAL_CHECKS: Record<FinalDemand, (context: ScriptContext, rules: StepRules) => Promise<boolean>> = {
  progress: demandAllWork,
  "new-work": demandNewWork,
  calm: demandCalm,
  // A leader isn't idle while it repairs a log, which may take a new command.
  heartbeats: async (context) =>
    context.requires("heartbeats") &&
    ((await idleUnderLeader(context)) || ((await demandNewWork(context)) && letIdle(context, HEARTBEAT_MS))),
  rest: async (context) => context.requires("heartbeats") && letIdle(context, HEARTBEAT_MS),
  async retries(context) {
    if (!context.requires("heartbeats")) return false;
    await demandNewWork(context);
    return idleWhileCallsFail(context);
  },
  "short-log": async (context) =>
    context.requires("short-log") && (await demandAllWork(context)) && letIdle(context, 0),
  burst: async (context) => context.requires("short-log") && (await demandAllWork(context)) && idleAfterBurst(context),
  async change(context) {
    await demandLeader(context);
    return context.voters.mayChange && demandChange(context);
  },
  async "slow-links"(context, { hasSlowLinks }) {
    if (!hasSlowLinks) return false;
    context.cluster.become(withDelay(reliable, DIMENSIONS.delay.end));
    return demandAllWork(context);
  },
  async silence(context, { mayKill }) {
    if (!mayKill && !context.requires("kill")) return false;
    await context.workload.demandAnswers?.();
    const followers = context.except(await context.waitForLeader());
    // Only a leader is sure to send the killed servers something.
    await (mayKill ? killAtOnce(context) : killInTurn(context, context.rng.chance(USUALLY) ? followers : []));
    return true;
  },
};
