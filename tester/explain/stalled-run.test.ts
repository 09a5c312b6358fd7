import { findStallSpans } from "../engine/trace/stalls";
import { FAILED } from "../run/result.fixture";
import { explain } from "./explain";
import { TraceBuilder } from "./raft/trace-builder.fixture";
import { explainRun } from "./service/explain-service";
import { hasCauseBesidesStalls } from "./stalled-run";

test("a vote that is lost in a crash is named even after a stall", () => {
  const trace = new TraceBuilder(3, "2c");
  trace.record({ kind: "stall", server: 1, stall: 1, place: "raft.go:1", did: [], next: "began" });
  for (const candidate of [1, 2]) {
    trace.state(candidate, 1);
    const call = trace.requestVote(candidate, 0, 1);
    trace.save(0, 1);
    trace.answer(call, { term: 1, voteGranted: true });
    trace.state(0, 1);
    trace.record({ kind: "return", server: candidate, from: 0, call });
    trace.restart(0, candidate + 1);
  }
  const { broken } = explainRun(trace.events, trace.violation("one-leader-a-term", [1, 2]));
  expect(broken.map(({ rule }) => rule)).toEqual(["saved-before-answered"]);
});

/** S0 votes twice in one term, between a stall of the given server and a stall of S2. */
function traceDoubleVote(stalledFirst: number): TraceBuilder {
  const trace = new TraceBuilder();
  const stall = (server: number, number: number): void => {
    trace.fire(server);
    trace.record({ kind: "stall", server, stall: number, place: "raft.go:1", did: [], next: "began" });
  };
  stall(stalledFirst, 1);
  for (const candidate of [1, 2]) {
    trace.fire(candidate);
    trace.state(candidate, 1);
    const call = trace.requestVote(candidate, 0, 1);
    trace.save(0, 1);
    trace.answer(call, { term: 1, voteGranted: true });
    trace.state(0, 1);
    trace.record({ kind: "return", server: candidate, from: 0, call });
  }
  stall(2, 2);
  return trace;
}

function doubleVote(stalledFirst: number) {
  const trace = traceDoubleVote(stalledFirst);
  const { events } = trace;
  const found = explainRun(events, trace.violation("one-leader-a-term", [1, 2]));
  const blamesStall = (stallAt: number): boolean => !hasCauseBesidesStalls(found, events, stallAt);
  return { rules: found.broken.length, blamed: findStallSpans(events).map(({ stall }) => blamesStall(stall.n)) };
}

test("a stall isn't blamed if a server that had no stall broke a rule before it", () => {
  expect(doubleVote(1)).toEqual({ rules: 1, blamed: [true, false] });
  expect(doubleVote(0)).toEqual({ rules: 0, blamed: [true, true] });
});

test.each([
  [1, "one-vote-a-term"],
  [0, undefined],
])("a run with stalls names another mistake, unless a stall can have faked it: S%i stalls", (stalled, rule) => {
  const trace = traceDoubleVote(stalled);
  // An exception in a timer of another server has no link to the vote, whatever the law.
  trace.fire(2);
  trace.record({ kind: "throw", server: 2, error: { how: "throw", text: "TypeError", frames: [] } });
  const violation = trace.violationAtLast("one-leader-a-term", [1, 2]);
  const shown = { ...FAILED, violation, stalls: ["A thread was delayed."] };
  const { run, diagnosis } = explain({ shown, trace: trace.jsonl() });
  expect([run.stalls, diagnosis!.broken, diagnosis!.otherMistake?.rule]).toEqual([shown.stalls, [], rule]);
});
