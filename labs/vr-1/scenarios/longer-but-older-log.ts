import {
  committed,
  goal,
  LEADER_WITHIN_MS,
  scenario,
  type Cluster,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { disconnectLeader, healAndAgree, submitMany } from "../../shared/cluster-steps";
import { conflictsIn } from "../../shared/goals/proposals";

/**
 * The number of operations that only the old primary gets. It is enough to make that log longer than the logs of later
 * views.
 */
const NEVER_COMMITTED = 6;

/** Time for a primary to commit an operation, even if it sends operations only with its heartbeats. */
const COMMIT_WITHIN_MS = 1_500;

const olderLeads = goal("a replica with a longer but older log becomes primary", (run) =>
  conflictsIn(run).some(({ older, election }) => election.server === older.server),
);

const newerLeads = goal("a new primary is offered a longer but older log", (run) =>
  conflictsIn(run).some(({ older, election }) => election.server !== older.server),
);

const secondAttempt = goal("a longer but older log goes through a view change that fails", (run) =>
  conflictsIn(run).some(({ newer, election }) => election.term > newer.term + 1),
);

const formerPrimaryJoins = goal("the newer log belongs to a former primary");

/**
 * A replica returns with many operations from an old view, and joins a replica that has a shorter log from a later view
 * (VR §4.2 step 3). The last operation in the shorter log is committed, but neither replica knows that, so it survives
 * only if the right log is chosen. Each of the two replicas is the next primary once. In a third round, their first
 * view change fails. In another, the shorter log is that of the later view's primary.
 */
export default scenario(
  "a longer but older log",
  {
    plan: "force a view change between a replica with a long, old log and one with a short, newer log.",
    points: 4,
    goals: ["succession", olderLeads, newerLeads, secondAttempt, formerPrimaryJoins],
    servers: 3,
    faults: ["disconnect"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const rounds = cluster.rng.shuffle(["older leads", "newer leads", "interrupted"] as const);
    // If primaries report a stale view, only the first one's is right. So that round must come first.
    for (const round of ["former primary", ...rounds] as const) {
      await demands.agree("set a");
      const old = await disconnectLeader(context);
      await submitMany(context, old, "set b", NEVER_COMMITTED);
      await demands.agree("set c");
      if (round === "older leads") await endView(context, old);

      const primary = await demands.leader();
      const command = cluster.command("set d");
      const agreed = await committed(cluster, primary, await demands.tryAt(primary, command), COMMIT_WITHIN_MS);
      cluster.disconnect(primary);
      if (round === "former primary") await swapForBackup(cluster, primary, old);
      cluster.reconnect(old);
      if (round === "interrupted") await interruptViewChange(cluster, old, cluster.server(primary).term);
      await demands.agree("set e");
      await healAndAgree(context, "set f");
      if (agreed !== undefined) demands.holds(agreed.index, command);
    }
  },
);

/** Disconnects a replica as soon as it joins a view after `view`, until it gives up on that one. */
async function interruptViewChange(cluster: Cluster, replica: NodeId, view: number): Promise<void> {
  const state = cluster.server(replica);
  if (!(await cluster.reach("the old primary joins a view change", () => state.term > view, LEADER_WITHIN_MS))) return;
  const { term } = state;
  cluster.disconnect(replica);
  await cluster.reach("the view change fails", () => state.term > term, LEADER_WITHIN_MS);
  cluster.reconnect(replica);
}

/** Reconnects a primary once its backup has left the view. Disconnects that backup as soon as the primary follows. */
async function swapForBackup(cluster: Cluster, primary: NodeId, absent: NodeId): Promise<void> {
  const [backup] = cluster.except(primary, absent);
  const { term } = cluster.server(primary);
  await cluster.reach("the backup starts a view change", () => cluster.server(backup).term > term, LEADER_WITHIN_MS);
  cluster.reconnect(primary);
  await cluster.reach(formerPrimaryJoins.name, () => cluster.server(primary).term > term, LEADER_WITHIN_MS);
  cluster.disconnect(backup);
}

/** Forces a view change between the two remaining replicas, so that the backup becomes primary. */
async function endView({ cluster, demands }: ScenarioContext, absent: NodeId): Promise<void> {
  const primary = await demands.leader();
  const [backup] = cluster.except(primary, absent);
  const { term } = cluster.server(primary);
  cluster.disconnect(primary);
  await cluster.reach("the backup starts a view change", () => cluster.server(backup).term > term, LEADER_WITHIN_MS);
  cluster.reconnect(primary);
  await demands.agree("set g");
}
