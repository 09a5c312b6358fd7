/** For tests: the first event of a trace. */
import { TRACE_FORMAT, type Happening } from "./event";

type Run = Extract<Happening, { kind: "run" }>;

/** The event of a run of three servers that speak Raft, but for `fields`. */
export function runEvent(fields: Partial<Run> = {}): Run {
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
