/** The walk episodes that control who leads and who hears from the leader. They never look inside a program's messages. */
import type { Message } from "../net/message";
import type { NodeId } from "../trace/event";
import { HEARTBEAT_MS, ROUND_TRIP_MS } from "./walk-moves";
import { busy, campaign, handOver, nextApply, nextLeader, only, type Stage } from "./walk-stage";

/** The maximum number of rounds, of two operations each, to wait for a service to take a snapshot. */
const ROUNDS_TO_A_SNAPSHOT = 8;

/** Elects several leaders that each reach only some servers, so that old leaders return with conflicting entries. */
export async function partlyConnectedLeaders(stage: Stage): Promise<void> {
  const { cluster, walker, mayCrash } = stage;
  const { dice } = cluster;
  let { leader } = stage;
  for (let leaders = dice.int(2, 5); leaders > 0; leaders--) {
    for (let phases = dice.pick([1, 1, 2]); phases > 0; phases--) await leadFor(stage, leader);
    if (dice.chance(200_000)) await cluster.snapshot(dice.pick(cluster.servers));
    if (mayCrash && dice.chance(150_000)) await walker.make("bounce", dice.pick(cluster.servers));
    leader = await handOver(cluster, leader, dice.pick(cluster.except(leader)));
  }
  await stage.offer(leader, dice.int(0, 1));
  await nextApply(cluster, leader);
}

/**
 * Gives the leader commands while it can reach only a random subset of servers, whose replies may be lost. Deposed leaders may
 * get a command too.
 */
async function leadFor({ cluster, walker, offer }: Stage, leader: NodeId): Promise<void> {
  const { dice, size, majority } = cluster;
  const others = cluster.except(leader);
  if (dice.chance(300_000)) await walker.flush();
  const audience = dice.sample(others, dice.pick([0, 0, 1, majority - 1, majority - 1, size - 1]));
  only(cluster, [leader, ...audience]);
  if (dice.chance(200_000)) for (const id of audience) cluster.cut(id, leader);
  const late = dice.chance(200_000)
    ? walker.hold({ from: dice.pick([leader, others]), to: cluster.servers })
    : undefined;
  const { applied } = cluster.server(leader);
  await offer(leader, dice.pick([0, 0, 1, 1, 2, 4]));
  if (audience.length > 0) {
    if (dice.chance(600_000)) await nextApply(cluster, leader, applied);
    else await cluster.sleep(dice.pick([ROUND_TRIP_MS / 2, 3 * ROUND_TRIP_MS, HEARTBEAT_MS]));
  }
  for (const id of others) if (cluster.server(id).isLeader && dice.chance(400_000)) await offer(id, 1);
  late?.close();
  cluster.beginRandomFault();
}

/**
 * Makes a leader accept commands, has the next leader overwrite them, and then reelects the first leader. That leader gets the
 * commands as late as possible and learns of no commits until its reelection, so its clerks are still waiting when it applies
 * different commands at their indexes.
 */
export async function regainedLead(stage: Stage): Promise<void> {
  const { cluster, leader, follower, offer } = stage;
  const { dice } = cluster;
  const isEarly = dice.chance(250_000);
  only(cluster, cluster.except(leader));
  // Sometimes submit before the next election, since a leader that uses CheckQuorum will have stepped down by then.
  if (isEarly) await offer(leader, dice.int(1, 2));
  const next = await handOver(cluster, leader, follower);
  await cluster.sleep(2 * ROUND_TRIP_MS);
  const unheard = dice.chance(800_000) ? cluster.except(next) : [];
  for (const id of unheard) cluster.cut(id, next);
  await offer(next, dice.int(1, 2));
  if (!isEarly) await offer(leader, dice.int(1, 2));
  cluster.heal();
  for (const id of unheard) cluster.cut(id, next);
  const answers = cluster.capture({ from: leader, to: next, part: "answer" });
  await cluster.reachEditable("the old leader hears from the new one", () => answers.seen.length > 0, 2 * HEARTBEAT_MS);
  answers.close();
  const last = await handOver(cluster, next, leader);
  await offer(last, 1);
  await nextApply(cluster, last);
}

/** Delays replies to a leader until it is reelected in a later term, and has replaced the entries that they acknowledge. */
export async function answersOfAnEarlierLead(stage: Stage): Promise<void> {
  const { cluster, walker, leader, follower, offer } = stage;
  const { dice } = cluster;
  only(cluster, [leader, follower]);
  const late = walker.hold({ from: follower, to: leader });
  await offer(leader, dice.int(1, 4));
  await cluster.sleep(dice.pick([ROUND_TRIP_MS, HEARTBEAT_MS]));
  late.close();
  // The leader and this follower have the entries, so a majority without them needs a cluster of at least five.
  const next = await handOver(cluster, leader, dice.pick(cluster.except(leader, follower)), follower);
  await offer(next, 1);
  only(cluster, dice.chance(500_000) ? cluster.servers : cluster.except(follower));
  await nextApply(cluster, leader);
  const last = await handOver(cluster, next, leader);
  only(cluster, [last]);
  await offer(last, dice.int(1, 4));
  const rest = dice.sample(cluster.except(last, follower), cluster.majority - 2);
  const unheard = walker.hold({ from: last, to: follower });
  only(cluster, [last, follower, ...rest]);
  walker.release(late);
  await nextApply(cluster, last);
  walker.drop(unheard);
  await offer(await handOver(cluster, last, dice.pick(cluster.except(last, ...rest))), 1);
}

/**
 * Drops a follower's replies until the follower's snapshot covers entries that the leader doesn't know it has. Then makes the
 * next commit depend on that follower.
 */
export async function snapshotAhead(stage: Stage): Promise<void> {
  const { cluster, walker, leader, follower, offer } = stage;
  const { dice } = cluster;
  const { disk } = cluster.server(follower);
  const before = disk.snapshot;
  for (let round = 0; round < ROUNDS_TO_A_SNAPSHOT && disk.snapshot === before; round++) {
    const lost = cluster.hold({ from: follower, to: leader });
    await offer(leader, 2);
    await nextApply(cluster, follower);
    await cluster.snapshot(follower);
    lost.drop();
  }
  cluster.beginRandomFault();
  const unheard = walker.hold({ from: follower, to: leader });
  only(cluster, [leader, follower, ...dice.sample(cluster.except(leader, follower), cluster.majority - 2)]);
  if (dice.chance(300_000)) await cluster.snapshot(leader);
  if (dice.chance(300_000)) await walker.make("repeat", follower);
  await offer(leader, dice.int(1, 2));
  await cluster.sleep(3 * ROUND_TRIP_MS);
  walker.drop(unheard);
  await nextApply(cluster, leader);
  if (dice.chance(300_000)) await stage.strike(follower);
  await offer(await handOver(cluster, leader, dice.pick(cluster.except(leader))), 1);
}

/** Delivers votes from a candidate's earlier elections during its current one. Meanwhile, the others may elect a leader. */
export async function oldVotes(stage: Stage): Promise<void> {
  const { cluster, walker, leader, follower: candidate, mayCrash } = stage;
  const { dice, size, majority } = cluster;
  const { term } = cluster.server(candidate);
  const others = cluster.except(candidate);
  const votes = [];
  for (let rounds = dice.int(1, 2); rounds > 0; rounds--) {
    const voters = dice.sample(cluster.except(candidate, leader), dice.int(1, size - 2));
    only(cluster, [candidate, ...voters]);
    // Hold only real votes. During a pre-vote, the candidate's term hasn't increased yet.
    const held = walker.hold({ from: voters, to: candidate, where: () => cluster.server(candidate).term > term });
    await campaign(cluster, candidate, voters);
    await cluster.sleep(3 * ROUND_TRIP_MS);
    held.close();
    votes.push(held);
    if (mayCrash && dice.chance(200_000)) await walker.make("bounce", dice.pick(voters));
  }
  const minority = [candidate, ...dice.sample(others, dice.int(0, size - majority - 1))];
  cluster.partition(minority, cluster.except(...minority));
  if (dice.chance(500_000)) await nextLeader(cluster);
  await campaign(cluster, candidate, minority.slice(1));
  const { nowUs } = cluster;
  const isNews = ({ from, to, sentAtUs }: Message): boolean =>
    minority.includes(from) !== minority.includes(to) && sentAtUs >= nowUs - 1_000 * ROUND_TRIP_MS;
  walker.hold({ from: cluster.servers, to: cluster.servers, where: isNews });
  cluster.heal();
  walker.release(...votes);
  await cluster.sleep(ROUND_TRIP_MS);
  await busy(stage, 2);
}

/** Drops the replies to clerks, so that they retry after a snapshot, a restart or a change of leader. */
export async function lostAnswers(stage: Stage): Promise<void> {
  const { cluster, walker, leader, follower, offer } = stage;
  const { dice } = cluster;
  if (dice.chance(300_000)) only(cluster, cluster.except(follower));
  const lost = walker.hold({ from: leader, where: ({ to }) => to >= cluster.size });
  await offer(leader, dice.int(1, 2));
  await cluster.sleep(3 * ROUND_TRIP_MS);
  lost.close();
  await busy(stage, dice.pick([0, 2, 10]));
  cluster.heal();
  await cluster.sleep(dice.pick([1, HEARTBEAT_MS]));
  if (dice.chance(400_000)) await walker.make("bounce several", leader);
  else if (dice.chance(700_000)) await handOver(cluster, leader, follower);
  walker.drop(lost);
  await busy(stage, 2);
  await walker.repeatClerks();
}

/** Replaces a paused or isolated leader, and sends reads to the old one. It gets stale replies before it sees the new term. */
export async function deposedReader(stage: Stage): Promise<void> {
  const { cluster, walker, leader, follower, offer } = stage;
  const { dice } = cluster;
  const others = cluster.except(leader);
  await offer(leader, 1);
  const late = walker.hold({ from: others, to: leader });
  if (dice.chance(500_000)) await offer(leader, 1, "read");
  await cluster.sleep(dice.pick([ROUND_TRIP_MS, HEARTBEAT_MS]));
  late.close();
  const { nowUs } = cluster;
  if (dice.chance(500_000)) cluster.pause(leader);
  const next = await handOver(cluster, leader, follower);
  const { applied } = cluster.server(next);
  await offer(next, 1, "write");
  await nextApply(cluster, next, applied);
  await cluster.sleep(ROUND_TRIP_MS);
  await offer(leader, dice.int(1, 2), "read");
  cluster.resume(leader);
  await cluster.sleep(1);
  const news = walker.hold({ from: others, to: leader, where: (message) => message.sentAtUs > nowUs });
  cluster.heal();
  walker.release(late);
  await cluster.sleep(3 * ROUND_TRIP_MS);
  walker.release(news);
}
