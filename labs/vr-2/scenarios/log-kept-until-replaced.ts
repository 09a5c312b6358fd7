import { ARRIVAL_MS, committed, goal, scenario, type Cluster, type NodeId } from "raftlab/kit";
import { healAndAgree, submit } from "../../shared/cluster-steps";
import { acceptedIn } from "../../shared/goals/accepted-entries";
import { appliedAt, heardFrom, nextElection, releasedMessages } from "../../shared/goals/history";
import { hasProposal } from "../../shared/goals/proposals";

/** Time for a primary to commit an operation, even if it sends operations only with its heartbeats. */
const COMMIT_WITHIN_MS = 1_000;

/** Time for three replicas to start a view, even if they have to skip two unreachable primaries. */
const PRIMARY_WITHIN_MS = 15_000;

/** Time for a primary to send a heartbeat. */
const HEARD_WITHIN_MS = 500;

/** Time for a replica to react after it learns of a later view. */
const ACTED_MS = 50;

const noStateTransfer = goal(
  "a replica with a committed operation hears of a later view, but can't reach its primary",
  (run) =>
    releasedMessages(run).some(({ from, to, n, sender, before }) => {
      const next = nextElection(run, n);
      if (next === undefined || !sender.isLeader || sender.term <= before.term || heardFrom(run, from, to, n, next.n))
        return false;
      return acceptedIn(run).some(
        (each) =>
          appliedAt(run, to, n) < each.index &&
          each.index <= appliedAt(run, each.server, n) &&
          hasProposal(run, to, each, n),
      );
    }),
);

/**
 * Tests a flaw in the paper (VR §5.2; found by Vanlightly's TLA+ specification). An operation is committed on three of
 * five replicas, and only the primary knows that. One of the three misses the next view change, learns of the new view,
 * and requests a state transfer that never arrives. Then it forms a view with the two replicas that never had the
 * operation. If it has truncated its log in the meantime, the operation is lost. A correct program keeps the log.
 */
export default scenario(
  "a replica keeps its log until the new one arrives",
  {
    plan: "block a lagging replica's state transfer, and then group it with two replicas that lack an operation.",
    points: 8,
    goals: ["succession", noStateTransfer],
    servers: 5,
    faults: ["disconnect", "partition", "cut", "hold", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const first = await demands.leader();
    const next = (first + 1) % cluster.size;
    const [late, ...without] = cluster.rng.shuffle(cluster.except(first, next));

    cluster.partition([first, next, late], without);
    const command = cluster.command("set b");
    const agreed = await committed(cluster, first, await demands.tryAt(first, command), COMMIT_WITHIN_MS);

    // `late` is paused during the view change. The two replicas without the operation don't learn that the view has
    // started.
    cluster.pause(late);
    cluster.partition([next, ...without], [first], [late]);
    const claimant = (): NodeId | undefined => cluster.claimant([next, ...without]);
    await cluster.reach("the next view starts", () => claimant() !== undefined, PRIMARY_WITHIN_MS);
    cluster.mark("the next primary has the operation", claimant() === next);
    cluster.partition([next], without, [first], [late]);
    await cluster.sleep(ACTED_MS);

    cluster.partition([next, late], without, [first]);
    cluster.cut(late, next);
    await submit(context, next, "set c");
    await hearsOfTheView(cluster, next, late, command);

    cluster.heal();
    cluster.disconnect(first, next);
    await demands.agree("set d");
    await healAndAgree(context, "set e");
    if (agreed !== undefined) demands.holds(agreed.index, command);
  },
);

/**
 * Resumes the paused replica, and gives it messages from the new primary. It prefers messages that don't contain
 * `command`.
 */
async function hearsOfTheView(cluster: Cluster, primary: NodeId, late: NodeId, command: string): Promise<void> {
  const sent = cluster.hold({ from: primary, to: late, part: "request" });
  const isWithout = ({ text }: { text: string }): boolean => !text.includes(command);
  await cluster.waitUpTo(HEARD_WITHIN_MS, () => sent.caught.some(isWithout));
  cluster.mark("the paused replica learns of the new view", sent.caught.length > 0);
  cluster.release(sent, (caught) => (caught.some(isWithout) ? caught.filter(isWithout) : caught));
  await cluster.sleep(ARRIVAL_MS);
  cluster.cut(primary, late);
  cluster.resume(late);
  await cluster.sleep(ACTED_MS);
}
