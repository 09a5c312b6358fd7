import { drawCrash, scenario } from "raftlab/kit";
import { sleepBetween } from "../../shared/cluster-steps";
import { crashSplitsEvent, MAX_RAFT_STATE, trafficThenSnapshots } from "../../shared/replicated/index";

/** Servers crash right before a save, right after it, or during the work that follows. */
export default scenario(
  "crashes around every save",
  {
    plan: "crash servers just before or after a save while four clerks work, with snapshots on.",
    points: 8,
    goals: ["compaction", crashSplitsEvent],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    faults: ["crash within", "crash", "restart", "snapshot"],
  },
  (context) =>
    trafficThenSnapshots(context, { clerks: 4, rounds: 10, keys: 2, thinkMs: 300 }, async (cluster) => {
      for (let round = 0; round < 6; round++) {
        cluster.crashWithin(cluster.rng.pick(cluster.servers), drawCrash(cluster.rng));
        await sleepBetween(cluster, 50, 500);
        cluster.callOffCrashes();
        await cluster.restart(...cluster.servers);
      }
    }),
);
