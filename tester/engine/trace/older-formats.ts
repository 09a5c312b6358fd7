/** Brings the events of an older trace up to the current format. */
import { TRACE_FORMAT, type TraceEvent } from "./event";

/** Format 1 left these to the reader, who knew them by the lab part. All tests of a part had the same. */
const LAB_PARTS: ReadonlyMap<string, object> = new Map([
  ["2d", { role: "raft", facts: { snapshotEvery: 10 } }],
  ["3a", { role: "kv", facts: {} }],
  ["3b", { role: "kv", facts: { maxRaftState: 1_000 } }],
]);

/** Returns the event as the current format has it. Only the `run` event differs between formats 1 and 2. */
export function upToDate(event: TraceEvent): TraceEvent {
  if (event.kind !== "run" || (event.format as number) !== 1) return event;
  const added = LAB_PARTS.get(event.lab) ?? { role: "raft", facts: {} };
  return { ...event, format: TRACE_FORMAT, protocol: "raft", ...added };
}
