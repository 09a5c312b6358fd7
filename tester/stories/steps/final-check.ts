/** The end of a list that shows a lack of progress: a healthy majority, and its whole time limit. */
import { KILL_GRACE_MS, LEADER_WITHIN_MS } from "../../engine/cluster/bounds";
import { Demands } from "../../engine/cluster/demands";
import type { NodeId } from "../../engine/trace/event";
import type { StepOf } from "../../engine/trace/steps";
import { demandOldWork } from "../checks/silence";
import type { StoryContext } from "../story-context";
import { ROUND_TRIP_MS } from "../times";
import { mustProgress } from "../workload";
import type { StepRules } from "./rules";

type Check = StepOf<"check">;

/** Connects and resumes the members. Of the other servers, only those that are `apart` run. */
export async function reunite(
  context: StoryContext,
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
  await Promise.all(
    groupsOf(context).map((group) =>
      resume(
        context,
        group.filter((id) => members.includes(id)),
      ),
    ),
  );
}

function groupsOf({ cluster }: StoryContext): (readonly NodeId[])[] {
  return cluster.groups?.map(({ servers }) => servers) ?? [cluster.servers];
}

/** A follower resumes once its leader has sent it something, because an election might free a server that is stuck. */
async function resume(context: StoryContext, members: readonly NodeId[]): Promise<void> {
  const { cluster } = context;
  const leader = context.latestLeader(members);
  if (leader === undefined) return members.forEach((id) => cluster.resume(id));
  cluster.resume(leader);
  await Promise.all(members.filter((id) => cluster.server(id).paused).map((id) => context.wakeBy(id, leader)));
}

/** Makes the check's demand. Returns false if the servers don't owe it. */
export async function demandOf(context: StoryContext, { demand, nodes }: Check, rules: StepRules): Promise<boolean> {
  const { cluster, workload } = context;
  const slowUs = Math.max(0, ...cluster.servers.map((id) => cluster.server(id).slowUntilUs - cluster.nowUs));
  await cluster.sleep(ROUND_TRIP_MS + slowUs / 1_000);
  const isHealthy = (group: readonly NodeId[]): boolean =>
    mustProgress(cluster, group)?.every((id) => nodes.includes(id)) ?? false;
  if (!groupsOf(context).every(isHealthy)) return false;
  if (demand === "silence") return rules.mayKill && demandSilence(context);
  if (demand === "calm") return !cluster.hasService && demandCalm(context);
  if (demand === "progress") {
    await workload.demandAnswers?.();
    if (cluster.groups === undefined) await demandOldWork(context);
  }
  await workload.demandProgress();
  return true;
}

/** The elections that the faults have caused get the usual time limit first. */
async function demandCalm({ cluster }: StoryContext): Promise<true> {
  const members = cluster.healthy()!.map((id) => cluster.server(id));
  const hasSettled = (): boolean =>
    members.some(({ isLeader }) => isLeader) && members.every(({ term }) => term === members[0].term);
  await cluster.waitUpTo(LEADER_WITHIN_MS, hasSettled);
  await new Demands(cluster).calm(LEADER_WITHIN_MS);
  return true;
}

async function demandSilence(context: StoryContext): Promise<true> {
  const { cluster } = context;
  await context.workload.demandAnswers?.();
  await context.leaderOf();
  cluster.kill(...cluster.servers);
  await cluster.sleep(3 * KILL_GRACE_MS);
  return true;
}
