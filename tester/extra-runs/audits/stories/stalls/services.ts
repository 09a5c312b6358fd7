/**
 * Stories that stall (delay) a service's threads at moments that ordinary traffic doesn't reach. Each plays rounds
 * until it has stalled every segment of code that the threads pass there.
 */
import { THREAD } from "../../../../engine/trace/stalls";
import { demandServiceOf, WAYS_TO_LEAVE } from "../clients/waiters-leave";
import { HEARTBEAT_MS, ROUND_TRIP_MS, type NodeId, type Story, type ScriptContext } from "../../../scripting/kit";
import { fillUntilSnapshot, untimelySnapshot } from "../outages/untimely-snapshot";
import { playStory } from "../story";

export const stallWaiters: Story = {
  name: "stall-waiters",
  summary: `applied entries while it could delay the ${THREAD}s that had stopped waiting for them`,
  family: "delays",
  prefers: "compacts",
  async play(context) {
    for (const way of WAYS_TO_LEAVE)
      await sweep(context, async (_, leader) => {
        await way(context, leader);
        if (context.cluster.stalls!.servers.length === 0) return;
        context.stallInjector.release();
        // Edits can't skip this wait, so no thread is stalled when a deadline starts.
        await context.cluster.waitUpTo(ROUND_TRIP_MS, () => false);
        await demandServiceOf(context, leader);
      });
  },
};

export const stallSnapshots: Story = {
  name: "stall-snapshots",
  summary: `applied entries while it could delay the ${THREAD}s that took a snapshot, and restarted their server`,
  family: "delays",
  needs: untimelySnapshot.needs!,
  async play(context, first) {
    await fillUntilSnapshot(context, first);
    await sweep(context, async (_, leader) => {
      await spareUsual(context, leader);
      await untimelySnapshot.play(context, leader);
    });
  },
};

/** Repeats a story until a round finds no new place in the code at which to stall a thread. */
function sweep(context: ScriptContext, play: Story["play"]): Promise<void> {
  return context.stallInjector.playRounds("exhaustive", () => playStory(context, { play }));
}

/**
 * Commits one ordinary command, and excludes the code that it runs from stalls, so that the stalls go to the code for
 * snapshots.
 */
async function spareUsual(context: ScriptContext, leader: NodeId): Promise<void> {
  context.stallInjector.spareUsual(leader);
  await context.commit(leader, 1);
  await context.cluster.sleep(HEARTBEAT_MS);
}
