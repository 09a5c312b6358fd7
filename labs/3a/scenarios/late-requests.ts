import { duplicating, elect, goal, reliable, reordering, scenario, type Message, type NodeId } from "raftlab/kit";
import { untilApplied } from "../../shared/cluster-steps";
import { clientRequests, isWrite } from "../../shared/goals/requests";
import { workload } from "../../shared/workload";

/** Time for a server to catch up after it was disconnected: a few slow heartbeats. */
const CAUGHT_UP_WITHIN_MS = 1_000;

/** Time for the old requests to arrive, and for any resulting entries to be committed. */
const LATE_MS = 100;

const oldWriteAgain = goal("a leader gets a copy of a write after the client's next write has returned", (run) => {
  const writes = clientRequests(run).filter((request) => isWrite(request, run));
  return writes.some(
    ({ from, n, done, before }) =>
      before.isLeader && done < n && writes.some((next) => next.from === from && done < next.done && next.done < n),
  );
});

/**
 * The network duplicates and reorders client requests. Later, one server becomes leader and gets a copy of every
 * request that was ever sent to it. None of them may be executed again.
 */
export default scenario(
  "requests that arrive twice or late",
  {
    plan: "repeat or reorder clients' requests, and later deliver old ones again to a leader.",
    points: 4,
    goals: ["failover", oldWriteAgain],
    servers: 3,
    faults: ["disconnect", "echo", "duplicate", "delay", "pause"],
  },
  async (context) => {
    const { cluster, demands, clients } = context;
    await demands.leader();
    cluster.become(cluster.rng.pick([duplicating, reordering, { ...duplicating, longPpm: 100_000, longUs: 200_000 }]));
    const asked = cluster.capture({ from: [3, 4, 5], part: "request" });
    await workload(context, { clerks: 3, operations: 4, keys: 1, getPpm: 300_000 });

    const reader = await clients.clerk();
    cluster.become(reliable);
    await clients.get(reader, "key-0");
    // A duplicate goes to its original recipient, which must be leader to accept it.
    const receiver = mostAsked(asked.seen);
    const applied = Math.max(...cluster.servers.map((id) => cluster.server(id).applied));
    await untilApplied(cluster, "the receiver has caught up", receiver, applied, CAUGHT_UP_WITHIN_MS);
    await elect(cluster, receiver);
    await clients.get(reader, "key-0");
    const late = cluster.rng.shuffle(asked.seen.filter(({ to }) => to === receiver));
    await cluster.deliverAgain(late, { thenWaitMs: LATE_MS });
    await clients.get(reader, "key-0");
  },
);

/** Returns the server that received the most requests. The lowest ID wins a tie. */
function mostAsked(requests: readonly Message[]): NodeId {
  const counts = [0, 1, 2].map((id) => requests.filter(({ to }) => to === id).length);
  return counts.indexOf(Math.max(...counts));
}
