/**
 * A story that checks how the leader of a large cluster counts acknowledgments: its followers get the same entries at
 * different times, in a random order.
 */
import { lateDeliveries } from "../../../scripting/deliveries";
import { goal, ROUND_TRIP_MS, type Story } from "../../../scripting/kit";

const ROUNDS = 24;

export const staggeredFollowers: Story = {
  name: "staggered-followers",
  summary: "let a leader's entries reach one follower at a time",
  family: "delays",
  goals: [
    goal(
      "entries are committed although they reach the followers late",
      (run) => lateDeliveries(run).length > 0 && run.all("apply").length > 0,
    ),
  ],
  audits: { log: [["loss"], ["loss"]] },
  sizes: [7, 5],
  isBasic: true,
  async play(context, leader) {
    const { cluster, rng, workload } = context;
    const holds = context.except(leader).map((to) => cluster.hold({ from: leader, to }));
    for (let round = 0; round < ROUNDS; round++) {
      await workload.offer(leader, 1);
      await cluster.sleep(ROUND_TRIP_MS);
      const i = rng.int(0, holds.length - 1);
      cluster.release(holds[i]);
      await cluster.sleep(ROUND_TRIP_MS);
      holds[i] = cluster.hold(holds[i].selector);
    }
    for (const hold of holds) hold.drop();
  },
};
