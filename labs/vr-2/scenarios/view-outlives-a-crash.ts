import { ARRIVAL_MS, committed, reliable, scenario, type Cluster, type Hold, type NodeId } from "raftlab/kit";

/** A backup that hears nothing asks for the next view within this, ms. */
const ASKS_WITHIN_MS = 5_000;

/** From a command to its commit over healthy links, ms: well below a backup's patience. */
const COMMIT_WITHIN_MS = 20;

/**
 * A hole of the paper (VR §4.3; Michael and others, DISC 2017). Both backups ask for a view, one after the other, and crash.
 * Who forgets that goes on in the old view, and commits there with the old primary; then what it had said arrives, and it
 * counts for the new view, with the log of its former life. Steering only: in a right program the new view has that command.
 */
export default scenario(
  "a view asked for before a crash",
  {
    points: 8,
    shows: ["recovery", "succession"],
    servers: 3,
    network: reliable,
    promises: ["disconnect", "hold", "crash", "restart", "lose"],
  },
  async ({ cluster, demands }) => {
    await demands.agree("before");
    const primary = await demands.leader();
    const next = (primary + 1) % cluster.size;
    const [other] = cluster.except(primary, next);

    // The next primary asks for its view, and forgets it.
    const unheard = cluster.hold({ from: primary, to: next, part: "request" });
    const asked = await askAndCrash(cluster, next, { [other]: "late", [primary]: "never" });
    unheard.drop();
    await cluster.restart(next);

    // The other backup hears of that, sends its log to the next primary, and forgets it, too.
    cluster.release(asked);
    const log = await askAndCrash(cluster, other, { [next]: "late", [primary]: "never" });
    await cluster.restart(other);

    // The old view goes on with it.
    const kept = cluster.hold({ from: primary, to: next });
    const command = cluster.command("in the old view");
    const taken = await demands.tryAt(primary, command);
    const agreed = await committed(cluster, primary, taken, COMMIT_WITHIN_MS);
    cluster.disconnect(primary);
    kept.drop();
    cluster.release(log);
    await demands.agree("in the new view");
    cluster.heal();
    await demands.agree("by all");
    if (agreed !== undefined) demands.holds(agreed.index, command);
  },
);

/** A server says something by itself, and crashes; what it said to one waits in the hold, and to the other it is lost. */
async function askAndCrash(
  cluster: Cluster,
  server: NodeId,
  fate: { readonly [to: NodeId]: "late" | "never" },
): Promise<Hold> {
  const to = (wanted: string): NodeId[] => cluster.servers.filter((id) => fate[id] === wanted);
  const said = cluster.capture({ from: server, part: "request" });
  const late = cluster.hold({ from: server, to: to("late"), part: "request" });
  const never = cluster.hold({ from: server, to: to("never"), part: "request" });
  await cluster.reach("a backup asks for a view", () => said.seen.length > 0, ASKS_WITHIN_MS);
  cluster.crash(server);
  await cluster.sleep(ARRIVAL_MS);
  never.drop();
  late.close();
  return late;
}
