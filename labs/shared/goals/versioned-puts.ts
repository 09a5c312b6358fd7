/** The goals of the tests in which a versioned put meets a fault or a rival. */
import { goal, type Goal, type RunView } from "raftlab/kit";
import { isPut } from "../versioned/held-put";
import { fieldsOf } from "../versioned/history";
import {
  clientsIn,
  groupOf,
  hasOwnMessages,
  isServed,
  msBetween,
  outlasts,
  retryOf,
  statusOf,
  type ClientRpc,
} from "./client-rpcs";

function putsIn(run: RunView): ClientRpc[] {
  const program = { hasOwnMessages: hasOwnMessages(run) };
  return clientsIn(run).rpcs.filter((rpc) => isPut(program, rpc));
}

const keyOf = ({ args }: ClientRpc): unknown => fieldsOf(JSON.parse(args)).key;

/** Whether another client wrote the put's key between two events. */
function isOvertaken(run: RunView, put: ClientRpc, after: number, before: number): boolean {
  return putsIn(run)
    .filter(({ operation, answered }) => operation !== put.operation && answered > after && answered < before)
    .some((other) => statusOf(other) === "OK" && keyOf(other) === keyOf(put));
}

type OnRetry = (run: RunView, put: ClientRpc, retry: ClientRpc) => boolean;

/** Returns the goal that a put of `op` is retried after its request, or its OK reply, was lost. */
function retryGoal(name: string, op: string, lost: ClientRpc["lost"], also: OnRetry = () => true): Goal {
  return goal(name, (run) =>
    putsIn(run)
      .filter((put) => put.operation.op === op && put.lost === lost && (lost === "request" || statusOf(put) === "OK"))
      .some((put) => {
        const retry = retryOf(put);
        return retry !== undefined && also(run, put, retry);
      }),
  );
}

const afterRival: OnRetry = (run, put, retry) =>
  isOvertaken(run, put, put.lost === "reply" ? put.answered : put.operation.began, retry.answered);
const inLaterTerm: OnRetry = (run, put, retry) =>
  run.stateAt(retry.to, retry.delivered).term > run.stateAt(put.to, put.delivered).term;

export function replyIsLost(op: string): Goal {
  return retryGoal(`a write succeeds during ${op}, but its reply is lost`, op, "reply");
}

export function requestIsLost(op: string): Goal {
  return retryGoal(`a write request is lost during ${op}`, op, "request");
}

export function rivalWritesFirst(op: string, lost: "request" | "reply"): Goal {
  return retryGoal(`a ${lost} is lost during ${op}, and another client writes before the retry`, op, lost, afterRival);
}

export const retryMeetsNewLeader = retryGoal(
  "a put's reply is lost, and a later leader gets the retry",
  "put",
  "reply",
  inLaterTerm,
);

export const retryMeetsRestart = retryGoal(
  "a put's reply is lost, and a restarted server gets the retry",
  "put",
  "reply",
  (run, put, retry) => run.between("boot", retry.to, put.answered, retry.delivered).length > 0,
);

export const retryMeetsNewOwner = retryGoal(
  "a put's reply is lost, and another group gets the retry",
  "put",
  "reply",
  (run, put, retry) => !groupOf(run, put.to).includes(retry.to),
);

export const putsRace = goal("another clerk writes a key while a put of it is in progress", (run) =>
  putsIn(run).some((put) => statusOf(put) === "ErrVersion" && isOvertaken(run, put, put.operation.began, put.answered)),
);

export const putOutlivesLeader = goal("a leader accepts a put, and only a later leader commits it", (run) =>
  putsIn(run).some((put) => {
    if (put.delivered === Infinity || !run.stateAt(put.to, put.delivered).isLeader) return false;
    if (statusOf(put) === "OK") return run.between("state", put.to, put.delivered, put.answered).length > 0;
    const retry = isServed(put) ? undefined : retryOf(put);
    return retry !== undefined && statusOf(retry) === "ErrVersion" && inLaterTerm(run, put, retry);
  }),
);

export function putIsLate(ms: number): Goal {
  return goal("a put arrives seconds late", (run) =>
    putsIn(run).some(({ sent, delivered }) => delivered < Infinity && msBetween(run, sent, delivered) >= ms),
  );
}

export function clerksWait(ms: number): Goal {
  return goal("a get and a put reach no server for a long time", (run) =>
    ["get", "put"].every((name) =>
      clientsIn(run).operations.some(({ op, rpcs }) => op === name && outlasts(run, rpcs, ms)),
    ),
  );
}
