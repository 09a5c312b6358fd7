import {
  afterSnapshot,
  elect,
  percent,
  reliable,
  scenario,
  SETTLE_MS,
  type Clerk,
  type ScenarioContext,
} from "raftlab/kit";
import { disconnectFollower, reboot, sleepBetween } from "../../shared/cluster-steps";
import { pieces } from "../../shared/compaction";
import { atLeader, isRead, readAfterRestart, requestGoal } from "../../shared/goals/requests";
import { answeredAt, getAt } from "../../shared/reads";
import { APPENDS_AT_MOST, appendUntilSnapshot, MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";

/** A value this large makes a snapshot span several pieces, in programs that split snapshots. */
const LARGE_BYTES = 3_000;

/** A link so slow that many operations complete while a snapshot's pieces are being sent. */
const SLOW = { ...reliable, minUs: 20_000, maxUs: 25_000 };

const readAfterCrashInSave = requestGoal(
  "a read reaches a leader that crashed right after it saved a snapshot",
  isRead,
  atLeader,
  ({ to, n }, run) => {
    const crash = run.between("crash", to, 0, n).at(-1);
    return crash !== undefined && crash.kept > 0 && run.between("save", to, 0, crash.n).at(-1)?.snapshot !== undefined;
  },
);

/**
 * Each server in turn restarts from its snapshot, becomes leader, and serves reads. The results must include all
 * earlier writes, both in the snapshot and after it.
 */
export default scenario(
  "a server that restarted from a snapshot becomes leader",
  {
    plan: "restart each server from its snapshot, make it leader, and read from it.",
    points: 6,
    goals: ["compaction", readAfterRestart, readAfterCrashInSave],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    faults: ["disconnect", "cut", "pause", "crash", "crash within", "restart", "snapshot", "delay"],
  },
  async (context) => {
    const { cluster, clients } = context;
    const [reader, writer] = await clients.several(2);
    for (const restarted of cluster.rng.shuffle(cluster.servers)) {
      for (let i = cluster.rng.int(8, 15); i > 0; i--) {
        await clients.append(writer, cluster.rng.pick(["x", "y"]), `(${restarted}.${i})`);
      }
      await sleepBetween(cluster, 0, 300);
      cluster.crash(restarted);
      if (cluster.rng.chance(percent(50))) await clients.append(writer, "x", `(v${restarted})`);
      await cluster.restart(restarted);
      await elect(cluster, restarted);
      await getAt(context, restarted, reader, ["x", "y"]);
    }
    await crashWhileSaving(context, writer);
    await saveWhileSending(context, writer);
    await smallStateAtRest(context);
  },
);

/** The leader crashes right after it saves a snapshot. That one save must hold a complete and consistent state. */
async function crashWhileSaving({ cluster, demands, clients }: ScenarioContext, clerk: Clerk): Promise<void> {
  const leader = await demands.leader();
  const server = cluster.server(leader);
  cluster.crashWithin(leader, afterSnapshot(server.disk.snapshot));
  const clerks = [clerk, ...(await clients.several(3))];
  const areDone = (): boolean => clerks.every(({ open }) => open === undefined);
  for (let i = 0; i < APPENDS_AT_MOST && server.isUp && areDone(); i++) {
    for (const each of clerks) void each.append("x", `(w${each.id}.${i})`);
    await cluster.waitUpTo(SETTLE_MS, () => !server.isUp || areDone());
  }
  cluster.mark("the leader crashes right after it saves a snapshot", !server.isUp);
  cluster.callOffCrashes();
  await cluster.restart(leader);
  await elect(cluster, leader);
  await clients.answered();
  await answeredAt(cluster, leader, clerk, SETTLE_MS);
  cluster.heal();
  await clients.answered(clerk);
}

/**
 * The leader saves new snapshots while it is sending an older one to a lagging server. Keys that are written during
 * that time must survive.
 */
async function saveWhileSending(context: ScenarioContext, clerk: Clerk): Promise<void> {
  const { cluster, clients } = context;
  const [leader, laggard] = await disconnectFollower(context);
  await clients.put(clerk, "k1", cluster.command("v", LARGE_BYTES));
  for (let i = 0; i < 2; i++) await appendUntilSnapshot(context, clerk, [leader]);
  cluster.become({ ...reliable, name: "slow for one server", links: { [`${leader}>${laggard}`]: SLOW } });
  const sent = cluster.capture(pieces(context, leader, laggard));
  cluster.reconnect(laggard);
  await cluster.reach("a second piece is sent to the lagging server", () => sent.seen.length > 1, SETTLE_MS);
  await clients.put(clerk, "k2", "v9");
  await appendUntilSnapshot(context, clerk, [leader]);
  cluster.become(reliable);
  await cluster.sleep(SETTLE_MS);
  await appendUntilSnapshot(context, clerk, [leader]);
  await reboot(cluster, leader);
  await elect(cluster, leader);
  await getAt(context, leader, clerk, ["k2", "k1"]);
}
