/** Checks that a slow service is harmless. The service on one server falls behind, and its calls into the replica arrive late. */
import { HEARTBEAT_MS, ROUND_TRIP_MS } from "../../engine/faults/walk-moves";
import type { NodeId } from "../../engine/trace/event";
import { stretch } from "./caught-up";
import type { Stage } from "./stage";

/** How long the service is blocked. A replica may hold its lock this long and be paused for 500 ms more; 2 s counts as a deadlock. */
const SLOW_MS = 1_400;

export async function slowService(stage: Stage): Promise<void> {
  const { cluster, dice, workload } = stage;
  await stage.endFaults();
  const leader = await stage.leaderOf();
  const slow = dice.chance(cluster.hasService ? 400_000 : 200_000) ? leader : dice.pick(stage.except(leader));
  const server = cluster.server(slow);
  const { applied } = server;
  const endMs = cluster.nowMs + SLOW_MS;
  cluster.slowDown(slow, SLOW_MS);
  // The service blocks on this entry, and later ones may queue up behind it.
  await stage.commit(leader, 1);
  await cluster.waitUpTo(2 * HEARTBEAT_MS, () => server.applied > applied);
  for (let batches = dice.pick([0, 0, 1, 3]); batches > 0; batches--) await stage.commit(leader, dice.int(1, 2));
  await (dice.chance(stage.compacts ? 700_000 : 250_000) ? overtake : changeLeader)(stage, slow, leader);
  await stage.endFaults();
  await cluster.sleep(Math.max(0, endMs - cluster.nowMs) + ROUND_TRIP_MS);
  await workload.offer(await stage.leaderOf(), dice.int(0, 1));
  if (stage.mayCrash && dice.chance(500_000)) cluster.crash(slow);
  await stage.endFaults();
  if (dice.chance(500_000)) await stage.elect(stage.majorityWith([slow], leader));
}

/** Lets the others continue without the slow server. If they take snapshots, it receives one when it reconnects. */
async function overtake(stage: Stage, slow: NodeId, leader: NodeId): Promise<void> {
  const rest = stage.except(slow);
  stage.split(rest);
  stage.cluster.pause(slow);
  const next = slow === leader ? await stage.leaderOf(rest) : leader;
  await stretch(stage, next);
  stage.cluster.heal();
  await stage.wakeBy(slow, next);
}

/** Starts a new term. The slow server steps down if it was leader, and otherwise may be elected. */
async function changeLeader(stage: Stage, slow: NodeId, leader: NodeId): Promise<void> {
  const next = await stage.elect(stage.majorityWith(slow === leader ? [] : [slow], leader));
  // Read right away, while the new leader's service may still lack writes that another server has acknowledged.
  await stage.workload.readAt(next);
  await stage.commit(next, stage.dice.int(1, 2));
}
