import type { Violation } from "../laws/violation";
import { TraceBuilder } from "./raft/trace-builder.fixture";
import { collectStopFacts, type StopFact } from "./stop-facts";
import { TraceIndex } from "./trace-index";
import { wordStopFact } from "./wording/run-facts";

function factsOf(trace: TraceBuilder, law: string): StopFact[] {
  const violation = { n: trace.events.length - 1, law } as Violation;
  return collectStopFacts(trace.events, violation);
}

test.each([
  [false, [{ kind: "failed-call", send: { server: 0, to: 1, call: 1 } }]],
  [true, []],
])("a failed call is reported only in its own turn (a later turn: %s)", (isLater, facts) => {
  const trace = new TraceBuilder(3, "2a");
  trace.record({ kind: "send", server: 0, to: 1, call: 1, method: "Raft.requestVote", args: "{}" });
  trace.record({ kind: "noreply", server: 0, to: 1, call: 1 });
  if (isLater) trace.record({ kind: "fire", server: 0, timer: 1 });
  trace.record({ kind: "throw", server: 0, error: { how: "throw", text: "TypeError", frames: [] } });
  expect(factsOf(trace, "submission")).toMatchObject(facts);
});

test("timers that pile up are counted", () => {
  const trace = new TraceBuilder(3, "2a");
  for (let timer = 0; timer < 30; timer++) trace.record({ kind: "arm", server: 0, timer, delayUs: timer * 1_000 });
  trace.record({ kind: "disarm", server: 0, timer: 0 });
  trace.record({ kind: "overrun", server: 0, budget: "terms", limit: 1, unit: "", hint: "" });
  const [fact] = factsOf(trace, "budget");
  expect(fact).toMatchObject({ kind: "pending-timers", timers: { length: 29 } });
  expect(wordStopFact(fact, new TraceIndex(trace.events)).text).toBe("S0 has 29 pending timers, set for 1 to 29 ms.");
});
