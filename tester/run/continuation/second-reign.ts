/** Checks for state left over from an earlier term. A server is leader or candidate twice, with another leader in between. */
import type { Hold } from "../../engine/cluster/verbs";
import { ROUND_TRIP_MS } from "../../engine/faults/walk-moves";
import type { NodeId } from "../../engine/trace/event";
import type { Stage } from "./stage";

export async function secondReign(stage: Stage): Promise<void> {
  const { cluster, dice, servers, majority, workload } = stage;
  await stage.endFaults();
  const leader = await stage.leaderOf();
  const isOnlyCandidate = startsAsCandidate(stage);
  const first = isOnlyCandidate ? dice.pick(stage.except(leader)) : leader;
  const minority = [first, ...dice.sample(stage.except(first, leader), servers.length - majority - 1)];
  const rest = dice.shuffle(stage.except(...minority)).sort((a, b) => Number(a === leader) - Number(b === leader));
  stage.split(minority, rest);
  const isLate = !isOnlyCandidate && minority.length > 1 && dice.chance(500_000);
  const late = isLate ? cluster.hold({ from: minority.slice(1), to: first, part: "answer" }) : undefined;
  if (isOnlyCandidate) await stage.triggerElection(minority);
  else await workload.offer(first, doomedCommands(stage));
  await cluster.sleep(2 * ROUND_TRIP_MS);
  late?.close();
  // Pause the minority, so that its state from the first term doesn't expire.
  for (const id of minority) cluster.pause(id);
  const next = await stage.elect(rest);
  const audience = await reign(stage, next, minority, cluster.hasService ? [0, 0, 1] : [0, 1, 1, 2]);
  cluster.resume(first);
  if (dice.chance(isOnlyCandidate ? 200_000 : 800_000)) await stage.hear(first, next);
  const members = stage.majorityWith([...minority, ...stage.except(...audience)], next);
  const last = await (isOnlyCandidate ? stage.elect(members) : stage.electFirst(members));
  if (!isOnlyCandidate && minority.length > 1) await withoutItsMajority(stage, last, minority, late);
  await stage.commit(last, dice.pick([0, 0, 1]));
}

/** The case of {@link secondReign} in which a candidate loses, misses a committed entry, and then asks the same voters again. */
export async function secondCandidacy(stage: Stage): Promise<void> {
  const { cluster, dice, servers, majority } = stage;
  await stage.endFaults();
  const leader = await stage.leaderOf();
  await stage.commit(leader, 1);
  const minority = dice.sample(stage.except(leader), servers.length - majority);
  const rest = [...stage.except(leader, ...minority), leader];
  stage.split(minority, rest);
  await stage.triggerElection(minority);
  await cluster.sleep(2 * ROUND_TRIP_MS);
  for (const id of minority) cluster.pause(id);
  const next = await stage.elect(rest);
  const audience = await reign(stage, next, minority, [1]);
  cluster.resume(minority[0]);
  await stage.commit(await stage.elect(stage.majorityWith([...minority, ...stage.except(...audience)], next)), 1);
}

/** In a small cluster a candidate would be alone in its minority and get no votes, so this mostly picks the leader there. */
function startsAsCandidate({ cluster, dice, servers }: Stage): boolean {
  return dice.chance(servers.length > 3 && !cluster.hasService ? 550_000 : 200_000);
}

/** Picks the number of commands that a leader gets while it is in a minority. */
function doomedCommands({ cluster, dice }: Stage): number {
  return dice.pick(cluster.hasService ? [0, 1, 2, 2] : [0, 2, 4, 4]);
}

/**
 * Gives the leader commands while it is one server short of a majority. It can commit them only by using stale state about a
 * former follower.
 */
async function withoutItsMajority(
  stage: Stage,
  leader: NodeId,
  minority: readonly NodeId[],
  late: Hold | undefined,
): Promise<void> {
  const { cluster, dice, majority } = stage;
  const heard = dice.sample(stage.except(leader, ...minority), majority - 2);
  const unheard = cluster.hold({ from: leader, to: stage.except(leader, ...heard) });
  cluster.heal();
  await stage.commit(leader, dice.int(1, 2));
  if (late !== undefined) cluster.release(late);
  await cluster.sleep(ROUND_TRIP_MS);
  unheard.drop();
}

/** Connects the interim leader to a different majority than the one that elected it. Returns that majority. */
async function reign(
  stage: Stage,
  leader: NodeId,
  [first, ...followers]: readonly NodeId[],
  commandCounts: readonly number[],
): Promise<NodeId[]> {
  const audience = stage.majorityWith([leader, ...followers], first);
  stage.split(audience);
  await Promise.all(followers.map((id) => stage.wakeBy(id, leader)));
  await stage.commit(leader, stage.dice.pick(commandCounts));
  return audience;
}
