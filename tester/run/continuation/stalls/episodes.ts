/** The episodes of a round with stalls. Each makes threads run into a trap, and then causes what their stalls wait for. */
import { isUnsolicited } from "../../../engine/faults/steering";
import { ELECTION_MS, HEARTBEAT_MS, ROUND_TRIP_MS } from "../../../engine/faults/walk-moves";
import type { NodeId } from "../../../engine/trace/event";
import { stretch } from "../caught-up";
import type { Stage } from "../stage";
import type { Traps } from "./traps";

/** An episode demands nothing, and holds no messages at its end. It returns the server that it was about. */
export type Episode = (stage: Stage, leader: NodeId, traps: Traps) => Promise<NodeId>;

/** Slightly more than the usual timeouts of a service's handlers. */
const TIMEOUTS_MS = [1_100, 1_100, 2_100];

/** Commands overlap, so a thread is overtaken by the next request, commit or snapshot. */
export async function traffic(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice } = stage;
  const target = dice.pick([leader, leader, dice.pick(stage.except(leader))]);
  for (let batches = dice.int(2, 3); batches > 0; batches--) {
    traps.set(target, "idle", "overtaken", "request", "reply", "save", "apply", "apply", "snapshot");
    await stage.commit(leader, dice.int(1, 2));
    if (target !== leader) await cluster.sleep(HEARTBEAT_MS);
  }
  return target;
}

/** A service's handler has just timed out when its command is committed. */
export async function lateCommit(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice, workload } = stage;
  const replies = cluster.hold({ from: stage.servers, to: leader, part: "answer" });
  await workload.offer(leader, 1);
  traps.set(leader, "apply", "end");
  await cluster.sleep(dice.pick(TIMEOUTS_MS));
  cluster.release(replies);
  await cluster.sleep(2 * ROUND_TRIP_MS);
  return leader;
}

/** A command is committed in time, but a stall outlasts the service's timeouts. */
export async function lateResult({ cluster, dice, workload }: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  traps.set(leader, "request", "end", "end");
  await workload.offer(leader, 1);
  await cluster.sleep(HEARTBEAT_MS);
  if (traps.remove()) await cluster.sleep(dice.pick(TIMEOUTS_MS));
  return leader;
}

/** A leader is replaced and loses its last entries. */
export async function newLeader(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice, workload } = stage;
  const rest = dice.shuffle(stage.except(leader));
  const [isCutFirst, isRepairedFirst] = [600_000, 300_000].map((ppm) => dice.chance(ppm));
  if (isCutFirst) stage.split(rest);
  if (isCutFirst) await workload.offer(leader, 1);
  traps.set(leader, isRepairedFirst ? "end" : "term");
  await workload.offer(leader, 1);
  await cluster.sleep(HEARTBEAT_MS);
  if (!traps.remove()) return leader;
  stage.split(rest);
  if (!isCutFirst) await workload.offer(leader, dice.int(1, 2));
  await stage.commit(await stage.elect(rest), dice.int(1, 2));
  if (dice.chance(200_000)) traps.set(leader, "idle", "request", "reply", "save");
  // A reply tells the old leader the new term, but doesn't repair its log.
  const requests = isRepairedFirst ? undefined : cluster.hold({ from: rest, to: leader, part: "request" });
  cluster.heal();
  await cluster.sleep(HEARTBEAT_MS + ROUND_TRIP_MS);
  if (requests !== undefined) cluster.release(requests);
  await cluster.sleep(2 * ROUND_TRIP_MS);
  return leader;
}

/** A follower is still handling an old leader's entry when it has accepted others from a new leader. */
export async function oldRequest(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice, workload } = stage;
  const [next, target] = dice.shuffle(stage.except(leader));
  stage.split([leader, target]);
  traps.set(target, "end");
  await workload.offer(leader, 1);
  await cluster.until(() => cluster.stalls!.servers.length > 0, HEARTBEAT_MS);
  if (traps.remove()) await stage.commit(await stage.elect(stage.majorityWith([next, target], leader)), 2);
  return target;
}

/** A candidate votes for a rival in the next term. The rival can reach only a bare majority. */
export async function rivals(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice } = stage;
  const [first, second] = dice.shuffle(stage.except(leader));
  const voters = stage.except(first, second);
  // The rival loses an election first. Otherwise, it might not hear of the candidate's term, and run in the same one.
  stage.split(stage.except(second));
  await stage.triggerElection([second]);
  cluster.pause(second);
  const votes = dice.chance(650_000) ? cluster.hold({ to: first, part: "answer" }) : undefined;
  traps.set(first, "term", "term", "term", "end");
  await (dice.chance(800_000) ? insistOnElection(stage, first, voters) : stage.triggerElection([first, ...voters]));
  await cluster.sleep(2 * ROUND_TRIP_MS);
  votes?.drop();
  if (!traps.remove()) return first;
  cluster.heal();
  cluster.resume(second);
  for (const id of stage.except(...stage.majorityWith([second, first]))) cluster.cut(second, id);
  await stage.triggerElection([second, ...stage.except(second)]);
  await cluster.sleep(2 * ROUND_TRIP_MS);
  await stage.commit(cluster.claimant(stage.servers) ?? second, 1);
  return first;
}

/** A voter is still handling one candidate's request when another candidate of the same term asks. Both need its vote. */
export async function twoRequests(stage: Stage, voter: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice } = stage;
  const rest = dice.shuffle(stage.except(voter));
  const sides = [rest.slice(0, stage.majority - 1), rest.slice(stage.majority - 1)];
  const heartbeats = cluster.hold({ from: voter, part: "request" });
  const requests = cluster.hold({ to: voter, part: "request" });
  for (const one of sides[0])
    for (const other of sides[1]) {
      cluster.cut(one, other);
      cluster.cut(other, one);
    }
  for (const [candidate] of sides) await stage.triggerElection([candidate, ...stage.except(candidate)]);
  await cluster.sleep(ROUND_TRIP_MS);
  traps.set(voter, "overtaken", "end");
  cluster.release(requests);
  await cluster.sleep(ROUND_TRIP_MS);
  traps.remove();
  cluster.stalls!.releaseAll();
  await cluster.sleep(ROUND_TRIP_MS);
  heartbeats.drop();
  return voter;
}

/** A candidate is still counting its votes when it starts an election for a later term, which another server has won. */
export async function candidateAgain(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice } = stage;
  const target = dice.pick(stage.except(leader));
  // In a bare majority every vote is needed, so one stall is enough.
  const members = stage.majorityWith([target, leader]);
  const votes = cluster.hold({ to: target, part: "answer" });
  stage.split(members);
  await stage.triggerElection([target, ...stage.except(target)]);
  await cluster.sleep(ROUND_TRIP_MS);
  // The trap is brief, so that it spares the election timer.
  traps.set(target, "end");
  cluster.release(votes);
  await cluster.sleep(2 * ROUND_TRIP_MS);
  if (!traps.remove() || cluster.server(target).isLeader) return target;
  cluster.pause(target);
  const { term } = cluster.server(await stage.elect([leader, ...stage.except(leader, target)]));
  cluster.resume(target);
  await cluster.until(() => cluster.server(target).term >= term, 2 * ELECTION_MS);
  cluster.stalls!.releaseAll();
  await cluster.sleep(ROUND_TRIP_MS);
  return target;
}

/** A leader is still replicating entries when it has lost them to another leader and has been elected again. */
export async function leaderAgain(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice, workload } = stage;
  const rest = dice.sample(stage.except(leader), stage.majority);
  stage.split(stage.except(...rest), rest);
  const sent = cluster.capture({ from: leader });
  traps.set(leader, "elected", "end");
  await workload.offer(leader, dice.int(1, 2));
  await cluster.until(() => sent.seen.length > 0, HEARTBEAT_MS);
  sent.close();
  await cluster.sleep(2 * ROUND_TRIP_MS);
  if (!traps.remove()) return leader;
  const next = await stage.elect(rest);
  await stage.commit(next, 1);
  stage.split([leader, ...rest]);
  await cluster.sleep(HEARTBEAT_MS);
  await workload.offer(await stage.elect(stage.majorityWith([leader, ...rest], next)), dice.int(0, 1));
  return leader;
}

/** Pauses the voters until this server sends a request. Its election timer may be stalled, so this ends stalls until then. */
async function insistOnElection({ cluster }: Stage, id: NodeId, voters: readonly NodeId[]): Promise<void> {
  const { term } = cluster.server(id);
  const asked = cluster.capture({ from: id, where: isUnsolicited });
  const hasBegun = (): boolean => asked.seen.length > 0 || cluster.server(id).term > term;
  for (const other of voters) cluster.pause(other);
  for (let ms = 0; ms < 2 * ELECTION_MS && !(await cluster.until(hasBegun, HEARTBEAT_MS)); ms += HEARTBEAT_MS)
    cluster.stalls!.releaseAll();
  asked.close();
  await cluster.sleep(ROUND_TRIP_MS / 2);
  for (const other of voters) cluster.resume(other);
}

/** A server is still applying entries or taking a snapshot when a newer snapshot replaces its log. */
export async function overtakenBySnapshot(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { cluster, dice } = stage;
  const absent = dice.pick(stage.except(leader));
  const target = dice.chance(850_000) ? absent : leader;
  traps.set(target, "snapshot", "end");
  await stage.commit(leader, 2);
  await cluster.sleep(HEARTBEAT_MS);
  await cluster.snapshot(target);
  await cluster.sleep(ROUND_TRIP_MS);
  if (!traps.remove()) return target;
  await leaveBehind(stage, absent, leader);
  await bringBack(stage, absent, leader);
  return target;
}

/** A snapshot is still being sent or installed when the follower gets more entries or another snapshot. */
export async function installation(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
  const { dice } = stage;
  const absent = dice.pick(stage.except(leader));
  const target = dice.chance(800_000) ? absent : leader;
  await leaveBehind(stage, absent, leader);
  traps.set(target, "request", "apply", "snapshot", "end", "end");
  await bringBack(stage, absent, leader);
  if (!traps.remove() || dice.chance(300_000)) return target;
  await leaveBehind(stage, absent, leader);
  await bringBack(stage, absent, leader);
  return target;
}

/** Cuts a follower off until it needs a snapshot. */
async function leaveBehind(stage: Stage, absent: NodeId, leader: NodeId): Promise<void> {
  stage.split(stage.except(absent));
  stage.cluster.pause(absent);
  await stretch(stage, leader, [2, 4]);
}

async function bringBack(stage: Stage, absent: NodeId, leader: NodeId): Promise<void> {
  stage.cluster.heal();
  await stage.wakeBy(absent, leader);
  await stage.commit(leader, stage.dice.int(1, 2));
  await stage.cluster.sleep(HEARTBEAT_MS);
}

/** A leader applies more entries while it takes or sends a snapshot. A follower then depends on that snapshot. */
export async function compaction(stage: Stage, leader: NodeId, traps: Traps): Promise<NodeId> {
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
  traps.remove();
  cluster.heal();
  cluster.stalls!.releaseAll();
  await stage.wakeBy(absent, leader);
  await cluster.sleep(HEARTBEAT_MS);
  if (cluster.hasService) await workload.readAt(await stage.elect(stage.majorityWith([absent], leader)));
  return leader;
}
