/** Tests that a lagging server catches up from a snapshot. */
import { goal, scenario, SETTLE_MS } from "raftlab/kit";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";

const installed = goal("the lagging server installs a snapshot", (run) => run.all("applySnapshot").length > 0);

/**
 * A server falls so far behind that the others have discarded the entries that it needs. It gets a snapshot, and is
 * then needed for a majority (Raft §7).
 */
export default scenario(
  "a snapshot for a server that fell far behind",
  {
    plan: "cut off a server while the others take snapshots, and then make it part of a bare majority.",
    points: 4,
    goals: ["compaction", installed],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["disconnect", "snapshot"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    const clerk = await clients.clerk();
    await clients.put(clerk, "a", "A");
    const leader = await demands.leader();
    const laggard = cluster.rng.pick(cluster.servers);
    cluster.disconnect(laggard);
    for (let i = 0; i < 40; i++) await clients.put(clerk, String(i % 10), `${i}`);
    await clients.append(clerk, "b", "B");
    await smallStateAtRest(context);

    cluster.heal();
    await clients.put(clerk, "c", "C");
    const absent = laggard === leader ? cluster.rng.pick(cluster.except(laggard)) : leader;
    cluster.disconnect(absent);
    await clients.put(clerk, "d", "D");
    for (const key of ["a", "b", "1", "d"]) await clients.get(clerk, key);
    cluster.heal();
    await clients.append(clerk, "e", "E");
    for (const key of ["b", "c", "e", "9"]) await clients.get(clerk, key);
    await cluster.waitUpTo(SETTLE_MS, () => cluster.server(laggard).restored > 0);
  },
);
