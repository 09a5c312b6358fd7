import { reliable, scenario, SETTLE_MS } from "raftlab/kit";
import { anotherLeads } from "../../shared/change-of-leader";
import { quietSeconds } from "../../shared/message-rates";

/**
 * While nothing happens, a leader's heartbeats are few, and go to everybody (Raft §5.2). Without them another leads.
 */
export default scenario(
  "heartbeats at a reasonable rate",
  { points: 4, shows: ["re-election"], servers: 3, network: reliable, promises: ["disconnect"] },
  async (stage) => {
    const { cluster, demands } = stage;
    const leader = await demands.calm(SETTLE_MS);
    const seconds = 3;
    const heartbeats = cluster
      .except(leader)
      .map((to) => [to, cluster.capture({ from: leader, to, part: "request" })] as const);
    await quietSeconds(stage, seconds);
    for (const [to, { seen }] of heartbeats) {
      const what = `messages from ${cluster.name(leader)} to ${cluster.name(to)} in ${seconds} quiet seconds`;
      demands.atLeast(seconds, seen.length, what, "a follower that hears nothing starts an election");
    }
    await anotherLeads(stage);
  },
);
