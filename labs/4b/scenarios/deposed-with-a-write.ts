import { scenario } from "raftlab/kit";
import { anotherServes, beginPut, put, putOutlivesLeader, STEER_MS } from "../../shared/replicated/index";

/**
 * The followers store a put, but the leader's term ends before it finds out. It may therefore return ErrWrongLeader for
 * a write that still takes effect.
 */
export default scenario(
  "a leader is deposed with a write in its log",
  {
    plan: "replace a leader after its followers have stored a put, but before it hears back from them.",
    points: 7,
    goals: ["failover", putOutlivesLeader],
    servers: 3,
    faults: ["cut", "partition", "disconnect"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const clerk = await clients.clerk();
    await put(context, clerk, "k", 0);
    const leader = await demands.leader();
    const followers = cluster.except(leader);
    for (const id of followers) cluster.cut(id, leader);
    void beginPut(context, clerk, "k", 1);
    await cluster.sleep(30);
    cluster.partition([leader], followers);
    await cluster.reach("a follower becomes leader", () => cluster.claimant(followers) !== undefined, STEER_MS);
    cluster.heal();
    await clients.answered(clerk);
    await anotherServes(context, clerk, ["k"]);
  },
);
