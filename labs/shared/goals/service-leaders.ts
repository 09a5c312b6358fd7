/** The goals of the tests in which a client's request meets a change of leader, a crash or a snapshot. */
import { goal, type Goal, type RunView } from "raftlab/kit";
import { clientsIn, groupOf, hasOwnMessages, isServed, type ClientRpc } from "./client-rpcs";
import { bootsFromSnapshot } from "./history";

type OnRequest = (run: RunView, rpc: ClientRpc) => boolean;

/** The counter's `look` doesn't go through the log. */
function someRequest(holds: OnRequest): Goal["isReached"] {
  return (run) =>
    clientsIn(run).rpcs.some((rpc) => rpc.delivered < Infinity && !rpc.method.endsWith(".look") && holds(run, rpc));
}

function atLeader(holds: OnRequest): Goal["isReached"] {
  return someRequest((run, rpc) => run.stateAt(rpc.to, rpc.delivered).isLeader && holds(run, rpc));
}

/** Returns the number of the first event after the request's arrival in which its server applied an entry. */
function nextApply(run: RunView, { to, delivered }: ClientRpc): number {
  return run.between("apply", to, delivered).at(0)?.n ?? Infinity;
}

/** Whether no leader steps down within its term. One that does (CheckQuorum) may be gone before it has a successor. */
function leadersStay(run: RunView): boolean {
  return !run.all("state").some(({ server, n, term, isLeader }) => {
    const before = run.stateAt(server, n - 1);
    return before.isLeader && !isLeader && before.term === term;
  });
}

export const nonLeaderIsAsked = goal(
  "a submit reaches a server that isn't the leader",
  someRequest(
    (run, { operation, to, delivered }) => operation.op === "submitAt" && !run.stateAt(to, delivered).isLeader,
  ),
);

export const leaderIsDeposed = goal(
  "a leader accepts a request, and is deposed before it can apply it",
  atLeader((run, rpc) => !isServed(rpc) && !run.stateAt(rpc.to, nextApply(run, rpc)).isLeader),
);

export const oldLeaderIsAsked = goal(
  "a request reaches a leader that already has a successor",
  atLeader((run, { to, delivered }) =>
    groupOf(run, to)
      .map((id) => run.stateAt(id, delivered))
      .some(({ isLeader, term }) => isLeader && term > run.stateAt(to, delivered).term),
  ),
  leadersStay,
);

export const leaderIsReelected = goal(
  "a leader accepts a request, and is elected again before it can apply it",
  atLeader((run, rpc) =>
    run.between("state", rpc.to, rpc.delivered, nextApply(run, rpc)).some(({ isLeader }) => isLeader),
  ),
  (run) => !hasOwnMessages(run),
);

export const leaderCrashes = goal(
  "a leader crashes while a request waits",
  atLeader((run, { to, delivered, answered }) => run.between("crash", to, delivered, answered).length > 0),
);

export const leaderIsKilled = goal(
  "a leader is killed while a request waits",
  atLeader((run, { to, delivered, answered }) => run.between("kill", to, delivered, answered).length > 0),
);

export const snapshotCoversRequest = goal(
  "a leader accepts a request, and then gets a snapshot from its successor",
  atLeader(
    (run, rpc) => !isServed(rpc) && run.between("applySnapshot", rpc.to, rpc.delivered, nextApply(run, rpc)).length > 0,
  ),
);

export const laggardServes = goal(
  "a server catches up from a snapshot, and then serves a client",
  atLeader((run, rpc) => {
    const boot = run.between("boot", rpc.to, 0, rpc.delivered).at(-1)!;
    return (
      run.between("applySnapshot", rpc.to, boot.n, rpc.delivered).some(({ atUs }) => atUs > boot.atUs) && isServed(rpc)
    );
  }),
);

export const restoredServerServes = goal(
  "a server restarts from a snapshot, and then serves a client",
  atLeader((run, rpc) => bootsFromSnapshot(run, rpc.to, 0, rpc.delivered) && isServed(rpc)),
);

export const crashSplitsEvent = goal("a server crashes in the middle of an event", (run) =>
  run.all("crash").some(({ cut }) => cut > 0),
);
