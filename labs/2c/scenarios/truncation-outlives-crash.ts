import { scenario, type ScenarioContext } from "raftlab/kit";
import { healAndAgree, reboot, submit, submitMany, untilApplied } from "../../shared/cluster-steps";
import { replacementHasSoleHolder, restartsWithOldTail } from "../../shared/goals/crashes";
import { ANNOUNCED_WITHIN_MS } from "../../shared/messages";

/** Time from `start` to commit on healthy links: two slow heartbeats, with some slack. */
const COMMIT_WITHIN_MS = 2_000;

/** The length of the old tail. */
const TAIL = 3;

/** More entries than fit in one message, in most programs that limit the size of a batch. */
const MANY = 140;

/**
 * A follower replaces its old tail (uncommitted entries) with new entries, helps to commit them, and crashes. The old
 * tail must not reappear (Raft §5.3 deletes a conflicting entry and all that follow; Figure 2 makes the log
 * persistent).
 */
export default scenario(
  "a replaced log tail stays replaced",
  {
    plan: "replace a former leader's uncommitted entries, and then crash and restart it.",
    points: 6,
    goals: ["recovery", replacementHasSoleHolder, restartsWithOldTail],
    servers: 3,
    faults: ["disconnect", "crash", "restart"],
  },
  async (context) => {
    await context.demands.agree("set a");
    // The log gets shorter, and the follower crashes at once. Then it keeps its length, and the follower learns of the
    // commit.
    await replaceTail(context, 1, 0);
    await replaceTail(context, TAIL, ANNOUNCED_WITHIN_MS);
    await afterALongTerm(context);
  },
);

/**
 * Replaces a former leader's tail with `count` entries. That server crashes `crashAfterMs` after they are committed.
 */
async function replaceTail(context: ScenarioContext, count: number, crashAfterMs: number): Promise<void> {
  const { cluster, demands } = context;
  const former = await demands.leader();
  const [one, other] = cluster.except(former);
  cluster.disconnect(former);
  await submitMany(context, former, "set b", TAIL);

  // The former leader rejoins as the only reachable follower, and its tail is replaced.
  const leader = await demands.leader();
  const lagging = leader === one ? other : one;
  cluster.disconnect(lagging);
  cluster.reconnect(former);
  let last = 0;
  for (let i = count; i > 0; i--) {
    last = (await submit(context, leader, "set c"))?.index ?? last;
  }
  await untilApplied(cluster, "the replacement entries are committed", leader, last, COMMIT_WITHIN_MS);
  await cluster.sleep(crashAfterMs);
  cluster.crash(former);

  cluster.disconnect(leader);
  await cluster.restart(former);
  cluster.reconnect(lagging);
  await demands.agree("set d");
  await healAndAgree(context, "set e");
}

/**
 * A former leader has an old tail after many committed entries from the same term. It restarts, and so forgets what is
 * committed. A new leader may resend all those entries in several messages. Each message confirms only the entries that
 * it carries (Raft Figure 2, AppendEntries step 5).
 */
async function afterALongTerm(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const former = await demands.leader();
  await submitMany(context, former, "set f", MANY);
  await demands.agree("set g");
  cluster.disconnect(former);
  await submit(context, former, "set b");
  await demands.agree("set c");
  // Force a new election. The next leader starts probing at the end of its log, where the former leader has an entry
  // from another term.
  const leader = await demands.leader();
  await reboot(cluster, former, leader);
  await demands.agree("set h");
  cluster.reconnect(former);
  await demands.agree("set e");
}
