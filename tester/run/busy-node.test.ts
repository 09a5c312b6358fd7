import type { TraceEvent } from "../engine/trace/event";
import { findBusyNode } from "./busy-node";

/** Returns a trace of three servers, in which `cycle` repeats every `everyUs`. */
function traceOf(cycle: readonly object[], everyUs: number): TraceEvent[] {
  const repeated = Array.from({ length: 3_000 }, (_, i) => cycle.map((event) => ({ ...event, atUs: i * everyUs })));
  return [{ kind: "run", atUs: 0, servers: 3 }, ...repeated.flat()] as TraceEvent[];
}

const SEND = { kind: "send", server: 1 };
const FIRE = { kind: "fire", server: 2 };

test.each<[string, object[], number, object | undefined]>([
  ["retries without a pause", [SEND, FIRE], 1_000, { kind: "flood", node: 1, servers: 3, rate: 1_001 }],
  ["a loop that never sleeps", [FIRE], 5_000, { kind: "spin", node: 2, servers: 3, rate: 200 }],
  ["a burst of timeouts", [FIRE], 50, undefined],
  ["heartbeats and a ticker", [SEND, FIRE], 10_000, undefined],
  ["a burst of commands", [{ kind: "start", server: 1 }, SEND, SEND], 1_000, undefined],
])("%s", (_, cycle, everyUs, busy) => {
  expect(findBusyNode(traceOf(cycle, everyUs))).toEqual(busy);
});
