import {
  afterSave,
  betweenSaves,
  everyoneRestarts,
  firstOf,
  reliable,
  SAVED_MS,
  scenario,
  type ScenarioContext,
} from "raftlab/kit";
import { shareTail } from "../../shared/shared-tail";
import { restartsWithOldTail, followerCrashesWhileSaving } from "../../shared/goals/crashes";

/** Time for a new entry to reach a follower and be saved: two slow heartbeats, with some slack. */
const SAVED_WITHIN_MS = 700;

/**
 * A leader restarts with entries that no other server has. They are in its log, but they aren't committed (Raft §5.3).
 * The other servers commit different entries at those indices.
 */
export default scenario(
  "a leader restarts with an uncommitted tail",
  {
    summary:
      "The test set out to restart servers that held uncommitted entries, while a new leader took other commands.",
    points: 3,
    goals: ["recovery", restartsWithOldTail, followerCrashesWhileSaving],
    servers: 5,
    network: reliable,
    faults: ["disconnect", "partition", "crash", "crash within", "restart"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    await demands.agree("set a");
    const leader = await demands.leader();
    cluster.disconnect(leader);
    const tail = Array.from({ length: 3 }, () => cluster.command("set b"));
    for (const command of tail) await demands.tryAt(leader, command);
    await cluster.sleep(cluster.dice.int(0, 200));
    cluster.crash(leader);
    await cluster.restart(leader);
    await demands.notApplied(tail, SAVED_WITHIN_MS);
    for (let i = cluster.dice.int(1, 4); i > 0; i--) await demands.agree("set c");
    cluster.reconnect(leader);
    await demands.agree("set d");
    await halfReplaced(stage);
    await everyoneRestarts(stage);
  },
);

/**
 * Two servers share an uncommitted tail. One of them crashes while it replaces the tail with a new entry, which reaches
 * no other server. Then the old tail is committed after all, and must be the same on both servers.
 */
async function halfReplaced(stage: ScenarioContext): Promise<void> {
  const { cluster, demands } = stage;
  const { former, companion, leader, others } = await shareTail(stage, 3);
  cluster.partition([leader, companion], [former], others);
  // Wait until the companion has saved the new term, so that its next save is the one that truncates its log.
  await cluster.reach(
    "the follower with the old tail learns the new term",
    () => cluster.server(companion).term === cluster.server(leader).term,
    SAVED_WITHIN_MS,
  );
  await cluster.sleep(SAVED_MS);
  cluster.crashWithin(companion, firstOf(betweenSaves, afterSave));
  await demands.tryAt(leader, cluster.command("set e"));
  await cluster.reach(
    "the follower crashes while it replaces its old tail",
    () => !cluster.server(companion).isUp,
    SAVED_WITHIN_MS,
  );
  cluster.callOffCrashes();
  await cluster.restart(companion);
  cluster.partition([leader], [former, companion, ...others]);
  await demands.agree("set f");
  cluster.heal();
  await demands.agree("set g");
}
