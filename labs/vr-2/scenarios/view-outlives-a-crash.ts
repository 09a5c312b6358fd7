import { ARRIVAL_MS, committed, goal, scenario, SETTLE_MS, type Cluster, type Hold, type NodeId } from "raftlab/kit";
import { healAndAgree } from "../../shared/cluster-steps";
import { elections, releasedMessages } from "../../shared/goals/history";

/** Time for a backup that gets no messages to start a view change. */
const ASKS_WITHIN_MS = 5_000;

const isDecided = goal("the restarted backup has left the old view, or helps the old primary to commit");

const fromFormerLife = goal("a backup's view change message arrives after the backup has restarted", (run) =>
  releasedMessages(run).some(
    ({ from, sent, sender, n }) =>
      sender.term > (elections(run).findLast((election) => election.n < sent.n)?.term ?? 0) &&
      run.between("boot", from, sent.n, n).length > 0,
  ),
);

/**
 * Tests a flaw in the paper (VR §4.3; Michael et al., DISC 2017). Both backups start a view change, one after the
 * other, and crash. A backup that forgets the view change continues in the old view, and helps the old primary to
 * commit a command. Then its message from before the crash arrives, and its outdated log counts toward the new view. In
 * a correct program, the new view has that command.
 */
export default scenario(
  "a crash after starting a view change",
  {
    plan: "restart both backups after they begin a view change, and deliver their earlier messages late.",
    points: 8,
    goals: ["recovery", "succession", fromFormerLife, isDecided],
    servers: 3,
    faults: ["disconnect", "hold", "crash", "restart", "lose"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    const primary = await demands.leader();
    const { term: view } = cluster.server(primary);
    const next = (primary + 1) % cluster.size;
    const [other] = cluster.except(primary, next);

    // The next primary starts a view change, and crashes.
    const unheard = cluster.hold({ from: primary, to: next, part: "request" });
    const asked = await askAndCrash(cluster, next, { [other]: "late", [primary]: "never" });
    unheard.drop();
    await restartAndCatchUp(cluster, next, primary);

    // The other backup learns of the view change, sends its log to the next primary, and also crashes.
    cluster.release(asked);
    const log = await askAndCrash(cluster, other, { [next]: "late", [primary]: "never" });
    await restartAndCatchUp(cluster, other, primary);

    // The old primary tries to commit a command with the help of the second backup alone.
    const kept = cluster.hold({ from: primary, to: next });
    const command = cluster.command("set b");
    const taken = await demands.tryAt(primary, command);
    const hasLeft = (): boolean => cluster.server(other).term > view;
    const wasAway = hasLeft();
    await cluster.waitUpTo(SETTLE_MS, () => hasLeft() || cluster.server(primary).applied >= (taken?.index ?? 0));
    const agreed = await committed(cluster, primary, taken, 0);
    cluster.mark(isDecided.name, wasAway || agreed !== undefined);
    cluster.disconnect(primary);
    kept.drop();
    cluster.release(log);
    await demands.agree("set c");
    await healAndAgree(context, "set d");
    if (agreed !== undefined) demands.holds(agreed.index, command);
  },
);

/** A backup may recover with a log that is already out of date, and then it can't acknowledge the next command. */
async function restartAndCatchUp(cluster: Cluster, backup: NodeId, primary: NodeId): Promise<void> {
  await cluster.restart(backup);
  await cluster.waitUpTo(SETTLE_MS, () => cluster.server(backup).applied >= cluster.server(primary).applied);
}

/**
 * Waits for a server to send a request in a later view, and then crashes it. Its requests are dropped or held,
 * according to each recipient's `fate`. Returns the hold.
 */
async function askAndCrash(
  cluster: Cluster,
  server: NodeId,
  fate: { readonly [to: NodeId]: "late" | "never" },
): Promise<Hold> {
  const to = (wanted: string): NodeId[] => cluster.servers.filter((id) => fate[id] === wanted);
  const { term } = cluster.server(server);
  const said = cluster.capture({ from: server, part: "request" });
  const hasAsked = (): boolean => said.seen.length > 0 && cluster.server(server).term > term;
  const late = cluster.hold({ from: server, to: to("late"), part: "request" });
  const never = cluster.hold({ from: server, to: to("never"), part: "request" });
  await cluster.reach("a backup starts a view change", hasAsked, ASKS_WITHIN_MS);
  cluster.crash(server);
  late.close();
  await cluster.sleep(ARRIVAL_MS);
  never.drop();
  return late;
}
