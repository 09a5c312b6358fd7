/** Tests kill() on a key/value server with a waiting client. */
import { scenario, SETTLE_MS } from "raftlab/kit";
import { killAll, sleepBetween } from "../../shared/cluster-steps";
import { atLeader, requestGoal } from "../../shared/goals/requests";

const killedWhileWaiting = requestGoal(
  "a leader is killed while a client waits for it",
  atLeader,
  ({ to, n, done }, run) => run.between("kill", to, n, done).length > 0,
);

/**
 * `kill()` stops a key/value server and its Raft, even if requests are waiting. One second later, it must no longer
 * send requests, save or apply (docs/students/interface.md#crash-restart-pause-kill).
 */
export default scenario(
  "killed servers are silent",
  {
    plan: "call kill() on every server while a client waits, and watch for any further activity.",
    points: 3,
    goals: ["service", killedWhileWaiting],
    servers: 3,
    faults: ["disconnect", "partition", "kill"],
  },
  async ({ cluster, demands, clients }) => {
    const clerk = await clients.clerk();
    await clients.put(clerk, "x", "v1");
    // Wait for the next heartbeat, which tells the followers about the commit.
    await cluster.sleep(SETTLE_MS);
    const leader = await demands.leader();
    cluster.partition([leader, clerk.id], cluster.except(leader));
    void clerk.append("x", "v2");
    await sleepBetween(cluster, 5, 300);
    cluster.disconnect(clerk.id);
    await killAll(cluster);
  },
);
