import { runEvent } from "../../../engine/trace/run-event.fixture";
import { Trace } from "../../../engine/trace/trace";
import { outcomeWith } from "../../../run/result.fixture";
import { passesWithoutItsStalls } from "./missed-stalls";

test.each([
  ["q9.7.stalls.5-8", true],
  ["q9.7.stalls.10005-10006", true],
  ["q9.7.stalls.10005-20000", false],
  ["q9.7.stalls", false],
])("a passing run of %s, with only the stall 10005, has missed one: %s", (edits, isMissed) => {
  const trace = new Trace();
  trace.record(0, runEvent({ scenario: "s" }));
  trace.record(0, { kind: "stall", server: 0, stall: 10_005, place: "raft.go:1", did: [], next: "began" });
  expect(passesWithoutItsStalls(outcomeWith({ edits }), trace.jsonl())).toBe(isMissed);
});
