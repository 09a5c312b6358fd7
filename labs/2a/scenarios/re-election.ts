import { ELECTION_GRACE_MS, scenario } from "raftlab/kit";
import { disconnectLeader } from "../../shared/cluster-steps";

/**
 * The cluster elects a new leader when the old one is disconnected. The old leader steps down when it returns. Without
 * a majority, no new leader is elected (Raft §5.2).
 */
export default scenario(
  "election after network failure",
  {
    plan: "cut off the leader and bring it back, and then do the same with two of the three servers.",
    points: 5,
    goals: ["re-election"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const first = await disconnectLeader(context);
    const second = await demands.leader();

    cluster.reconnect(first);
    await demands.calm(ELECTION_GRACE_MS);

    const leader = await demands.leader();
    const absent = [leader, cluster.except(leader)[0]];
    const alone = cluster.except(...absent);
    cluster.disconnect(...absent);
    await demands.noLeader(alone, ELECTION_GRACE_MS);

    cluster.reconnect(absent[1]);
    await demands.leader();
    cluster.reconnect(absent[0]);
    await demands.calm(ELECTION_GRACE_MS);
    cluster.step(`${cluster.name(second)} was the second leader`);
  },
);
