import { ELECTION_GRACE_MS, goal, LEADER_WITHIN_MS, scenario, type Goal } from "raftlab/kit";
import { agreeOnNew, healAndAgree, submit } from "../../shared/cluster-steps";
import { appliedAt } from "../../shared/goals/history";

/** Time for a restarted replica to send its recovery requests and get the replies. */
const ASKED_MS = 10;

function asksOutdated(view: "an earlier" | "a later"): Goal {
  return goal(`a restarted replica reaches one that lacks an operation, and is in ${view} view`, (run) =>
    run.all("crash").some(({ server, n }) => {
      const { term } = run.stateAt(server, n);
      const recovered = run.between("apply", server, n)[0]?.n ?? Infinity;
      return run.deliveries.some(
        ({ from, to, sent, before }) =>
          from === server &&
          n < sent.n &&
          sent.n < recovered &&
          (view === "a later" ? before.term > term : before.term < term) &&
          appliedAt(run, to, sent.n) < appliedAt(run, server, n),
      );
    }),
  );
}

/**
 * Two of three replicas have an operation, and one of them crashes. It restarts without its log, and can reach only the
 * third replica, which never had the operation (VR §4.3). Those two form a majority, but must not make progress,
 * because a recovering replica can't take part. In one round, the restarted replica also briefly reaches the primary,
 * while the third replica is in a view change.
 */
export default scenario(
  "a majority lacks a committed operation",
  {
    plan: "commit an operation on two of three replicas, restart one of the two, and leave it with the third.",
    points: 8,
    goals: ["recovery", asksOutdated("an earlier"), asksOutdated("a later")],
    servers: 3,
    faults: ["disconnect", "cut", "crash", "restart"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (const hearsBoth of cluster.rng.shuffle([true, false])) {
      await demands.agree("set a");
      const before = await demands.leader();
      // Disconnect one replica: either the primary, which never learns that it was replaced, or the next primary in
      // line, which starts a view change.
      const absent = hearsBoth ? (before + 1) % cluster.size : before;
      cluster.disconnect(absent);
      const { index, command } = await agreeOnNew(context, "set b");
      const primary = await demands.leader();
      const [holder] = cluster.except(primary, absent);
      const isAsking = (): boolean => cluster.server(absent).term > cluster.server(primary).term;
      if (hearsBoth) await cluster.reach("the disconnected replica starts a view change", isAsking, LEADER_WITHIN_MS);

      if (hearsBoth) {
        cluster.cut(primary, absent);
        cluster.cut(absent, primary);
      } else {
        cluster.disconnect(primary);
      }
      cluster.crash(holder);
      cluster.reconnect(absent);
      const back = cluster.restart(holder);
      await cluster.sleep(ASKED_MS);
      if (hearsBoth) cluster.disconnect(primary);
      await back;
      await submit(context, absent, "set c");
      // If the restarted replica is still recovering, neither replica may become primary. Otherwise, just wait.
      if (cluster.remembers(holder)) await cluster.sleep(ELECTION_GRACE_MS);
      else await demands.noLeader([holder, absent], ELECTION_GRACE_MS);

      await healAndAgree(context, "set d");
      demands.holds(index, command);
    }
  },
);
