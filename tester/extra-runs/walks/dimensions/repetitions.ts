/**
 * Makes a walk large by repetition: one fault and a little work, again and again. Whatever a program leaks in each
 * round adds up.
 */
import { EVENLY, HEARTBEAT_MS, ROUND_TRIP_MS, type NodeId, type ScriptContext } from "../../scripting/kit";
import { checkAll } from "../check";
import type { WalkState } from "../moves";

/** Loses the messages in one direction, too briefly to cause an election. Then the follower gets through again. */
async function interruptLink(context: ScriptContext, leader: NodeId, follower: NodeId): Promise<void> {
  const { cluster, rng } = context;
  const [from, to] = rng.chance(EVENLY) ? [leader, follower] : [follower, leader];
  const lost = cluster.hold({ from, to });
  await context.workload.offer(leader, rng.int(1, 2));
  await cluster.untilOver(() => lost.caught.length > 0, HEARTBEAT_MS);
  await cluster.sleep(ROUND_TRIP_MS);
  lost.drop();
  const answers = cluster.capture({ from: follower, to: leader });
  await cluster.untilOver(() => answers.seen.length > 0, 2 * HEARTBEAT_MS);
  answers.close();
  await cluster.sleep(ROUND_TRIP_MS);
}

export async function repeatLosses(walk: WalkState, leader: NodeId, rounds: number): Promise<void> {
  const { context } = walk;
  const follower = context.rng.pick(context.except(leader));
  for (let round = 0; round < rounds; round++) await interruptLink(context, leader, follower);
  // A new leader would hide a follower that this one has given up on.
  await checkAll(walk, context.majorityWith([leader, follower]));
}

/** Two servers take turns as leader. Each may be left with work that it can't finish. */
export async function repeatElections(walk: WalkState, first: NodeId, rounds: number): Promise<void> {
  const { context } = walk;
  const { rng, workload } = context;
  let leader = first;
  let next = rng.pick(context.except(first));
  for (let round = 0; round < rounds; round++) {
    const deposed = leader;
    context.split(context.except(deposed));
    await workload.offer(deposed, rng.int(0, 1));
    await context.electAmong(context.majorityWith([next], deposed));
    await context.endFaults();
    leader = await context.waitForLeader();
    if (rng.chance(EVENLY)) await context.commit(leader, 1);
    await context.untilCaughtUp([deposed], leader, 2 * HEARTBEAT_MS);
    next = deposed;
  }
  await checkAll(walk, context.majorityWith([leader]));
}

export async function repeatRestarts(walk: WalkState, _: NodeId, rounds: number): Promise<void> {
  const { context } = walk;
  const { cluster, rng, servers, workload } = context;
  const members = context.majorityWith([]);
  const victims = rng.sample(members, rng.int(1, members.length));
  for (let round = 0; round < rounds; round++) {
    for (const id of victims) cluster.crash(id);
    await cluster.restart(...victims);
    const leader = await context.waitForLeader();
    await (cluster.hasService ? workload.fill(leader, rng.int(1, 4)) : context.commit(leader, rng.int(1, 4)));
  }
  await checkAll(walk, servers);
}
