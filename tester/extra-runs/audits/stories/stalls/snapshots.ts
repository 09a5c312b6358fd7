/**
 * Stories that look for races around snapshots. Each stalls (delays) some of a server's threads, and then causes the
 * event that ends those stalls, such as a newer snapshot.
 *
 * `stallInjector.set(server, ...events)` starts stalling, and each stalled thread waits for a random one of the events.
 * An event that is listed twice is twice as likely. `remove` stops stalling further threads, and returns false if none
 * is stalled. A story's `stalls` is its number of rounds for each kind of test.
 */
import { leaveBehind, extendLog } from "../../../scripting/log-steps";
import {
  HEARTBEAT_MS,
  RARELY,
  ROUND_TRIP_MS,
  SOMETIMES,
  USUALLY,
  type NodeId,
  type ScriptContext,
  type Story,
} from "../../../scripting/kit";

/** A server is still applying entries or taking a snapshot when a newer snapshot replaces its log. */
export const overtakenBySnapshot: Story = {
  name: "overtaken-by-snapshot",
  summary: "sent a snapshot to a server that was still applying entries",
  stalls: { "log with snapshots": 3, "service with snapshots": 1 },
  async play(context, leader) {
    const { cluster, rng, stallInjector } = context;
    const absent = rng.pick(context.except(leader));
    const target = rng.chance(USUALLY) ? absent : leader;
    stallInjector.set(target, "snapshot", "end");
    await context.commit(leader, 2);
    await cluster.sleep(HEARTBEAT_MS);
    await cluster.snapshot(target);
    await cluster.sleep(ROUND_TRIP_MS);
    if (!stallInjector.remove()) return;
    await leaveBehind(context, absent, [2, 4]);
    await bringBack(context, absent, leader);
  },
};

/** A snapshot is still being sent or installed when the follower gets more entries or another snapshot. */
export const installation: Story = {
  name: "installation",
  summary: "sent more to a follower that was still installing a snapshot",
  stalls: { "log with snapshots": 2, "service with snapshots": 1 },
  async play(context, leader) {
    const { rng, stallInjector } = context;
    const absent = rng.pick(context.except(leader));
    const target = rng.chance(USUALLY) ? absent : leader;
    await leaveBehind(context, absent, [2, 4]);
    stallInjector.set(target, "request", "apply", "snapshot", "end", "end");
    await bringBack(context, absent, leader);
    if (!stallInjector.remove() || rng.chance(SOMETIMES)) return;
    await leaveBehind(context, absent, [2, 4]);
    await bringBack(context, absent, leader);
  },
};

/** A leader applies more entries while it takes or sends a snapshot. A follower then depends on that snapshot. */
export const compaction: Story = {
  name: "compaction",
  summary: "gave a leader commands while it took or sent a snapshot",
  stalls: { "log with snapshots": 2, "service with snapshots": 2 },
  async play(context, leader) {
    const { cluster, rng, workload, stallInjector } = context;
    const absent = rng.pick(context.except(leader));
    context.split(context.except(absent));
    cluster.pause(absent);
    stallInjector.spareUsual(leader);
    await context.commit(leader, 1);
    await cluster.sleep(HEARTBEAT_MS);
    const stallsWhileTaking = cluster.hasService || rng.chance(RARELY);
    if (stallsWhileTaking) stallInjector.set(leader, "apply", "apply", "overtaken", "end");
    await extendLog(context, leader, [2]);
    if (!stallsWhileTaking) stallInjector.set(leader, "end");
    await cluster.sleep(HEARTBEAT_MS);
    await workload.fill(leader, 1);
    // A delayed request must arrive before the leader's next one makes it obsolete.
    stallInjector.remove();
    cluster.heal();
    stallInjector.release();
    await context.resumeAfterMessageFrom(absent, leader);
    await cluster.sleep(HEARTBEAT_MS);
    if (cluster.hasService) await workload.readAt?.(await context.elect(context.majorityWith([absent], leader)));
  },
};

async function bringBack(context: ScriptContext, absent: NodeId, leader: NodeId): Promise<void> {
  context.cluster.heal();
  await context.resumeAfterMessageFrom(absent, leader);
  await context.commit(leader, context.rng.int(1, 2));
  await context.cluster.sleep(HEARTBEAT_MS);
}
