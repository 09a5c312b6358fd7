/** The goals of the tests in which a step of a shard move meets a fault or a clerk. */
import { goal, type Goal, type RunView } from "raftlab/kit";
import { awayMs } from "./absences";
import { METHODS, VERBS, type Verb } from "./moves";
import {
  clientsIn,
  groupOf,
  hasOwnMessages,
  isServed,
  outlasts,
  retryOf,
  statusOf,
  type ClientRpc,
} from "../goals/client-rpcs";
import { bootsFromSnapshot } from "../goals/history";

type OnStep = (run: RunView, step: ClientRpc) => boolean;

function stepsIn(run: RunView, verb: Verb): ClientRpc[] {
  return clientsIn(run).rpcs.filter(({ method }) => method === METHODS[verb]);
}

/** Whether the tester can recognize the steps. A program with its own message formats may rename them. */
export function hasKnownSteps(run: RunView): boolean {
  return !hasOwnMessages(run) || VERBS.every((verb) => stepsIn(run, verb).length > 0);
}

/** Returns the goal that `holds` is true for some request of each kind in `verbs`. */
function atSteps(name: string, holds: OnStep, verbs = VERBS): Goal {
  return goal(name, (run) => verbs.every((verb) => stepsIn(run, verb).some((step) => holds(run, step))), hasKnownSteps);
}

/** Like `atSteps`, for a request that the controller has to send again. */
function atRetries(name: string, holds: (run: RunView, step: ClientRpc, retry: ClientRpc) => boolean): Goal {
  return atSteps(name, (run, step) => {
    const retry = step.delivered < Infinity && run.stateAt(step.to, step.delivered).isLeader && retryOf(step);
    return retry ? holds(run, step, retry) : false;
  });
}

/** A client may need a moment to get to the absent party, so half of the absence is enough. */
export function longMs(run: RunView): number {
  return awayMs({ hasOwnMessages: hasOwnMessages(run) }) / 2;
}

export function waitsForGroup(op: string): Goal {
  const waits: OnStep = (run, step) =>
    step.operation.op === op &&
    isServed(step) &&
    outlasts(
      run,
      step.operation.rpcs.filter(({ method }) => method === step.method),
      longMs(run),
    );
  return atSteps(`${op} waits a long time for a group, at each step of a move`, waits);
}

export const groupRestartsAtEachStep = atRetries(
  "at each step of a move, the group restarts before it has replied",
  (run, step, retry) => !isServed(step) && run.between("boot", retry.to, step.delivered, retry.delivered).length > 0,
);

export const retryMeetsSnapshot = atRetries(
  "at each step of a move, the reply is lost and the group restarts from snapshots",
  (run, step, retry) => step.lost === "reply" && bootsFromSnapshot(run, retry.to, step.answered, retry.delivered),
);

export const leaderChangesAtEachStep = atRetries(
  "at each step of a move, the request reaches a leader that can't commit it",
  (_, step, retry) => !isServed(step) && retry.to !== step.to,
);

export const movesWithoutFirstServer = atSteps(
  "a shard moves while the first server of each group is down",
  (run, step) => {
    const [first] = groupOf(run, step.to);
    return (
      isServed(step) &&
      run.between("crash", first, 0, step.sent).length === run.between("boot", first, 0, step.sent).length
    );
  },
);

/** Returns the duplicates of a step that reached a leader after a later move. */
function lateCopies(run: RunView, { copies, operation }: ClientRpc): ClientRpc["copies"] {
  const later = clientsIn(run).operations.find(({ op, began }) => op === "changeConfigTo" && began > operation.ended);
  return copies.filter(({ server, n }) => n > (later?.ended ?? Infinity) && run.stateAt(server, n).isLeader);
}

export function stepsComeLate(...verbs: Verb[]): Goal {
  return atSteps(
    "a move's request reaches a leader again after a later move",
    (run, step) => lateCopies(run, step).length > 0,
    verbs,
  );
}

export const lateStepsMeetSnapshots = atSteps(
  "an earlier move's requests reach a leader that restarted from a snapshot",
  (run, step) => lateCopies(run, step).some(({ server, n }) => bootsFromSnapshot(run, server, step.operation.ended, n)),
);

function putsAt(run: RunView, { to }: ClientRpc): ClientRpc[] {
  return clientsIn(run).rpcs.filter((rpc) => rpc.operation.op === "put" && rpc.to === to);
}

const arrivesDuring = (rpc: ClientRpc, other: ClientRpc): boolean =>
  rpc.delivered > other.delivered && rpc.delivered < other.answered && isServed(other);

export const putFollowsFreeze = atSteps(
  "a put reaches a leader that is committing a freeze",
  (run, freeze) => putsAt(run, freeze).some((put) => arrivesDuring(put, freeze)),
  ["freeze"],
);

export const freezeFollowsPut = atSteps(
  "a freeze reaches a leader that is committing a put",
  (run, freeze) => putsAt(run, freeze).some((put) => arrivesDuring(freeze, put)),
  ["freeze"],
);

export const stepReplyIsLost = goal(
  "a step of a move succeeds, but its reply is lost",
  (run) => VERBS.some((verb) => stepsIn(run, verb).some((step) => step.lost === "reply" && statusOf(step) === "OK")),
  hasKnownSteps,
);

export const clerkMeetsMove = goal("a clerk's operation overlaps a configuration change", (run) => {
  const { operations } = clientsIn(run);
  const ofClerks = operations.filter(({ op }) => op === "get" || op === "put");
  return operations.some(
    ({ op, began, ended }) =>
      op === "changeConfigTo" && ofClerks.some((each) => each.began < ended && each.ended > began),
  );
});

/** Returns the goal that a get and a put each have an RPC for which `holds` is true. */
function forGetAndPut(name: string, holds: OnStep): Goal {
  return goal(
    name,
    (run) =>
      ["get", "put"].every((op) => clientsIn(run).rpcs.some((rpc) => rpc.operation.op === op && holds(run, rpc))),
    hasKnownSteps,
  );
}

export const clerksMeetFrozenShard = forGetAndPut(
  "a get and a put reach a group that has frozen their shard",
  (_, rpc) => statusOf(rpc) === "ErrWrongGroup",
);

export const clerksOutliveGroup = forGetAndPut(
  "a get and a put are sent to a group that leaves and is shut down",
  (run, rpc) => {
    const retry = rpc.lost === undefined ? undefined : retryOf(rpc);
    return (
      retry !== undefined &&
      groupOf(run, rpc.to).every((id) => id !== retry.to && run.between("crash", id, rpc.sent, retry.sent).length > 0)
    );
  },
);

export const shardComesBack = goal(
  "a group rejects a get, and owns the shard again before the get returns",
  (run) =>
    clientsIn(run).rpcs.some(
      (rpc) => statusOf(rpc) === "ErrWrongGroup" && groupOf(run, rpc.to).includes(retryOf(rpc)?.to ?? -1),
    ),
  hasKnownSteps,
);

export const controllerCrashesAtEachStep = atSteps(
  "a controller crashes right after each step of a move",
  (_, step) => step.operation.ended === Infinity && step.operation.rpcs.at(-1) === step,
);

export function overtakenAtSteps(op: string): Goal {
  const isOvertaken: OnStep = (run, { operation, sent, delivered }) =>
    operation.op === op &&
    operation.ended < Infinity &&
    clientsIn(run).operations.some(
      (other) =>
        other.op === "initController" && other.began > sent && other.ended < Math.min(delivered, operation.ended),
    );
  return atSteps(`${op} resumes after a rival has finished its change, at each step of a move`, isOvertaken);
}
