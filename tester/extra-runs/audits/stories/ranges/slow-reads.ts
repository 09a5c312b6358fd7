/**
 * A story that checks that a read waits until its index is applied. A new leader's service lacks a write that the old
 * leader acknowledged.
 */
import type { RunView } from "../../../../laws/goals/run-view";
import { SLOW_MS } from "../outages/slow-service";
import { goal, HEARTBEAT_MS, type Story } from "../../../scripting/kit";

export const slowReads: Story = {
  name: "slow-reads",
  summary: "elected a server whose service had fallen behind, and sent it reads",
  family: "delays",
  goals: [goal("a server with a slow service is elected", electsSlowServer)],
  audits: { service: [["silence"]] },
  async play(context, leader) {
    const { cluster, rng, workload } = context;
    const slow = rng.pick(context.except(leader));
    await context.untilIdle();
    cluster.slowDown(slow, SLOW_MS);
    // The service may take the first entry before it blocks.
    await workload.fill(leader, 2);
    const next = await context.electAmong(context.majorityWith([slow], leader));
    // The first read may wait for an entry of the new term, which commits the earlier ones.
    for (let reads = 0; reads < 3; reads++) {
      await workload.readAt?.(next);
      await cluster.sleep(HEARTBEAT_MS / 2);
    }
  },
};

function electsSlowServer(run: RunView): boolean {
  return run.all("state").some(({ server, isLeader, atUs }) => {
    const recent = run.all("step").filter((step) => step.atUs <= atUs && atUs < step.atUs + SLOW_MS * 1_000);
    return isLeader && recent.some(({ slows }) => slows === server);
  });
}
