/**
 * A story that checks that a slow service is harmless. The service on one server falls behind, and its calls into the
 * replica arrive late.
 *
 * The service takes 1.4 s to accept a message, which is below the 2 s that count as a deadlock of threads. A call
 * that it has made is never delayed, because no schedule could do that. So a Raft may hold its lock while it sends, if
 * nothing deadlocks.
 */
import { SLOW_SERVICE_MS } from "../../../../engine/trace/dimensions";
import { leaveBehind } from "../../../scripting/log-steps";
import {
  EVENLY,
  goal,
  OFTEN,
  RARELY,
  SOMETIMES,
  type NodeId,
  type ScriptContext,
  type Story,
} from "../../../scripting/kit";
import { HEARTBEAT_MS, ROUND_TRIP_MS } from "../../../scripting/times";

export const slowService: Story = {
  name: "slow-service",
  summary: "let the service on one server fall behind",
  family: "delays",
  goals: [goal("entries are applied while a service is slow", (run) => run.all("apply").length > 0)],
  audits: { log: [["silence"], ["loss"]], service: [["loss"], ["reboot", "silence"]], groups: [["loss"]] },
  prefers: "compacts",
  async play(context, leader) {
    const { cluster, rng, traits, workload } = context;
    const slow = rng.chance(cluster.hasService ? SOMETIMES : RARELY) ? leader : rng.pick(context.except(leader));
    const server = cluster.server(slow);
    const { applied } = server;
    const endMs = cluster.nowMs + SLOW_SERVICE_MS;
    cluster.slowDown(slow, SLOW_SERVICE_MS);
    // The service blocks on this entry, and later ones may queue up behind it.
    await context.commit(leader, 1);
    await cluster.waitUpTo(2 * HEARTBEAT_MS, () => server.applied > applied);
    for (let batches = rng.pick([0, 0, 1, 3]); batches > 0; batches--) await context.commit(leader, rng.int(1, 2));
    await (rng.chance(traits.compacts ? OFTEN : RARELY) ? overtake : changeLeader)(context, slow, leader);
    await context.endFaults();
    await cluster.sleep(Math.max(0, endMs - cluster.nowMs) + ROUND_TRIP_MS);
    await workload.offer(await context.waitForLeader(), rng.int(0, 1));
    if (traits.survivesCrashes && rng.chance(EVENLY)) cluster.crash(slow);
    await context.endFaults();
    if (rng.chance(EVENLY)) await context.elect(context.majorityWith([slow], leader));
  },
};

/** Lets the others continue without the slow server. If they take snapshots, it receives one when it reconnects. */
async function overtake(context: ScriptContext, slow: NodeId): Promise<void> {
  const next = await leaveBehind(context, slow);
  context.cluster.heal();
  await context.resumeAfterMessageFrom(slow, next);
}

/** Starts a new term. The slow server steps down if it was leader, and otherwise may be elected. */
async function changeLeader(context: ScriptContext, slow: NodeId, leader: NodeId): Promise<void> {
  const next = await context.elect(context.majorityWith(slow === leader ? [] : [slow], leader));
  // Read right away, while the new leader's service may still lack writes that another server has acknowledged.
  await context.workload.readAt?.(next);
  await context.commit(next, context.rng.int(1, 2));
}
