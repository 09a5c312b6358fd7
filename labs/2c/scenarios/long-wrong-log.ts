/**
 * A new leader must back up over many entries at a time, whether the follower has wrong ones or none (Raft §5.3, last
 * paragraphs). MIT's TestFigure8Unreliable3C needs that too.
 */
import { AGREE_WITHIN_MS, ARRIVAL_MS, everyoneRestarts, goal, reliable, scenario, slow } from "raftlab/kit";
import type { ScenarioContext } from "raftlab/kit";
import { disconnectLeader, reboot, submitMany } from "../../shared/cluster-steps";
import { lawForFailedCheck } from "../../shared/failed-check";

const ENTRIES = 300;

/** One round trip for each entry takes 12 s. With a longer log instead, a slow repair would cost much more CPU time. */
const NETWORK = { ...slow, minUs: 20_000, maxUs: 20_000 };

/** MIT's tests allow 10 s for an agreement. A course's own limit may be longer. */
const REPAIR_WITHIN_MS = Math.max(10_000, AGREE_WITHIN_MS);

export const repairsAreFast = lawForFailedCheck({
  id: "a-leader-repairs-a-long-log-quickly",
  title: "A leader repairs a long log quickly",
  what: "The leader took too long to repair a follower's log. It must back up over several entries in a round trip (end of §5.3), and also send several at a time.",
});

const needsRepair = goal("a new leader needs a follower with a long wrong log");

export default scenario(
  "a long wrong log is repaired quickly",
  {
    plan: `time the repair of a log with ${ENTRIES} wrong entries, and then of one that lacks as many.`,
    points: 2,
    goals: ["succession", needsRepair],
    servers: 3,
    faults: ["disconnect", "crash", "restart", "delay"],
    measuresSpeed: true,
  },
  async (context) => {
    await timeRepair(context, "wrong");
    await timeRepair(context, "missing");
    await everyoneRestarts(context);
  },
);

/** Lets a leader that is cut off miss many entries, and times a new leader's repair of its log. */
async function timeRepair(context: ScenarioContext, entries: "wrong" | "missing"): Promise<void> {
  const { cluster, demands } = context;
  await demands.agree("set a");
  const stale = await disconnectLeader(context);
  if (entries === "wrong") await submitMany(context, stale, "b", ENTRIES);
  await submitMany(context, await demands.leader(), "c", ENTRIES);
  await demands.agree("set d");

  // Only a new leader starts from the end of its log.
  const second = await demands.leader();
  cluster.crash(second);
  // Its last messages must not reach the stale server.
  await cluster.sleep(ARRIVAL_MS);
  cluster.become(NETWORK);
  await reboot(cluster, stale);
  cluster.reconnect(stale);
  const leader = await demands.leader();
  cluster.mark(needsRepair.name, leader !== stale);
  const beganAtMs = cluster.nowMs;
  await demands.agree("set e");
  const tookMs = Math.round(cluster.nowMs - beganAtMs);
  const expected = `${cluster.name(leader)} repairs ${cluster.name(stale)}'s ${ENTRIES} ${entries} entries within ${REPAIR_WITHIN_MS} ms`;
  demands.noteLimit({ what: `ms to repair ${ENTRIES} ${entries} entries`, value: tookMs, limit: REPAIR_WITHIN_MS });
  demands.that(tookMs <= REPAIR_WITHIN_MS, expected, `agreement after ${tookMs} ms`, repairsAreFast);

  cluster.become(reliable);
  await cluster.restart(second);
}
