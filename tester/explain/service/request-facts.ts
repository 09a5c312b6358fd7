/**
 * Collects facts for a failure report about how clerks (clients) label their requests. A label is whatever a request
 * has besides the operation's name, key and value, such as a client ID and a sequence number. A server needs it to tell
 * a retry from a new operation.
 */
import { brief } from "../../engine/trace/brief";
import { parseFields } from "../../engine/trace/json-text";
import type { Violation } from "../../laws/violation";
import type { Fact, Observation } from "../diagnosis";
import { factsFrom } from "./facts";
import type { RpcAttempt, ServiceOperation, ServiceRun } from "./service-run";

/** A shorter ID could appear in a snapshot by chance. */
const ID_LENGTH_MIN = 6;

export function collectLabelFacts(run: ServiceRun, violation: Violation): Fact[] {
  const subject = run.failedOperation(violation);
  if (run.run.role !== "kv" || subject?.ok === undefined || violation.law === "longest-wait") return [];
  const write =
    run.operations.find(({ invoke }) => invoke.n === violation.writeAt) ?? run.findMissedWrite(subject) ?? subject;
  if (!write.invoke.value || write.attempts.length === 0) return [];
  const isRepeated = (subject.ok.value ?? "").split(write.invoke.value).length > 2;
  return factsFrom(
    isRepeated
      ? {
          "changed-retry": describeChangedRetry(run, write),
          "not-in-snapshot": describeIdMissingFromSnapshot(run, write, subject),
        }
      : { "same-label": describeSameLabel(run, write) },
  );
}

/** Returns a request's fields, except for the operation's name, key and value. */
function labelOf({ invoke: { op, key, value } }: ServiceOperation, { send }: RpcAttempt): [string, unknown][] {
  const isOwn = (field: unknown): boolean =>
    typeof field === "string" && (field.toLowerCase() === op || field === key || field === value);
  return Object.entries(parseFields(send.args)).filter(([, field]) => !isOwn(field));
}

function formatLabel(label: readonly [string, unknown][]): string {
  return brief(label.map(([name, field]) => `${name}: ${brief(JSON.stringify(field), 21)}`).join(", "), 60);
}

function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

function describeChangedRetry(run: ServiceRun, write: ServiceOperation): Observation | undefined {
  const [first, last] = [write.attempts[0], write.attempts.at(-1)!].map((attempt) => labelOf(write, attempt));
  if (isSame(first, last)) return undefined;
  return {
    text: `${run.describeOperation(write)} was first sent with {${formatLabel(first)}}, and retried with {${formatLabel(last)}}.`,
    nodes: [write.invoke.server],
  };
}

function describeSameLabel(run: ServiceRun, write: ServiceOperation): Observation | undefined {
  const label = labelOf(write, write.attempts[0]);
  const other = run.operations.find(
    (each) =>
      each !== write && each.invoke.value && each.attempts.length > 0 && isSame(labelOf(each, each.attempts[0]), label),
  );
  if (other === undefined || label.length === 0) return undefined;
  return {
    text: `${run.describeOperation(other)} and ${run.describeOperation(write)} were both sent with {${formatLabel(label)}}.`,
    nodes: [other.invoke.server, write.invoke.server],
  };
}

/**
 * Reports that snapshots hold a write but not its clerk's ID, if the server that answered the get has started from one.
 */
function describeIdMissingFromSnapshot(
  run: ServiceRun,
  write: ServiceOperation,
  { endedBy }: ServiceOperation,
): Observation | undefined {
  if (endedBy === undefined || run.restoreBefore(endedBy.answer.server, endedBy.answer.n) === undefined)
    return undefined;
  const ids = labelOf(write, write.attempts[0]).filter(
    ([, id]) => typeof id !== "object" && JSON.stringify(id).length >= ID_LENGTH_MIN,
  );
  const snapshots = run.events.flatMap((event) =>
    event.kind === "save" && event.snapshot?.includes(write.invoke.value!) ? [event.snapshot] : [],
  );
  if (
    ids.length === 0 ||
    snapshots.length === 0 ||
    snapshots.some((text) => ids.some(([, id]) => text.includes(String(id))))
  )
    return undefined;
  return { text: `The snapshots that hold ${run.describeOperation(write)} don't mention its ${formatLabel(ids)}.` };
}
