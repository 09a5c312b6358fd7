import { elect, scenario, type ScenarioContext } from "raftlab/kit";
import { nextCandidate } from "../../shared/candidates";
import { disconnectLeader, drawRoles, healAndAgree, submit } from "../../shared/cluster-steps";
import { outdatedReturns } from "../../shared/goals/replication";

/**
 * Time for a leader to step down, in programs that do so when replies stop: two slow election timeouts, with some
 * slack.
 */
const ALONE_MS = 2_200;

/**
 * A server raises its term to ask for votes, and is disconnected at that instant. The others stay in their term and
 * commit more entries. Then the server returns, and in some rounds the leader is disconnected. Now one server has the
 * higher term and another has the longer log. All servers must still get the entries, from this leader or the next
 * (Raft §5.1, §5.4.1).
 */
export default scenario(
  "a new candidate is disconnected immediately",
  {
    plan: "cut off candidates and other servers, go on without them, and commit commands after their return.",
    points: 2,
    goals: ["succession", outdatedReturns],
    servers: 3,
    faults: ["disconnect", "pause"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (const isLeaderLost of [true, false, true]) {
      await demands.agree("set a");
      const leader = await demands.leader();
      const early = await nextCandidate(cluster, leader);
      cluster.disconnect(early);
      cluster.reconnect(leader);
      for (let i = cluster.rng.int(1, 3); i > 0; i--) await demands.agree("set b");

      if (isLeaderLost) await disconnectLeader(context);
      cluster.reconnect(early);
      await demands.agree("set c");
      await healAndAgree(context, "set d");
    }
    await longerLogInAnOlderTerm(context);
    await severalTermsBehind(context);
  },
);

/**
 * The reverse case: the server that was disconnected has the longer log, and the one that stayed has the higher term.
 */
async function longerLogInAnOlderTerm(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  const old = await disconnectLeader(context);
  await submit(context, old, "set e");
  await cluster.waitUpTo(ALONE_MS, () => !cluster.server(old).isLeader);
  await disconnectLeader(context);
  cluster.reconnect(old);
  await demands.agree("set f");
}

/**
 * A server misses several terms, and then its vote is needed. It must learn the current term from another server (Raft
 * §5.1).
 */
async function severalTermsBehind(context: ScenarioContext): Promise<void> {
  const { cluster, demands } = context;
  await healAndAgree(context, "set d");
  const [leader, behind, other] = await drawRoles(context);
  cluster.disconnect(behind);
  for (const id of [other, leader]) await elect(cluster, id);
  await demands.agree("set g");
  await disconnectLeader(context);
  cluster.reconnect(behind);
  await demands.agree("set h");
}
