/** Goals about the state in which a client's request finds a key/value server. */
import { goal, type Delivery, type EventOf, type Goal, type RunView } from "raftlab/kit";
import { allAppliedAt, appliedAt, bootsFromSnapshot, elections, heardFrom } from "./history";

/** A client's request that a server handled. */
export interface ClientRequest extends Delivery {
  /** The operation that the client was working on when it sent the request. */
  operation: EventOf<"invoke">;
  /** The number of the event in which the operation returned, or Infinity. */
  done: number;
}

type Condition = (request: ClientRequest, run: RunView) => boolean;

export function clientRequests(run: RunView): ClientRequest[] {
  const done = new Map(run.all("ok").map(({ operation, n }) => [operation, n]));
  return run.deliveries
    .filter(({ from }) => from >= run.servers)
    .flatMap((delivery) => {
      const operation = run.between("invoke", delivery.from, 0, delivery.sent.n).at(-1);
      return operation ? { ...delivery, operation, done: done.get(operation.operation) ?? Infinity } : [];
    });
}

/**
 * The goal that one request meets all conditions, while its client is still waiting. List the cheapest conditions
 * first.
 */
export function requestGoal(name: string, ...conditions: readonly Condition[]): Goal {
  return goal(name, (run) =>
    clientRequests(run).some((request) => request.n < request.done && conditions.every((holds) => holds(request, run))),
  );
}

export const isRead: Condition = ({ operation }) => operation.op === "get";

export const isWrite: Condition = ({ operation }) => operation.op !== "get";

export const atLeader: Condition = ({ before }) => before.isLeader;

/** The server was leader, and hasn't heard from its successor. It may have stepped down on its own. */
export const atDeposedLeader: Condition = ({ to, n }, run) => {
  const earlier = elections(run).filter((election) => election.n < n);
  const own = earlier.findLast(({ server }) => server === to);
  const successors = earlier.filter(({ term }) => own !== undefined && term > own.term);
  const isNews = (election: EventOf<"state">): boolean => heardFrom(run, to, election.server, election.n, n);
  return successors.length > 0 && !successors.some(isNews);
};

/** Returns the last event before `n` in which a write returned. */
export function lastWriteBefore(run: RunView, n: number): EventOf<"ok"> | undefined {
  return run.all("ok").findLast((ok) => ok.n < n && ok.value === undefined);
}

/** A write returned before the operation began, and the server hasn't applied that far. */
export const lacksAWrite: Condition = ({ to, n, operation }, run) => {
  const write = lastWriteBefore(run, operation.n);
  return write !== undefined && appliedAt(run, to, n) < Math.max(...allAppliedAt(run, write.n));
};

/** The request is for an append that some client has already read. */
export const repeatsAnAppend: Condition = ({ operation, n }, run) =>
  operation.op === "append" &&
  run.all("ok").some((ok) => operation.n < ok.n && ok.n < n && ok.value?.includes(operation.value!));

/** The server had a snapshot on its disk when it last booted. */
export const afterBootFromSnapshot: Condition = ({ to, n }, run) => bootsFromSnapshot(run, to, 0, n);

/** The server has installed another server's snapshot, and has never crashed. */
export const afterInstall: Condition = ({ to, n }, run) =>
  run.between("applySnapshot", to, 0, n).length > 0 && run.between("crash", to, 0, n).length === 0;

export const readAfterRestart = requestGoal(
  "a read reaches a leader that has restarted from a snapshot",
  isRead,
  atLeader,
  afterBootFromSnapshot,
);
