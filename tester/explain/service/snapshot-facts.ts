/** Collects facts about a service whose saved state or snapshot is too large. */
import type { NodeId, EventOf } from "../../engine/trace/event";
import { parseFields } from "../../engine/trace/json-text";
import type { Cited } from "../finding";
import { maxBy } from "../search-lists";
import type { ServiceRun } from "./service-run";

/** Sizes are in characters. */
export type SnapshotFact = Cited &
  (
    | { kind: "largest-field"; server: NodeId; field: string; size: number; snapshotSize: number }
    | { kind: "last-snapshot"; server: NodeId; newest: EventOf<"save"> | undefined; appliedSince: number }
  );

/** Finds the largest field of the largest current snapshot, if that snapshot has several fields. */
export function findLargestField(run: ServiceRun): SnapshotFact[] {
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
export function findLastSnapshot(run: ServiceRun): SnapshotFact[] {
  const lastSaves = run.ids.flatMap((id) => run.eventsOf("save", id).slice(-1));
  const server = maxBy(lastSaves, ({ sizeBytes }) => sizeBytes)?.server;
  if (server === undefined) return [];
  const snapshots = run.eventsOf("save", server).filter((save) => save.snapshot);
  const newest = snapshots.find(({ snapshot }) => snapshot === snapshots.at(-1)?.snapshot);
  const appliedSince = run.eventsOf("apply", server, newest?.n ?? 0).length;
  return [{ kind: "last-snapshot", server, newest, appliedSince, nodes: [server] }];
}
