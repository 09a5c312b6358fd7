/** Makes a walk large in its amount of work: a long log, a long backlog, large commands, or many clerks that wait. */
import { ALL_PPM } from "../../../engine/sim/random";
import { ELECTION_MS, EVENLY, HEARTBEAT_MS, type NodeId, type ScriptContext } from "../../scripting/kit";
import { demandPendingWork } from "../../scripting/checks/silence";
import { checkAll, checkMajority } from "../check";
import type { WalkState } from "../moves";
import { interruptCatchingUp } from "../catching-up";

/** How often a follower needs a large snapshot. */
const TRANSFERS = 4;

/** Saving or sending the whole log at each change takes quadratic time, so the commands stop at this many bytes. */
const VOLUME_MAX = 150_000_000;

export const BURST = 100;

/** Loses the leader's requests during the burst. It then has to send as many entries at once as it can. */
async function burst({ cluster, workload }: ScriptContext, leader: NodeId, count: number): Promise<void> {
  const lost = cluster.hold({ from: leader });
  for (let i = 0; i < count && cluster.volume < VOLUME_MAX; i++) await workload.offer(leader, 1);
  await cluster.sleep(1);
  lost.drop();
  await cluster.sleep(HEARTBEAT_MS);
}

/** Gives a leader commands in bursts of up to `atOnce`, or operations one by one. */
async function growLog(context: ScriptContext, leader: NodeId, count: number, atOnce: number): Promise<void> {
  const { cluster, workload } = context;
  const isEnough = (): boolean => cluster.volume > VOLUME_MAX || !cluster.server(leader).isLeader;
  if (cluster.hasService) return workload.fill(leader, count, isEnough);
  for (let left = count; left > 0 && !isEnough(); left -= atOnce) await burst(context, leader, Math.min(left, atOnce));
}

/** All servers share a long log. Then its leader is replaced, by one that knows nothing of the others' logs. */
export async function playLongLog(walk: WalkState, leader: NodeId, count: number): Promise<void> {
  const { context } = walk;
  await growLog(context, leader, count, BURST);
  await checkAll(walk, [leader, ...context.except(leader)]);
  const behind = context.rng.pick(context.except(leader));
  context.keepOnly(context.except(behind));
  await context.commit(leader, 1);
  await checkAll(walk, context.majorityWith([behind], leader));
  if (!context.traits.survivesCrashes) return;
  for (const id of context.servers) context.cluster.crash(id);
  await checkMajority(walk);
}

/** A server misses many entries, and is then needed, by their leader or by the next one. */
export async function playLongBacklog(walk: WalkState, leader: NodeId, count: number): Promise<void> {
  const { context } = walk;
  const { cluster, rng } = context;
  // Committing late works only in plain Raft. In a protocol whose new leaders add entries or keep only their own, the
  // entries of a lone leader wouldn't survive.
  const commitsLate = !cluster.hasService && Object.keys(cluster.differences).length === 0;
  const absent = await (commitsLate ? commitLate : commitAtOnce)(walk, leader, count);
  const members = rng.chance(EVENLY) ? context.majorityWith([leader, absent]) : context.majorityWith([absent], leader);
  await checkAll(walk, members);
}

/** Commits entries without one server, and returns that server. */
async function commitAtOnce({ context }: WalkState, leader: NodeId, count: number): Promise<NodeId> {
  const absent = context.rng.pick(context.except(leader));
  context.keepOnly(context.except(absent));
  await growLog(context, leader, count, count);
  return absent;
}

/** Like {@link commitAtOnce}, but only the leader has the entries until a later term commits them all together. */
async function commitLate(walk: WalkState, leader: NodeId, count: number): Promise<NodeId> {
  const { context } = walk;
  context.keepOnly([leader]);
  await growLog(context, leader, count, count);
  await context.wake(context.servers);
  const absent = await context.electAmong(context.except(leader));
  await checkAll(walk, context.majorityWith([leader], absent));
  return absent;
}

/** A follower misses large commands among small ones. They also make the snapshots large, whose transfers then fail. */
export async function playLargeCommands(walk: WalkState, leader: NodeId, kilobytes: number): Promise<void> {
  const { context, late } = walk;
  const { cluster, rng, traits, workload } = context;
  const absent = rng.pick(context.except(leader));
  context.keepOnly(context.except(absent));
  for (const size of [0, kilobytes, 0, kilobytes]) await workload.offer(leader, 1, size * 1_000);
  for (let left = traits.compacts ? TRANSFERS : 1; left > 0; left--) {
    await interruptCatchingUp(walk, absent, left + 1);
    if (traits.survivesCrashes && left % 2 === 0) cluster.crash(absent);
    late.drop();
    await context.endFaults();
    await demandPendingWork(context);
  }
  await checkAll(walk, context.majorityWith([absent]));
}

/** Many clerks wait for a leader that has lost its majority. It then gets that back, or is replaced first. */
export async function playWaitingClerks(walk: WalkState, leader: NodeId, count: number): Promise<void> {
  const { context, mix } = walk;
  const { cluster, rng, workload } = context;
  await workload.load(count, { ...mix, clerks: count, readPpm: ALL_PPM });
  await workload.demandLoad?.();
  context.split(context.except(leader));
  for (const id of context.except(leader)) cluster.pause(id);
  await workload.load(count, { ...mix, clerks: count });
  await cluster.sleep(rng.pick([HEARTBEAT_MS, ELECTION_MS, 3 * ELECTION_MS]));
  await checkMajority(walk);
  await context.endFaults();
  if (context.latestLeader() !== leader) await context.elect(context.majorityWith([leader]));
  await checkAll(walk, context.majorityWith([leader]));
}
