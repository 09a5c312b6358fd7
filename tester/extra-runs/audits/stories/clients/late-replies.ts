/**
 * A story that holds a leader's replies for so long that a client may retry, and delivers them during a later
 * operation.
 */
import { lateDeliveries } from "../../../scripting/deliveries";
import { ELECTION_MS, goal, ROUND_TRIP_MS, type Story } from "../../../scripting/kit";

export const lateReplies: Story = {
  name: "late-replies",
  summary: "delivered replies to clients late",
  family: "old messages",
  goals: [goal("a reply reaches a client late", (run) => lateDeliveries(run).some(({ to }) => to >= run.servers))],
  audits: { service: [["silence"]], groups: [["echoed-requests", "silence"]] },
  async play(context, leader) {
    const { cluster, servers, workload } = context;
    const heldReplies = cluster.hold({ from: leader, part: "reply", where: ({ to }) => to >= cluster.size });
    await workload.readAt?.(leader);
    await workload.offer(leader, 1);
    await cluster.waitUpTo(ELECTION_MS, () => heldReplies.caught.length > 1);
    heldReplies.close();
    await context.untilIdle(ELECTION_MS);
    await context.commit(leader, 1);
    const heldRequests = cluster.hold({ to: servers, part: "request", where: ({ from }) => from >= cluster.size });
    await workload.readAt?.(leader);
    await workload.offer(leader, 1);
    cluster.release(heldReplies);
    await cluster.sleep(ROUND_TRIP_MS);
    cluster.release(heldRequests);
  },
};
