/**
 * Replaces a paused or isolated leader, and sends reads to the old one. It gets stale replies before it sees the new
 * term.
 */
import { EVENLY, HEARTBEAT_MS, ROUND_TRIP_MS, type Story } from "../kit";

export const deposedReader: Story = {
  name: "deposed-reader",
  summary: "sent reads to a deposed leader",
  family: "changes of leader",
  walks: { service: 2 },
  async play(stage, leader) {
    const { cluster, dice, workload } = stage;
    const others = stage.except(leader);
    await workload.offer(leader, 1);
    const late = cluster.hold({ from: others, to: leader });
    if (dice.chance(EVENLY)) await workload.readAt?.(leader);
    await cluster.sleep(dice.pick([ROUND_TRIP_MS, HEARTBEAT_MS]));
    late.close();
    const { nowUs } = cluster;
    if (dice.chance(EVENLY)) cluster.pause(leader);
    await stage.commit(await stage.elect(stage.majorityWith([], leader)), 1);
    await workload.readAt?.(leader);
    cluster.resume(leader);
    await cluster.sleep(1);
    stage.hold({ from: others, to: leader, where: ({ sentAtUs }) => sentAtUs > nowUs });
    cluster.heal();
    cluster.release(late);
    await cluster.sleep(3 * ROUND_TRIP_MS);
  },
};
