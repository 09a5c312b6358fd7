/**
 * Finds the request that a service's failure is about, and the write that a wrong get contradicts, so that the report
 * can show the code that ran for them. A `Try` is one arrival of a clerk's (a client's) request at a server.
 */
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import type { ServiceOperation, ServiceRun, Try } from "./service-run";

/** No healthy request waits this long. */
const WAITING_US = 1_000_000;

export interface FailingRequest {
  operation: ServiceOperation;
  /** The try that got the wrong reply, or else the last one at a leader. */
  last: Try | undefined;
  /** For a get: the write that it missed, or saw twice or too early. */
  write: ServiceOperation | undefined;
  /** Whether the operation returned a wrong result. Otherwise a reply was wrong, or missing. */
  isOfResult: boolean;
}

/** Returns the operation whose result a law cites first. It may have returned before the one that exposed it. */
function findCitedOperation(run: ServiceRun, { servers, evidenceAt = [] }: Violation): ServiceOperation | undefined {
  return run.operations.find(({ ok }) => ok !== undefined && evidenceAt.includes(ok.n) && servers.includes(ok.server));
}

/** Returns the oldest request that a server has left without a reply for long. */
function findWaitingTry(run: ServiceRun, server: NodeId | undefined, { atUs }: TraceEvent): Try | undefined {
  const boot = server === undefined ? undefined : run.last(server, "boot");
  const tries = boot ? run.eventsOf("deliver", server, boot.n).flatMap(({ n }) => run.tryAt(n) ?? []) : [];
  return tries.find(({ answer, arrival }) => answer === undefined && atUs - arrival.atUs >= WAITING_US);
}

/**
 * Returns the try that a violation is about. Returns undefined if the violating event is an operation's result ("ok"),
 * a missed deadline ("unmet") or an exceeded budget ("overrun"), because no single request shows those. `evidenceAt`
 * lists the events that the violated law cites.
 */
function findCitedTry(
  run: ServiceRun,
  { evidenceAt = [], servers }: Violation,
  violatingEvent: TraceEvent,
): Try | undefined {
  if (["ok", "unmet", "overrun"].includes(violatingEvent.kind)) return undefined;
  if (violatingEvent.kind === "throw") {
    // A clerk that returns a value of the wrong type has usually passed on a reply.
    const open = run.operations.findLast(
      ({ invoke, ok }) => invoke.server === violatingEvent.server && ok === undefined,
    );
    return run.tryAt(open?.endedBy?.answer.n);
  }
  // A law may report a request some time after its reply, and then cites its arrival.
  const arrival = evidenceAt.find((at) => run.tryAt(at)?.arrival.n === at);
  const cited = run.tryAt(arrival) ?? (violatingEvent.kind === "answer" ? run.tryAt(violatingEvent.n) : undefined);
  return cited ?? (evidenceAt.length === 0 ? findWaitingTry(run, servers.at(0), violatingEvent) : undefined);
}

export function findFailingRequest(run: ServiceRun, violation: Violation): FailingRequest | undefined {
  const violatingEvent = run.events.at(violation.n);
  const cited = violatingEvent && findCitedTry(run, violation, violatingEvent);
  const isOfResult = violatingEvent?.kind === "ok";
  const returned = isOfResult ? findCitedOperation(run, violation) : undefined;
  const operation = cited?.operation ?? returned ?? run.failedOperation(violation);
  if (operation === undefined) return undefined;
  const atLeader = operation.tries.findLast(({ isAtLeader }) => isAtLeader);
  const last = cited ?? run.decidingTry(operation) ?? atLeader;
  const write = run.operations.find(({ invoke }) => invoke.n === violation.writeAt) ?? run.findMissedWrite(operation);
  return { operation, last, write: write === operation ? undefined : write, isOfResult };
}
