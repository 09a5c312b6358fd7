import { ELECTION_GRACE_MS, reliable, scenario, SETTLE_MS } from "raftlab/kit";

/**
 * With the leader disconnected, the others keep committing. With the next leader disconnected too, nothing may be committed (Raft
 * §5.3).
 */
export default scenario(
  "failure of leaders",
  {
    points: 2,
    shows: ["succession"],
    servers: 3,
    network: reliable,
    classic: true,
    promises: ["disconnect"],
  },
  async ({ cluster, demands }) => {
    await demands.agree("all here");
    const first = await demands.leader();
    cluster.disconnect(first);
    await demands.agree("first leader away");
    await cluster.sleep(SETTLE_MS);
    const index = await demands.agree("still away");

    const second = await demands.leader();
    cluster.disconnect(second);
    for (const server of cluster.servers) await demands.tryAt(server, cluster.command("no majority"));
    await demands.notCommitted(index + 1, ELECTION_GRACE_MS);
    // Some server is a candidate now, and must not claim to be leader.
    for (const server of cluster.servers) await demands.tryAt(server, cluster.command("at a candidate"));
  },
);
