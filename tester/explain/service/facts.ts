/**
 * Collects facts about a client's failed operation, for the report on a service's run. They name no cause, so they are
 * true whatever the bug is.
 */
import type { NodeId, EventOf } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import type { Cited } from "../finding";
import { REFUSAL } from "./early-replies";
import type { LabelFact } from "./request-facts";
import type { ServiceOperation, ServiceRun, RpcAttempt } from "./service-run";
import { type SlowOperationFact, findSlowOperations } from "./slow-operation";
import { type StuckOperationFact, findStuckOperation } from "./stuck-operation";
import { parseFields } from "../../engine/trace/json-text";
import { maxBy } from "../search-lists";

export type ServiceFact = ResultFact | SnapshotFact | StuckOperationFact | SlowOperationFact | LabelFact;

/** About an operation that returned a wrong result. */
type ResultFact = Cited &
  (
    | { kind: "write-applied"; write: ServiceOperation; apply: EventOf<"apply"> }
    | { kind: "no-entry"; operation: ServiceOperation; answer: EventOf<"answer"> }
    /** Of the copies of a request, `lost` never arrived, and `unanswered` arrived but got no reply. */
    | { kind: "retries"; client: NodeId; times: number; lost: number; unanswered: number }
  );

/**
 * Returns the facts that suit the violated law, most useful first. An operation has its start (`invoke`), its result
 * (`ok`), its requests (`attempts`), and the one among them whose reply it took (`endedBy`).
 */
export function collectServiceFacts(run: ServiceRun, violation: Violation): ServiceFact[] {
  const { law } = violation;
  if (law === "operation-speed") return findSlowOperations(run);
  if (law === "state-size") return findLastSnapshot(run);
  if (law === "snapshot-size") return findLargestField(run);
  const operation = run.failedOperation(violation);
  if (operation === undefined) return [];
  const hasWrongResult = operation.ok !== undefined && law !== "longest-wait";
  if (!hasWrongResult) return findStuckOperation(run, operation, violation);
  return [...findAppliedWrite(run, operation), ...findReplyWithoutEntry(run, operation), ...countRetries(operation)];
}

/** Finds a write that a server had applied, but left out of its reply to a get. */
function findAppliedWrite(run: ServiceRun, get: ServiceOperation): ResultFact[] {
  const write = run.findMissedWrite(get);
  const answer = get.endedBy?.answer;
  if (write === undefined || answer === undefined) return [];
  // If the reply has the value, it was the clerk that lost it.
  if (answer.reply.includes(JSON.stringify(write.invoke.value).slice(1, -1))) return [];
  const apply = run
    .eventsOf("apply", answer.server, 0, answer.n)
    .findLast(({ index }) => index === write.entries[0].index);
  return apply === undefined ? [] : [{ kind: "write-applied", write, apply, nodes: [answer.server], at: [apply.n] }];
}

/** Finds a server that served an operation without applying any entry. */
function findReplyWithoutEntry(run: ServiceRun, operation: ServiceOperation): ResultFact[] {
  if (operation.endedBy === undefined) return [];
  const { arrival, answer } = operation.endedBy;
  if (REFUSAL.test(answer.reply) || !run.hasLog(answer.server)) return [];
  const hasApplied = run.eventsOf("apply", answer.server, arrival.n, answer.n).length > 0;
  return hasApplied ? [] : [{ kind: "no-entry", operation, answer }];
}

/** Whether a request may have had an effect that its clerk never learned of. A get at a follower has none. */
function isInDoubt({ send, isAtLeader, isReturned }: RpcAttempt): boolean {
  return !isReturned && (isAtLeader === true || !/get$/i.test(send.method));
}

/** Counts the copies of the last request whose effect was in doubt. */
function countRetries({ invoke, attempts }: ServiceOperation): ResultFact[] {
  const last = attempts.findLast(isInDoubt)?.send;
  const copies = attempts.filter(({ send }) => send.method === last?.method && send.args === last.args);
  if (copies.length < 2) return [];
  const failed = copies.filter(({ isReturned }) => !isReturned);
  const lost = failed.filter(({ arrival }) => arrival === undefined).length;
  return [{ kind: "retries", client: invoke.server, times: copies.length, lost, unanswered: failed.length - lost }];
}

/** Sizes are in characters. */
type SnapshotFact = Cited &
  (
    | { kind: "largest-field"; server: NodeId; field: string; size: number; snapshotSize: number }
    | { kind: "last-snapshot"; server: NodeId; newest: EventOf<"save"> | undefined; appliedSince: number }
  );

/** Finds the largest field of the largest current snapshot, if that snapshot has several fields. */
function findLargestField(run: ServiceRun): SnapshotFact[] {
  const newest = run.ids.flatMap((id) => run.eventsOf("save", id).findLast((save) => save.snapshot) ?? []);
  const { server = 0, snapshot = "" } = maxBy(newest, (save) => save.snapshot?.length ?? 0) ?? {};
  const fields = Object.entries(parseFields(snapshot)).map(([field, value]) => ({
    field,
    size: JSON.stringify(value).length,
  }));
  const largest = maxBy(fields, ({ size }) => size);
  if (largest === undefined || fields.length === 1 || !snapshot.startsWith("{")) return [];
  return [{ kind: "largest-field", server, ...largest, snapshotSize: snapshot.length, nodes: [server] }];
}

/** Finds when the server with the largest saved state last took a snapshot. */
function findLastSnapshot(run: ServiceRun): SnapshotFact[] {
  const lastSaves = run.ids.flatMap((id) => run.eventsOf("save", id).slice(-1));
  const server = maxBy(lastSaves, ({ sizeBytes }) => sizeBytes)?.server;
  if (server === undefined) return [];
  const snapshots = run.eventsOf("save", server).filter((save) => save.snapshot);
  const newest = snapshots.find(({ snapshot }) => snapshot === snapshots.at(-1)?.snapshot);
  const appliedSince = run.eventsOf("apply", server, newest?.n ?? 0).length;
  return [{ kind: "last-snapshot", server, newest, appliedSince, nodes: [server] }];
}
