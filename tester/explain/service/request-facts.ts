/**
 * Collects facts for a failure report about how clerks (clients) label their requests. A label is whatever a request
 * has besides the operation's name, key and value, such as a client ID and a sequence number. A server needs it to tell
 * a retry from a new operation.
 */
import { parseFields } from "../../engine/trace/json-text";
import type { Violation } from "../../laws/violation";
import type { Cited } from "../finding";
import type { RpcAttempt, ServiceOperation, ServiceRun } from "./service-run";

/** A shorter ID could appear in a snapshot by chance. */
const ID_LENGTH_MIN = 6;

export type Label = [name: string, value: unknown][];

export type LabelFact = Cited & { write: ServiceOperation; label: Label } & (
    | { kind: "changed-retry"; retryLabel: Label }
    | { kind: "same-label"; other: ServiceOperation }
    /** Here `label` has only the fields that may be the clerk's ID. */
    | { kind: "not-in-snapshot" }
  );

export function collectLabelFacts(run: ServiceRun, violation: Violation): LabelFact[] {
  const subject = run.failedOperation(violation);
  if (run.run.role !== "kv" || subject?.ok === undefined || violation.law === "longest-wait") return [];
  const write =
    run.operations.find(({ invoke }) => invoke.n === violation.writeAt) ?? run.findMissedWrite(subject) ?? subject;
  if (!write.invoke.value || write.attempts.length === 0) return [];
  const isRepeated = (subject.ok.value ?? "").split(write.invoke.value).length > 2;
  if (!isRepeated) return findSameLabel(run, write);
  return [...findChangedRetry(write), ...findIdMissingFromSnapshot(run, write, subject)];
}

/** Returns a request's fields, except for the operation's name, key and value. */
function labelOf({ invoke: { op, key, value } }: ServiceOperation, { send }: RpcAttempt): Label {
  const isOwn = (field: unknown) =>
    typeof field === "string" && (field.toLowerCase() === op || field === key || field === value);
  return Object.entries(parseFields(send.args)).filter(([, field]) => !isOwn(field));
}

function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

function findChangedRetry(write: ServiceOperation): LabelFact[] {
  const label = labelOf(write, write.attempts[0]);
  const retryLabel = labelOf(write, write.attempts.at(-1)!);
  return isSame(label, retryLabel)
    ? []
    : [{ kind: "changed-retry", write, label, retryLabel, nodes: [write.invoke.server] }];
}

function findSameLabel(run: ServiceRun, write: ServiceOperation): LabelFact[] {
  const label = labelOf(write, write.attempts[0]);
  const other = run.operations.find(
    (each) =>
      each !== write && each.invoke.value && each.attempts.length > 0 && isSame(labelOf(each, each.attempts[0]), label),
  );
  if (other === undefined || label.length === 0) return [];
  return [{ kind: "same-label", write, label, other, nodes: [other.invoke.server, write.invoke.server] }];
}

/**
 * Finds that snapshots hold a write but not its clerk's ID, if the server that answered the get has started from one.
 */
function findIdMissingFromSnapshot(
  run: ServiceRun,
  write: ServiceOperation,
  { endedBy }: ServiceOperation,
): LabelFact[] {
  if (endedBy === undefined || run.restoreBefore(endedBy.answer.server, endedBy.answer.n) === undefined) return [];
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
    return [];
  return [{ kind: "not-in-snapshot", write, label: ids }];
}
