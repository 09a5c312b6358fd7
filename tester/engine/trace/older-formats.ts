/** Upgrades the events of an older trace to the current format. */
import { TRACE_FORMAT, type TraceEvent } from "./event";

/** Fields that format 1 didn't store. Readers inferred them from the lab part, since all tests of a part had the same values. */
const LAB_PARTS: ReadonlyMap<string, object> = new Map([
  ["2d", { role: "raft", facts: { snapshotEvery: 10 } }],
  ["3a", { role: "kv", facts: {} }],
  ["3b", { role: "kv", facts: { maxRaftState: 1_000 } }],
]);

/** Converts an event to the current format. Only the `run` event differs between formats 1 and 2. */
export function upToDate(event: TraceEvent): TraceEvent {
  if (event.kind !== "run" || (event.format as number) !== 1) return event;
  const added = LAB_PARTS.get(event.lab) ?? { role: "raft", facts: {} };
  return { ...event, format: TRACE_FORMAT, protocol: "raft", ...added };
}
