/** Makes some servers healthy, and requires progress from them. Each requirement ends as soon as it is met. */
import { reliable } from "../../engine/net/profile";
import { ALL_PPM } from "../../engine/sim/random";
import { demandOldWork } from "../checks/silence";
import {
  ELECTION_MS,
  EVENLY,
  HEARTBEAT_MS,
  OFTEN,
  RARELY,
  ROUND_TRIP_MS,
  USUALLY,
  type NodeId,
  type StoryContext,
} from "../kit";
import { mustProgress } from "../workload";
import type { Schedule } from "./moves";

/**
 * Checks a bare majority. It often consists of the leader and the server that lags most, because an election would free
 * a server that is stuck. Otherwise, it lacks the leader, which shows whether the others have what is committed.
 */
export function checkMajority(schedule: Schedule): Promise<void> {
  const { context } = schedule;
  const { cluster, rng } = context;
  const leader = context.latestLeader();
  if (leader === undefined || !rng.chance(OFTEN)) return check(schedule, context.majorityWith([], leader));
  const others = rng.shuffle(context.except(leader));
  if (rng.chance(OFTEN)) others.sort((a, b) => cluster.server(a).applied - cluster.server(b).applied);
  return check(schedule, context.majorityWith([leader, ...others]));
}

/** Checks these servers, and usually again after old messages or after one more fault, which finds them at rest. */
export async function check(schedule: Schedule, members: readonly NodeId[]): Promise<void> {
  const { context, late, mix, moves } = schedule;
  const { cluster, rng } = context;
  await reunite(schedule, members);
  await demandProgress(schedule);
  if (rng.chance(USUALLY)) {
    late.release("all");
    if (rng.chance(EVENLY)) await late.repeat(rng.pick(members));
    await cluster.sleep(ROUND_TRIP_MS);
    if (rng.chance(USUALLY)) await demandProgress(schedule);
  }
  if (rng.chance(cluster.hasService ? EVENLY : RARELY)) {
    await rng.pick(moves)(schedule, rng.pick(members));
    return checkMajority(schedule);
  }
  cluster.become(mix.network);
}

/** Lets only the members run, and ends their faults. Messages usually stay at risk while the members catch up. */
async function reunite({ context, late, mix }: Schedule, members: readonly NodeId[]): Promise<void> {
  const { cluster, rng } = context;
  const states = members.map((id) => cluster.server(id));
  const [first] = states;
  const hasSettled = (): boolean =>
    states.some(({ isLeader }) => isLeader) &&
    states.every(({ applied, term }) => applied === first.applied && term === first.term);
  const isRough = rng.chance(USUALLY);
  cluster.callOffCrashes();
  late.close(ALL_PPM);
  if (isRough) late.sift(mix.holdPpm);
  context.keepOnly(members);
  // A clerk may wait seconds for a request that lies at a paused server.
  if (cluster.hasService) for (const id of context.except(...members)) cluster.resume(id);
  await resume(context, members);
  if (isRough) await cluster.untilOver(hasSettled, ELECTION_MS);
  late.close(ALL_PPM);
  cluster.become(reliable);
  await cluster.restart(...members);
}

/** A paused follower resumes once the leader has sent it something, since its overdue timer would start an election. */
async function resume(context: StoryContext, [first, ...rest]: readonly NodeId[]): Promise<void> {
  const { cluster } = context;
  const paused = rest.filter((id) => cluster.server(id).paused);
  cluster.resume(first);
  if (cluster.server(first).isLeader) await Promise.all(paused.map((id) => context.wakeBy(id, first)));
  for (const id of paused) cluster.resume(id);
  await cluster.boot(first, ...rest);
}

async function demandProgress({ context, mix }: Schedule): Promise<void> {
  const { cluster, rng, servers, workload } = context;
  if (mustProgress(cluster, servers) === undefined) return;
  // New work would also finish the old work, and hide that the cluster made no progress on it.
  if (rng.chance(EVENLY)) await demandOldWork(context);
  if (workload.demandLoad === undefined) return workload.demandProgress();
  await workload.demandLoad();
  // A server may treat a request differently once it has been idle.
  if (rng.chance(OFTEN)) {
    await context.leaderOf(cluster.healthy(servers));
    await cluster.sleep(rng.int(1, 4) * HEARTBEAT_MS);
  }
  for (const readPpm of mix.readPpm === ALL_PPM ? [ALL_PPM] : [ALL_PPM, 0]) {
    await workload.load(1, { ...mix, readPpm });
    await workload.demandLoad();
  }
}
