import { elect, LEADER_WITHIN_MS, SAVED_MS, scenario, SETTLE_MS, type ScenarioContext } from "raftlab/kit";
import {
  drawRoles,
  healAndAgree,
  pickFollower,
  splitOff,
  submit,
  submitMany,
  untilApplied,
  untilHeld,
} from "../../shared/cluster-steps";
import { oldReplyToNewLeader } from "../../shared/goals/former-leaders";

/** The number of entries that the leader sends to one follower in its first term. */
const STORED = 7;

/** The gap between two of those entries, so that they arrive in order and each gets its own reply. */
const APART_MS = 10;

/** Time for a leader to commit every entry that it considers replicated, even if all servers save in the background. */
const COUNTED_MS = 60;

/**
 * A leader is deposed and re-elected, and then gets a reply to a request from its first term. It must ignore that
 * reply, and must also forget what it knew about its followers' logs in that term (Raft §5.3). The test controls
 * message delivery, so every run checks both.
 */
export default scenario(
  "replies from a leader's earlier term",
  {
    plan: "hold a reply to a leader until that server has been replaced and has become leader again.",
    points: 4,
    goals: ["succession", oldReplyToNewLeader],
    servers: 5,
    faults: ["disconnect", "partition", "cut", "hold", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const [leader, mate, helper, ...others] = await drawRoles(context);

    // The entries reach one follower. Only its reply to the last entry is held.
    cluster.partition([leader, mate], [helper, ...others]);
    for (let i = 1; i < STORED; i++) {
      await submit(context, leader, "set b");
      await cluster.sleep(APART_MS);
    }
    await cluster.sleep(SAVED_MS);
    const hold = cluster.hold({ from: mate, to: leader, part: "answer" });
    const requests = cluster.hold({ from: leader, to: helper, part: "request" });
    const last = await submit(context, leader, "set b");
    await untilHeld(cluster, "the reply to the last entry is held", hold, SETTLE_MS);
    hold.close();
    requests.close();

    // The other servers commit different entries at those indices, and all servers adopt their log. That log ends two
    // entries before the index that the held reply acknowledges.
    cluster.disconnect(leader, mate);
    let index = await demands.agree("set c");
    cluster.heal();
    while (last !== undefined && index < last.index - 2) index = await demands.agree("set d");

    // The old leader is re-elected, and adds two entries that reach only two of five servers. Then the held reply
    // arrives.
    const leadsAgain = await elect(cluster, leader);
    // Deliver the requests from the leader's first term. They are rejected, and the leader must ignore those rejections
    // too.
    cluster.release(requests);
    if (!leadsAgain) return;
    await cluster.sleep(APART_MS);
    cluster.partition([leader, helper], [mate, ...others]);
    const commands = [cluster.command("set e"), cluster.command("set e")];
    const started = await demands.tryAt(leader, commands[0]);
    await demands.tryAt(leader, commands[1]);
    if (started !== undefined) await demands.notApplied(commands, COUNTED_MS);
    cluster.heal();
    for (const id of [mate, ...others]) cluster.cut(leader, id);
    for (const id of others) cluster.cut(id, leader);
    cluster.release(hold);
    // The helper could now be elected and commit the entries, so only the laws can tell whether a commit is too early.
    if (started !== undefined) await cluster.sleep(COUNTED_MS);
    await healAndAgree(context, "set f");
    await cutBeforeItsOwnEntries(context);
  },
);

/**
 * A leader inherits one uncommitted entry and adds two of its own. Another leader replaces all three. When the earlier
 * leader is re-elected, it must send a lagging server its current log, not the replaced entries.
 */
async function cutBeforeItsOwnEntries(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const [old, heir] = await pickFollower(context);
  splitOff(cluster, old, heir);
  await submit(context, old, "set g");
  await cluster.sleep(COUNTED_MS);
  splitOff(cluster, old);
  const leads = cluster.reach("the successor becomes leader", () => cluster.server(heir).isLeader, LEADER_WITHIN_MS);
  await Promise.all([elect(cluster, heir), leads.then(() => cluster.disconnect(heir))]);
  await submitMany(context, heir, "set h", 2);
  await demands.agree("set i");
  const index = await demands.agree("set i");
  cluster.heal();
  cluster.disconnect(old);
  await untilApplied(cluster, "the successor's own entries are replaced", heir, index, SETTLE_MS);
  await elect(cluster, heir);
  cluster.reconnect(old);
  await demands.agree("set j");
}
