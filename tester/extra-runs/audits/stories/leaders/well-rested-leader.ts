/**
 * A story in which a new leader stays idle. It gets its first request only when even a service that polls must have
 * noticed the election.
 */
import { SETTLE_MS } from "../../../../engine/cluster/bounds";
import { HEARTBEAT_MS, type Story } from "../../../scripting/kit";

export const wellRestedLeader: Story = {
  name: "well-rested-leader",
  summary: "sent a new leader its first request after more than a second",
  family: "outages",
  audits: { service: [[]] },
  isBasic: true,
  async play(context, leader) {
    await context.untilIdle();
    // The request must also be the first entry that the new leader applies.
    await context.untilCaughtUp(context.servers, leader, 2 * HEARTBEAT_MS);
    await context.elect(context.majorityWith([], leader));
    await context.endFaults();
    await context.cluster.sleep(SETTLE_MS + 2 * HEARTBEAT_MS);
    await context.workload.demandProgress();
  },
};
