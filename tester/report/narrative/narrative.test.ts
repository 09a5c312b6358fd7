import { TraceBuilder } from "../../explain/raft/trace-builder.fixture";
import { buildNarrative, buildNarrativeTexts } from "./narrative";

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
  expect(buildNarrativeTexts(trace.events)[0]).toContain(`S1 gets S0's ${name}`);
});

test("a long story keeps the kill in its middle, and ends with the save that breaks the law", () => {
  const trace = new TraceBuilder();
  for (let term = 1; term <= 76; term++) {
    askOutOfTerm(trace, term);
    if (term === 32) for (const server of [0, 1]) trace.record({ kind: "kill", server });
  }
  trace.fire(1);
  trace.save(1, 0);
  const lines = buildNarrativeTexts(trace.events);
  expect(lines.slice(20, 23)).toEqual([
    "(The story leaves out 24 events here.)",
    "S0 is killed. S1 is killed.",
    "(The story leaves out 12 events here.)",
  ]);
  expect(lines.at(-1)).toBe("S1 saves its state.");
});

test.each([
  [{ kind: "put", key: "k", value: "v" }, 'submit("put", "k", "v")'],
  [{ key: "k" }, 'submit("k")'],
  [{}, "submit"],
])("a clerk's request shows the key and the value that it carries: %j", (args, text) => {
  const trace = new TraceBuilder(3, "3a");
  trace.record({ kind: "invoke", server: 3, operation: 1, op: "put", key: "k", value: "v" });
  trace.call(3, 0, "KV.submit", args);
  expect(buildNarrativeTexts(trace.events).join(" ")).toContain(`S0 gets C0's ${text}.`);
});

test("a story of 60 steps is told whole, and a longer one keeps the step with the mistake", () => {
  const trace = new TraceBuilder();
  for (let term = 1; term <= 60; term++) askOutOfTerm(trace, term);
  expect(buildNarrativeTexts(trace.events)).toHaveLength(60);
  const mistake = trace.events.findLast(({ kind }) => kind === "answer")!;
  for (let term = 61; term <= 120; term++) askOutOfTerm(trace, term);
  expect(buildNarrativeTexts(trace.events).join()).not.toContain("for term 60");
  expect(buildNarrative(trace.events, mistake.n).lines[21].text).toContain("for term 60");
});
