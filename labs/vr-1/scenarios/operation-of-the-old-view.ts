import { goal, scenario, type Cluster, type Hold, type NodeId, type ScenarioContext } from "raftlab/kit";
import { anotherLeaderCommits, sleepBetween, submit, untilSeen } from "../../shared/cluster-steps";
import { acceptedIn } from "../../shared/goals/accepted-entries";
import { heardFrom, nextElection } from "../../shared/goals/history";
import { carries, lateProposals } from "../../shared/goals/proposals";

/** Time for a backup that gets no messages to start a view change. */
const ASKED_WITHIN_MS = 5_000;

/** Time for a reply to arrive. */
const ANSWERED_MS = 5;

/** Time for a primary that batches operations to send them. */
const LOST_FOR_MS = 20;

/** The approximate duration of a view change on healthy links. */
const CHANGE_MS = 6;

const afterItsLog = goal("an operation of the old view reaches a backup that waits for the new view to start", (run) =>
  lateProposals(run).some(({ to, n, sent }) => {
    const next = nextElection(run, sent.n);
    return next !== undefined && next.n < n && next.server !== to && !heardFrom(run, to, next.server, next.n, n);
  }),
);

const lostOperation = goal("the messages with a new operation are lost", (run) => {
  const lost = new Set(run.all("lose").flatMap(({ why, call }) => (why === "lost" ? call : [])));
  return run.all("send").some((sent) => lost.has(sent.call) && acceptedIn(run).some((each) => carries(sent, each)));
});

/**
 * The primary's operations reach the backups during a view change (VR §8.1). A backup that has sent its log for the new
 * view must not acknowledge them, or the old primary would consider them committed.
 */
export default scenario(
  "an operation arrives in the middle of a view change",
  {
    plan: "hold the primary's messages, and deliver them while the backups are changing the view.",
    points: 4,
    goals: ["succession", afterItsLog, lostOperation],
    servers: 3,
    faults: ["hold", "disconnect", "lose"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (let round = 0; round < 4; round++) {
      await demands.agree("set a");
      const primary = await demands.leader();
      const backups = cluster.except(primary);
      const late = cluster.hold({ from: primary, to: backups, part: "request" });
      await submit(context, primary, "set b");
      // The old primary doesn't learn that its view has ended.
      const unheard = cluster.hold({ from: backups, to: primary, part: "request" });
      const asked = cluster.capture({ from: backups, part: "request" });
      await untilSeen(cluster, "a backup starts a view change", asked, ASKED_WITHIN_MS);
      if (round === 0) {
        await releaseAsViewStarts(cluster, backups, late);
      } else {
        await sleepBetween(cluster, 0, CHANGE_MS);
        cluster.release(late);
        await cluster.sleep(ANSWERED_MS);
      }
      cluster.release(unheard);
      await demands.agree("set c");
    }
    await operationIsLost(context);
    await anotherLeaderCommits(context);
  },
);

/** Delivers the operations when one backup has become primary, and the other doesn't know that yet. */
async function releaseAsViewStarts(cluster: Cluster, backups: readonly NodeId[], late: Hold): Promise<void> {
  await cluster.reach("the next view starts", () => cluster.claimant(backups) !== undefined, ASKED_WITHIN_MS);
  const news = cluster.hold({ from: backups, to: backups });
  cluster.release(late);
  await cluster.sleep(ANSWERED_MS);
  cluster.release(news);
}

/**
 * An operation's message is lost, and nothing else is submitted. The primary must resend the operation, unless its view
 * ends.
 */
async function operationIsLost(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const primary = await demands.leader();
  const lost = cluster.hold({ from: primary, part: "request" });
  const taken = await submit(context, primary, "set d");
  await cluster.sleep(LOST_FOR_MS);
  lost.drop();
  await demands.appliedWhileLeading(primary, taken);
}
