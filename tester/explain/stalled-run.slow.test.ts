import { TraceBuilder } from "./raft/trace-builder.fixture";
import { explainRun } from "./service/explain-service";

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
