/** The episodes of a round with stalls. Each makes threads run into a trap, and then causes what their stalls wait for. */
import { isUnasked } from "../../../engine/faults/steering";
import { ELECTION_MS, HEARTBEAT_MS, ROUND_TRIP_MS } from "../../../engine/faults/walk-moves";
import type { NodeId } from "../../../engine/trace/event";
import { stretch } from "../caught-up";
import type { Stage } from "../stage";
import type { Traps } from "./traps";

/** An episode demands nothing, and holds no messages at its end. It returns the server that it was about. */
type Episode = (stage: Stage, leader: NodeId, traps: Traps) => Promise<NodeId>;

/** Slightly more than the usual timeouts of a service's handlers. */
const TIMEOUTS_MS = [600, 1_100, 1_100, 2_100];

/** Returns the episodes that suit a test, each repeated according to its weight. */
export function episodesFor({ cluster, past }: Stage): Episode[] {
  const { abilities, snapshotEvery, maxRaftState = -1 } = past.scenario;
  if (maxRaftState >= 0) return [laggard, laggard, compaction, compaction, compaction, traffic];
  if (snapshotEvery !== undefined) return [laggard, laggard, laggard, compaction, compaction, traffic, newLeader];
  if (cluster.hasService) return [traffic, traffic, timeouts, newLeader];
  return abilities?.mayStart
    ? [traffic, traffic, newLeader, newLeader, newLeader, newLeader, rivals, candidateAgain, leaderAgain]
    : [newLeader, rivals, rivals, candidateAgain];
}

/** Commands overlap, so a thread is overtaken by the next request, commit or snapshot. */
async function traffic(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice } = stage;
  const target = dice.pick([leader, leader, dice.pick(stage.except(leader))]);
  for (let batches = dice.int(2, 3); batches > 0; batches--) {
    traps.set([target], "idle", "overtaken", "request", "reply", "save", "apply", "apply", "snapshot");
    await stage.commit(leader, dice.int(1, 2));
    if (target !== leader) await cluster.sleep(HEARTBEAT_MS);
  }
  return target;
}

/** A commit or its result is so late that the service's handler times out, and the clerk asks again. */
async function timeouts(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice, workload } = stage;
  const replies = dice.chance(500_000) ? cluster.hold({ from: stage.servers, to: leader, part: "answer" }) : undefined;
  if (replies === undefined) traps.set([leader], "request", "end");
  await workload.offer(leader, 1);
  if (replies !== undefined) traps.set([leader], "request", "apply", "apply");
  await cluster.sleep(dice.pick(TIMEOUTS_MS));
  if (replies !== undefined) cluster.release(replies);
  await cluster.sleep(2 * ROUND_TRIP_MS);
  return leader;
}

/** A leader is replaced and loses its last entries. It may then be elected again. */
async function newLeader(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice, workload } = stage;
  const rest = dice.shuffle(stage.except(leader));
  const target = dice.chance(850_000) ? leader : dice.pick(rest);
  const [isCutFirst, learnsByReply, returns] = [600_000, 700_000, 250_000].map((ppm) => dice.chance(ppm));
  if (isCutFirst) stage.split(rest);
  if (isCutFirst) await workload.offer(leader, 1);
  traps.set([target], "term", "term", "end", returns ? "elected" : "apply");
  await workload.offer(leader, 1);
  await cluster.sleep(HEARTBEAT_MS);
  stage.split(rest);
  if (!isCutFirst) await workload.offer(leader, dice.int(0, 2));
  const next = await stage.elect(rest);
  await stage.commit(next, dice.int(1, 2));
  if (dice.chance(300_000)) traps.set([target], "idle", "request", "reply", "save");
  // A reply tells the old leader the new term, but doesn't repair its log.
  const requests = learnsByReply ? cluster.hold({ from: rest, to: leader, part: "request" }) : undefined;
  cluster.heal();
  await cluster.sleep(HEARTBEAT_MS);
  if (!returns && dice.chance(500_000)) {
    cluster.stalls!.releaseAll();
    await cluster.sleep(ROUND_TRIP_MS);
  }
  if (requests !== undefined) cluster.release(requests);
  await cluster.sleep(2 * ROUND_TRIP_MS);
  if (returns) await stage.commit(await stage.elect(stage.majorityWith([leader], next)), 1);
  return target;
}

/** Two servers start elections one after the other. The second can reach only a bare majority, which includes the first. */
async function rivals(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice } = stage;
  const [first, second] = dice.shuffle(stage.except(leader));
  const target = dice.chance(750_000) ? first : leader;
  const votes = dice.chance(650_000) ? cluster.hold({ to: first, part: "answer" }) : undefined;
  traps.set([target], "term", "term", "term", "overtaken", "end");
  await (dice.chance(850_000)
    ? insistOnElection(stage, first)
    : stage.triggerElection([first, ...stage.except(first)]));
  await cluster.sleep(2 * ROUND_TRIP_MS);
  votes?.drop();
  traps.set(dice.chance(300_000) ? [target] : [], "idle", "request", "reply");
  for (const id of stage.except(...stage.majorityWith([second, target]))) cluster.cut(second, id);
  await stage.triggerElection([second, ...stage.except(second)]);
  await cluster.sleep(2 * ROUND_TRIP_MS);
  await stage.commit(cluster.claimant(stage.servers) ?? second, 1);
  return target;
}

/** A candidate is still counting its votes when it starts an election for a later term, which another server has won. */
async function candidateAgain(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice } = stage;
  const target = dice.pick(stage.except(leader));
  // In a bare majority every vote is needed, so one stall is enough.
  const members = stage.majorityWith([target, leader]);
  const votes = cluster.hold({ to: target, part: "answer" });
  stage.split(members);
  await stage.triggerElection([target, ...stage.except(target)]);
  await cluster.sleep(ROUND_TRIP_MS);
  // The trap is brief, so that it spares the election timer.
  traps.setAfterFirst(target, "end");
  cluster.release(votes);
  await cluster.sleep(2 * ROUND_TRIP_MS);
  cluster.stalls!.setTrap(undefined);
  if (cluster.server(target).isLeader || cluster.stalls!.servers.length === 0) return target;
  cluster.pause(target);
  const { term } = cluster.server(await stage.elect([leader, ...stage.except(leader, target)]));
  cluster.resume(target);
  await cluster.until(() => cluster.server(target).term >= term, 2 * ELECTION_MS);
  cluster.stalls!.releaseAll();
  await cluster.sleep(ROUND_TRIP_MS);
  return target;
}

/** A leader is still replicating entries when it has lost them to another leader and has been elected again. */
async function leaderAgain(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice, workload } = stage;
  const rest = dice.sample(stage.except(leader), stage.majority);
  stage.split(stage.except(...rest), rest);
  const sent = cluster.capture({ from: leader });
  traps.set([leader], "elected", "end");
  await workload.offer(leader, dice.int(1, 2));
  await cluster.until(() => sent.seen.length > 0, HEARTBEAT_MS);
  sent.close();
  await cluster.sleep(2 * ROUND_TRIP_MS);
  cluster.stalls!.setTrap(undefined);
  if (cluster.stalls!.servers.length === 0) return leader;
  const next = await stage.elect(rest);
  await stage.commit(next, 1);
  stage.split([leader, ...rest]);
  await cluster.sleep(HEARTBEAT_MS);
  await workload.offer(await stage.elect(stage.majorityWith([leader, ...rest], next)), dice.int(0, 1));
  return leader;
}

/** Pauses the other servers until this one sends a request. Its election timer may be stalled, so this ends stalls until then. */
async function insistOnElection(stage: Stage, id: NodeId): Promise<void> {
  const { cluster } = stage;
  const { term } = cluster.server(id);
  const asked = cluster.capture({ from: id, where: isUnasked });
  const hasBegun = (): boolean => asked.seen.length > 0 || cluster.server(id).term > term;
  for (const other of stage.except(id)) cluster.pause(other);
  for (let ms = 0; ms < 2 * ELECTION_MS && !(await cluster.until(hasBegun, HEARTBEAT_MS)); ms += HEARTBEAT_MS)
    cluster.stalls!.releaseAll();
  asked.close();
  await cluster.sleep(ROUND_TRIP_MS / 2);
  for (const other of stage.except(id)) cluster.resume(other);
}

/** A follower misses entries, gets a snapshot instead, and then gets more entries or another snapshot. */
async function laggard(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice } = stage;
  const absent = dice.pick(stage.except(leader));
  const target = dice.chance(700_000) ? absent : leader;
  const isEarly = dice.chance(600_000);
  if (isEarly) {
    if (cluster.hasService || dice.chance(550_000)) traps.set([target], "snapshot", "snapshot", "end");
    await stage.commit(leader, 2);
    await cluster.sleep(HEARTBEAT_MS);
    traps.setOutside(new Set(), target, "snapshot", "snapshot", "end");
    await cluster.snapshot(target);
  }
  for (let absences = isEarly ? 1 : dice.pick([1, 1, 2]); absences > 0; absences--) {
    stage.split(stage.except(absent));
    cluster.pause(absent);
    await stretch(stage, leader, [2, 4]);
    if (!isEarly) traps.set([target], "idle", "overtaken", "request", "apply", "snapshot", "end");
    cluster.heal();
    await stage.wakeBy(absent, leader);
    await stage.commit(leader, dice.int(1, 2));
    await cluster.sleep(HEARTBEAT_MS);
  }
  return target;
}

/** A leader applies more entries while it takes or sends a snapshot. A follower then depends on that snapshot. */
async function compaction(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice, workload } = stage;
  const absent = dice.pick(stage.except(leader));
  stage.split(stage.except(absent));
  cluster.pause(absent);
  const usual = traps.observe(leader);
  await stage.commit(leader, 1);
  await cluster.sleep(HEARTBEAT_MS);
  const isAboutTaking = cluster.hasService || dice.chance(250_000);
  if (isAboutTaking) traps.setOutside(usual, leader, "apply", "apply", "overtaken", "end");
  await stretch(stage, leader, [2]);
  if (!isAboutTaking) traps.setOutside(usual, leader, "end");
  await cluster.sleep(HEARTBEAT_MS);
  await workload.fill(leader, 1, () => false);
  // A delayed request must arrive before the leader's next one makes it obsolete.
  cluster.stalls!.setTrap(undefined);
  cluster.heal();
  cluster.stalls!.releaseAll();
  await stage.wakeBy(absent, leader);
  await cluster.sleep(HEARTBEAT_MS);
  if (cluster.hasService) await workload.readAt(await stage.elect(stage.majorityWith([absent], leader)));
  return leader;
}
