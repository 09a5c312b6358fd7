/** Finds the request that a service's failure is about, and the write that a wrong get contradicts. */
import type { Violation } from "../../laws/violation";
import type { ServiceOperation, ServiceRun, Try } from "./service-run";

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
function citedOperation(run: ServiceRun, { servers, evidenceAt = [] }: Violation): ServiceOperation | undefined {
  return run.operations.find(({ ok }) => ok !== undefined && evidenceAt.includes(ok.n) && servers.includes(ok.server));
}

export function findFailingRequest(run: ServiceRun, violation: Violation): FailingRequest | undefined {
  const { n, evidenceAt = [], writeAt } = violation;
  const kind = run.events.at(n)?.kind;
  // A law may report a request some time after its reply, and then cites its arrival.
  const arrival = evidenceAt.find((at) => run.tryAt(at)?.arrival.n === at);
  const cited = kind === "ok" || kind === "unmet" ? undefined : (run.tryAt(arrival) ?? run.tryAt(n));
  const returned = kind === "ok" ? citedOperation(run, violation) : undefined;
  const operation = cited?.operation ?? returned ?? run.subjectOf(violation);
  if (operation === undefined) return undefined;
  const atLeader = operation.tries.findLast(({ isAtLeader }) => isAtLeader);
  const last = cited ?? run.decidingTry(operation) ?? atLeader;
  const write = run.operations.find(({ invoke }) => invoke.n === writeAt) ?? run.missedBy(operation);
  return { operation, last, write: write === operation ? undefined : write, isOfResult: kind === "ok" };
}
