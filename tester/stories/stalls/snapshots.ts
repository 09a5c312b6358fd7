/** The stories that stall threads around a snapshot, and then cause what their stalls wait for. */
import { leaveBehind, stretch } from "../log-steps";
import { HEARTBEAT_MS, RARELY, ROUND_TRIP_MS, SOMETIMES, USUALLY, type NodeId, type Stage, type Story } from "../kit";

/** A server is still applying entries or taking a snapshot when a newer snapshot replaces its log. */
export const overtakenBySnapshot: Story = {
  name: "overtaken-by-snapshot",
  summary: "sent a snapshot to a server that was still applying entries",
  stalls: { "log with snapshots": 3, "service with snapshots": 1 },
  async play(stage, leader) {
    const { cluster, dice, stallInjector } = stage;
    const absent = dice.pick(stage.except(leader));
    const target = dice.chance(USUALLY) ? absent : leader;
    stallInjector.set(target, "snapshot", "end");
    await stage.commit(leader, 2);
    await cluster.sleep(HEARTBEAT_MS);
    await cluster.snapshot(target);
    await cluster.sleep(ROUND_TRIP_MS);
    if (!stallInjector.remove()) return;
    await leaveBehind(stage, absent, [2, 4]);
    await bringBack(stage, absent, leader);
  },
};

/** A snapshot is still being sent or installed when the follower gets more entries or another snapshot. */
export const installation: Story = {
  name: "installation",
  summary: "sent more to a follower that was still installing a snapshot",
  stalls: { "log with snapshots": 2, "service with snapshots": 1 },
  async play(stage, leader) {
    const { dice, stallInjector } = stage;
    const absent = dice.pick(stage.except(leader));
    const target = dice.chance(USUALLY) ? absent : leader;
    await leaveBehind(stage, absent, [2, 4]);
    stallInjector.set(target, "request", "apply", "snapshot", "end", "end");
    await bringBack(stage, absent, leader);
    if (!stallInjector.remove() || dice.chance(SOMETIMES)) return;
    await leaveBehind(stage, absent, [2, 4]);
    await bringBack(stage, absent, leader);
  },
};

/** A leader applies more entries while it takes or sends a snapshot. A follower then depends on that snapshot. */
export const compaction: Story = {
  name: "compaction",
  summary: "gave a leader commands while it took or sent a snapshot",
  stalls: { "log with snapshots": 2, "service with snapshots": 2 },
  async play(stage, leader) {
    const { cluster, dice, workload, stallInjector } = stage;
    const absent = dice.pick(stage.except(leader));
    stage.split(stage.except(absent));
    cluster.pause(absent);
    stallInjector.spareUsual(leader);
    await stage.commit(leader, 1);
    await cluster.sleep(HEARTBEAT_MS);
    const isAboutTaking = cluster.hasService || dice.chance(RARELY);
    if (isAboutTaking) stallInjector.set(leader, "apply", "apply", "overtaken", "end");
    await stretch(stage, leader, [2]);
    if (!isAboutTaking) stallInjector.set(leader, "end");
    await cluster.sleep(HEARTBEAT_MS);
    await workload.fill(leader, 1);
    // A delayed request must arrive before the leader's next one makes it obsolete.
    stallInjector.remove();
    cluster.heal();
    stallInjector.release();
    await stage.wakeBy(absent, leader);
    await cluster.sleep(HEARTBEAT_MS);
    if (cluster.hasService) await workload.readAt?.(await stage.elect(stage.majorityWith([absent], leader)));
  },
};

async function bringBack(stage: Stage, absent: NodeId, leader: NodeId): Promise<void> {
  stage.cluster.heal();
  await stage.wakeBy(absent, leader);
  await stage.commit(leader, stage.dice.int(1, 2));
  await stage.cluster.sleep(HEARTBEAT_MS);
}
