import { reliable, scenario, SETTLE_MS, type Clerk, type ScenarioContext } from "raftlab/kit";
import {
  beginPut,
  laggardServes,
  MAX_RAFT_STATE,
  put,
  readBack,
  snapshotCoversRequest,
  snapshotsServe,
  untilSnapshots,
  write,
} from "../../shared/replicated/index";

/** A round trip on this network is shorter than any timer. */
const FASTEST = { ...reliable, name: "fast", maxUs: reliable.minUs };

async function entryFollowsSnapshot(context: ScenarioContext, clerk: Clerk): Promise<void> {
  const { cluster, demands } = context;
  const leader = await demands.leader();
  const [laggard, third] = cluster.except(leader);
  cluster.crash(laggard);
  await write(context, clerk, "k");
  await untilSnapshots(context, clerk);
  const { snapshot } = cluster.server(leader).disk;
  await put(context, clerk, "next", 0);
  if (cluster.server(leader).disk.snapshot !== snapshot) await put(context, clerk, "next", 1);
  cluster.become(FASTEST);
  // Let the leader's earlier RPCs to the laggard fail, so that it is free to send the entry at once.
  const news = cluster.hold({ to: laggard });
  await cluster.sleep(300);
  await cluster.restart(laggard);
  cluster.release(news);
  await cluster.reach(
    "the follower catches up",
    () => cluster.server(laggard).applied >= cluster.server(leader).applied,
    SETTLE_MS,
  );
  cluster.become(reliable);

  // The third server misses a write, so only the laggard can win the next election.
  cluster.crash(third);
  await put(context, clerk, "last", 0);
  cluster.crash(leader);
  await cluster.restart(third);
  await readBack(context, clerk, ["k", "next", "last"]);
  await cluster.restart(leader);
}

/**
 * A put waits at a deposed leader. That server installs a snapshot instead of applying the entry at the put's index.
 * Then a follower gets a snapshot and the next entry in quick succession, and becomes leader.
 */
export default scenario(
  "a snapshot covers a waiting submit",
  {
    plan: "send a snapshot to a replaced leader with a waiting put, and then to a follower along with an entry.",
    points: 8,
    goals: ["compaction", snapshotCoversRequest, laggardServes],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    faults: ["partition", "snapshot", "crash", "restart", "hold"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const [stranded, free] = await clients.several(2);
    await put(context, stranded, "k", 0);
    const leader = await demands.leader();
    cluster.partition([leader, stranded.id], [...cluster.except(leader), free.id]);
    void beginPut(context, stranded, "k", 1);
    await write(context, free, "k");
    await untilSnapshots(context, free);
    // The old leader learns of the new term and gets the snapshot at the same instant.
    const news = cluster.hold({ from: cluster.except(leader), to: leader });
    cluster.heal();
    await cluster.sleep(300);
    cluster.release(news);
    // The clerk may have moved on, so wait until the old leader's reply is overdue.
    await cluster.sleep(SETTLE_MS + 300);
    await clients.answered(stranded);
    await entryFollowsSnapshot(context, free);
    await snapshotsServe(context, free, ["k"]);
  },
);
