/** Guesses why an operation returned before it had taken effect: its clerk or its server replied too early. */
import type { Violation } from "../../laws/violation";
import { type Guess, guess } from "./mistakes";
import type { ServiceRun, ServiceOperation, AnsweredAttempt } from "./service-run";

/** Matches a reply that signals failure, either with a value such as `"err":"ErrTimeout"` or with a boolean flag. */
export const REFUSAL =
  /"(?:err(?:or)?.?)?(?:timed?.?out|(?:wrong|not|lost).?leader(?:ship)?|fail(?:ed|ure)?|retry|try.?again)"(?::true|(?!:))|"(?:ok|success)":false/i;

const SUCCESS = /"(?:ok|success)"(?::true|(?!:))/i;

/**
 * Detects a clerk that treats a rejection as success. A reply counts as a rejection if it says so, or if it came from a
 * follower, doesn't claim success, and differs from the replies that leaders give to such operations.
 */
export function findMisreadRefusal(run: ServiceRun, operation: ServiceOperation): Guess {
  const { endedBy, invoke, ok } = operation;
  if (endedBy === undefined || ok === undefined) return undefined;
  const reply = replyWithoutValue(operation);
  const alike = run.operations.filter((each) => (each.invoke.op === "get") === (invoke.op === "get") && each.ok);
  const usual = alike.filter((each) => each !== operation && each.endedBy?.isAtLeader).map(replyWithoutValue);
  // Leaders have a usual reply only if some of their replies are equal, once the values are removed.
  const isUnusual = new Set(usual).size < usual.length && !usual.includes(reply);
  const isSuspect = isUnusual && !SUCCESS.test(reply) && !run.leadsAfter(endedBy.answer);
  if (!REFUSAL.test(reply) && !isSuspect) return undefined;
  return guess("clerk-tries-on", ok, { kind: "refusal-taken-as-success", answer: endedBy.answer });
}

function replyWithoutValue({ endedBy, ok }: ServiceOperation): string {
  return endedBy?.answer.reply.replace(JSON.stringify(ok?.value ?? ""), "") ?? "";
}

/** Detects a write that returns before any server has applied an entry with its value. */
export function findUnappliedWrite(run: ServiceRun, write: ServiceOperation, violation: Violation): Guess {
  const { isTraceable, ok, entries, endedBy } = write;
  if (ok === undefined || !isTraceable || entries[0]?.n < ok.n) return undefined;
  // If the program encodes its commands, no entry shows a value, so a missing value proves nothing.
  if (violation.n !== ok.n && run.operations.every((each) => each.entries.length === 0)) return undefined;
  if (endedBy === undefined) return guess("clerk-tries-on", ok, { kind: "returns-unapplied", write });
  return findMisreadRefusal(run, write) ?? blameServer(run, write, endedBy);
}

function blameServer(run: ServiceRun, write: ServiceOperation, attempt: AnsweredAttempt): Guess {
  const { answer } = attempt;
  const effects = run.turnOf(answer)?.effects ?? [];
  const indices = effects.flatMap((each) => (each.kind === "apply" && each.n < answer.n ? each.index : []));
  if (indices.length > 0)
    return guess("answered-when-applied", answer, { kind: "replies-at-other-entry", write, answer, indices });
  if (bypassesLog(run, write, attempt))
    return guess("operation-executed-once", answer, { kind: "bypasses-log", write, answer });
  const isLeader = run.leadsAfter(answer);
  return guess("answered-when-applied", answer, { kind: "replies-unapplied", write, answer, isLeader });
}

/**
 * Whether a server replies to a write at once and never saves or sends the value, although other writes' values do
 * appear.
 */
function bypassesLog(run: ServiceRun, write: ServiceOperation, { arrival, answer }: AnsweredAttempt): boolean {
  const written = run
    .between(answer.server, 0)
    .flatMap((event) => (event.kind === "save" ? event.state : event.kind === "send" ? event.args : []));
  const isWritten = ({ invoke: { value } }: ServiceOperation) =>
    !!value && written.some((text) => text.includes(value));
  const isPlain = JSON.stringify(write.invoke.value) === `"${write.invoke.value}"`;
  return arrival.atUs === answer.atUs && isPlain && !isWritten(write) && run.operations.some(isWritten);
}
