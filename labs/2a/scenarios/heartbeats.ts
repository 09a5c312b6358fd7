import { scenario, SETTLE_MS } from "raftlab/kit";
import { anotherLeads } from "../../shared/cluster-steps";
import { idleFor, messagesOn, quietSeconds } from "../../shared/message-rates";

/**
 * An idle leader sends heartbeats to every follower, but not too often. When they stop, another server takes over (Raft
 * §5.2).
 */
export default scenario(
  "heartbeats at a reasonable rate",
  {
    plan: "count an idle leader's messages for 3 s, and then make another server take over.",
    points: 4,
    goals: ["re-election"],
    servers: 3,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const leader = await demands.calm(SETTLE_MS);
    const seconds = 3;
    const heartbeats = cluster
      .except(leader)
      .map((to) => [to, cluster.capture({ from: leader, to, part: "request" })] as const);
    await quietSeconds(context, seconds);
    for (const [to, { seen }] of heartbeats) {
      const what = messagesOn(context, leader, to, idleFor(seconds));
      demands.atLeast(seconds, seen.length, what, "a follower that gets no heartbeats starts an election");
    }
    await anotherLeads(context);
  },
);
