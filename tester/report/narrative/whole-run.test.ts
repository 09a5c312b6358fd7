import { TraceBuilder } from "../../explain/raft/trace-builder.fixture";
import { tellWhole } from "./whole-run.fixture";

/** S0 asks S1 for a vote, and `getState` never shows that it has entered the term. */
function askOutOfTerm(trace: TraceBuilder, term: number, more = {}): void {
  trace.fire(0);
  const call = trace.call(0, 1, "Raft.canvass", { term, candidateId: 0, lastLogIndex: 0, lastLogTerm: 0, ...more });
  trace.answer(call, { term: 0, voteGranted: false });
  trace.return(call);
}

test.each([
  [{}, "canvass for term 1"],
  [{ preVote: false }, "canvass for term 1"],
  [{ preVote: true }, "pre-vote request for term 1"],
])("a request is a pre-vote only if the program calls it one: %j", (fields, name) => {
  const trace = new TraceBuilder();
  askOutOfTerm(trace, 1, fields);
  expect(tellWhole(trace.events)[0]).toContain(`S1 gets S0's ${name}`);
});

test.each([
  [{ kind: "put", key: "k", value: "v" }, 'submit("put", "k", "v")'],
  [{ key: "k" }, 'submit("k")'],
  [{}, "submit"],
])("a clerk's request shows the key and the value that it carries: %j", (args, text) => {
  const trace = new TraceBuilder(3, "3a");
  trace.record({ kind: "invoke", server: 3, operation: 1, op: "put", key: "k", value: "v" });
  trace.call(3, 0, "KV.submit", args);
  expect(tellWhole(trace.events).join(" ")).toContain(`S0 gets C0's ${text}.`);
});

test("a counterexample of 30 steps is told whole, and a longer one like any other run", () => {
  const trace = new TraceBuilder();
  for (let term = 1; term <= 30; term++) askOutOfTerm(trace, term);
  expect(tellWhole(trace.events)).toHaveLength(30);
  askOutOfTerm(trace, 31);
  expect(tellWhole(trace.events)).toHaveLength(1);
});

test("what a timer does after a crash is told after it", () => {
  const trace = new TraceBuilder();
  askOutOfTerm(trace, 1);
  trace.record({ kind: "crash", server: 2, incarnation: 1, kept: 0, cut: 0 });
  trace.fire(0);
  trace.apply(0, 1);
  expect(tellWhole(trace.events).join(" ")).toMatch(/S2 crashes.*applies/);
});
