import { ELECTION_GRACE_MS, reliable, scenario } from "raftlab/kit";

/** How long the servers are partitioned at the start. Many lost elections must not slow a candidate down. */
const APART_MS = 60_000;

/** A cluster of two needs both servers. Neither may become leader alone, and together they must elect a leader. */
export default scenario(
  "a cluster of two",
  { points: 3, goals: ["election"], servers: 2, network: reliable, promises: ["disconnect"] },
  async ({ cluster, demands }) => {
    cluster.disconnect(0);
    await demands.noLeader(cluster.servers, APART_MS);
    cluster.reconnect(0);
    const leader = await demands.calm(ELECTION_GRACE_MS);
    const [follower] = cluster.except(leader);
    cluster.disconnect(leader);
    await demands.noLeader([follower], ELECTION_GRACE_MS);
    cluster.reconnect(leader);
    await demands.calm(ELECTION_GRACE_MS);
  },
);
