/**
 * A story that checks that a service's snapshot holds the state at its index, and no later one. The leader applies
 * another entry right after the one that fills its log, and crashes as soon as it has saved the snapshot.
 *
 * If the snapshot wrongly includes that entry, the restarted server executes it twice. That shows only in a service
 * without a table of duplicates or versions.
 */
import { afterSnapshot } from "../../../../engine/faults/crash-plans";
import { goal, HEARTBEAT_MS, ROUND_TRIP_MS, type NodeId, type Story, type ScriptContext } from "../../../scripting/kit";
import { MANY_ENTRIES } from "../../../scripting/log-steps";

/** Lets the leader commit two commands at once. */
async function commitPair({ cluster, servers, workload }: ScriptContext, leader: NodeId): Promise<void> {
  const server = cluster.server(leader);
  const { applied } = server;
  const answers = cluster.hold({ from: servers, to: leader, part: "answer" });
  await workload.offer(leader, 2);
  await cluster.sleep(ROUND_TRIP_MS);
  cluster.release(answers, (all) => all.toReversed());
  await cluster.waitUpTo(2 * HEARTBEAT_MS, () => !server.isUp || server.applied > applied + 1);
  await cluster.sleep(ROUND_TRIP_MS);
}

/** Fills the leader's log until it has saved a snapshot, so that the next few commands cause none. */
export function fillUntilSnapshot({ cluster, workload }: ScriptContext, leader: NodeId): Promise<void> {
  const { disk } = cluster.server(leader);
  const before = disk.snapshot;
  return workload.fill(leader, MANY_ENTRIES, () => disk.snapshot !== before);
}

export const untimelySnapshot: Story = {
  name: "untimely-snapshot",
  summary: "let a leader apply more entries around a snapshot, and restarted it from that snapshot",
  family: "crashes",
  needs: ["compacts", "survivesCrashes", "isSubstitute"],
  goals: [goal("a server crashes after its snapshot", (run) => run.all("crash").length > 0)],
  audits: { service: [["silence"]] },
  async play(context, leader) {
    const { cluster, workload, stallInjector } = context;
    const server = cluster.server(leader);
    const isStalled = (): boolean => cluster.stalls!.servers.length > 0;
    cluster.crashWithin(leader, afterSnapshot(server.disk.snapshot));
    // Only in an audit with stalls: also delay one of the service's threads, which may be the one that takes the
    // snapshot.
    stallInjector.setInService(leader);
    for (let i = 0; i < MANY_ENTRIES / 2 && server.isUp && server.isLeader && !isStalled(); i++)
      await commitPair(context, leader);
    if (isStalled()) await context.commit(leader, 1);
    stallInjector.remove();
    // Release the delayed threads in order. Otherwise, a later snapshot would make the delayed one obsolete.
    stallInjector.release("earliest first");
    await cluster.waitUpTo(HEARTBEAT_MS, () => !server.isUp);
    cluster.callOffCrashes();
    if (server.isUp) return;
    await context.endFaults();
    const next = await context.waitForLeader();
    await context.commit(next, 1);
    await context.untilCaughtUp([leader], next, 2 * HEARTBEAT_MS);
    await workload.readAt?.(leader);
    await context.untilIdle();
  },
};
