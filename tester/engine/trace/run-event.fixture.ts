/** Creates the first event of a trace, for tests. */
import { TRACE_FORMAT, type EventData } from "./event";

type RunEventData = Extract<EventData, { kind: "run" }>;

/** Returns a `run` event for three Raft servers. `fields` overrides the defaults. */
export function runEvent(fields: Partial<RunEventData> = {}): RunEventData {
  return {
    kind: "run",
    format: TRACE_FORMAT,
    lab: "2a",
    scenario: "x",
    seed: 1,
    edits: "",
    servers: 3,
    protocol: "raft",
    role: "raft",
    facts: {},
    ...fields,
  };
}
