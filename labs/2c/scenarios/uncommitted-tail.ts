import {
  afterSave,
  betweenSaves,
  everyoneRestarts,
  firstOf,
  SAVED_MS,
  scenario,
  type ScenarioContext,
} from "raftlab/kit";
import {
  disconnectLeader,
  healAndAgree,
  makeCommands,
  reboot,
  sleepBetween,
  submit,
  untilDown,
} from "../../shared/cluster-steps";
import { followerCrashesWhileSaving, restartsWithOldTail } from "../../shared/goals/crashes";
import { shareTail } from "../../shared/shared-tail";

/** Time for a new entry to reach a follower and be saved: two slow heartbeats, with some slack. */
const SAVED_WITHIN_MS = 700;

/**
 * A leader restarts with entries that no other server has. They are in its log, but they aren't committed (Raft §5.3).
 * The other servers commit different entries at those indices.
 */
export default scenario(
  "a leader restarts with an uncommitted tail",
  {
    plan: "restart servers that hold uncommitted entries, while a new leader accepts other commands.",
    points: 3,
    goals: ["recovery", restartsWithOldTail, followerCrashesWhileSaving],
    servers: 5,
    faults: ["disconnect", "partition", "crash", "crash within", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const leader = await disconnectLeader(context);
    const tail = makeCommands(cluster, "set b", 3);
    for (const command of tail) await demands.tryAt(leader, command);
    await sleepBetween(cluster, 0, 200);
    await reboot(cluster, leader);
    await demands.notApplied(tail, SAVED_WITHIN_MS);
    for (let i = cluster.rng.int(1, 4); i > 0; i--) await demands.agree("set c");
    cluster.reconnect(leader);
    await demands.agree("set d");
    await halfReplaced(context);
    await everyoneRestarts(context);
  },
);

/**
 * Two servers share an uncommitted tail. One of them crashes while it replaces the tail with a new entry, which reaches
 * no other server. Then the old tail is committed after all, and must be the same on both servers.
 */
async function halfReplaced(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const { former, companion, leader, others } = await shareTail(context, 3);
  cluster.partition([leader, companion], [former], others);
  // Wait until the companion has saved the new term, so that its next save is the one that truncates its log.
  await cluster.reach(
    "the follower with the old tail learns the new term",
    () => cluster.server(companion).term === cluster.server(leader).term,
    SAVED_WITHIN_MS,
  );
  await cluster.sleep(SAVED_MS);
  cluster.crashWithin(companion, firstOf(betweenSaves, afterSave));
  await submit(context, leader, "set e");
  await untilDown(cluster, "the follower crashes while it replaces its old tail", companion, SAVED_WITHIN_MS);
  cluster.callOffCrashes();
  await cluster.restart(companion);
  cluster.partition([leader], [former, companion, ...others]);
  await demands.agree("set f");
  await healAndAgree(context, "set g");
}
