/**
 * Finds the event that best shows why a clerk (a client of the key/value service) got a wrong result. The report quotes
 * only the event. The rule is a guess, which decides only which code the report shows.
 */
import type { Violation } from "../../laws/violation";
import type { Finding } from "../finding";
import type { TraceIndex } from "../trace-index";
import { findMisreadRefusal, findUnappliedWrite } from "./early-replies";
import type { ServiceMistake, Guess } from "./mistakes";
import { ServiceRun, type ServiceOperation } from "./service-run";
import { findStaleRead, type Returned, findRepeatedWrite, findPutThatAppended } from "./wrong-reads";

/** The laws about the results that clerks received. */
const HISTORY_LAWS: readonly string[] = ["linearizable", "no-answer-without-majority", "answered-by-the-service"];

/** Returns a guess only if the guessed rule is among the protocol's `rules`. */
export function guessServiceMistake<Rule extends string>(
  { run, events, items }: TraceIndex,
  violation: Violation,
  rules: Readonly<Record<Rule, unknown>>,
): Finding<Rule, ServiceMistake> | undefined {
  if (run.role !== "kv" || !HISTORY_LAWS.includes(violation.law)) return undefined;
  const found = guessFromOperation(new ServiceRun(events, items), violation);
  return found !== undefined && found.rule in rules ? (found as Finding<Rule, ServiceMistake>) : undefined;
}

/** A misread rejection comes first, because it makes every later symptom meaningless. */
function guessFromOperation(run: ServiceRun, violation: Violation): Guess {
  const operation = run.failedOperation(violation);
  if (operation === undefined || !hasReturned(operation)) return undefined;
  const misread = findMisreadRefusal(run, operation);
  if (operation.invoke.op !== "get") return misread ?? findUnappliedWrite(run, operation, violation);
  return misread ?? guessFromWrites(run, operation, violation) ?? findStaleRead(run, operation, violation);
}

function hasReturned(operation: ServiceOperation): operation is Returned {
  return operation.ok !== undefined;
}

/** Looks at the writes to a get's key, starting with the one that the violation names. */
function guessFromWrites(run: ServiceRun, get: Returned, violation: Violation): Guess {
  const writes = run.operations.filter(({ invoke }) => invoke.key === get.invoke.key && invoke.value);
  const named = writes.filter(({ invoke }) => invoke.n === violation.writeAt);
  for (const write of [...named, ...writes]) {
    const found =
      findRepeatedWrite(run, write, get) ??
      findUnappliedWrite(run, write, violation) ??
      findPutThatAppended(run, write, get);
    if (found !== undefined) return found;
  }
  return undefined;
}
