import { TraceBuilder } from "../raft/trace-builder.fixture";
import { explainRun } from "./explain-service";

const CLERK = 3;

function startGet(): TraceBuilder {
  const trace = new TraceBuilder(3, "3a");
  trace.record({ kind: "invoke", server: CLERK, operation: 1, op: "get", key: "k" });
  return trace;
}

function reply(trace: TraceBuilder, server: number, ok: boolean): number {
  const call = trace.call(CLERK, server, "KV.get", {});
  trace.answer(call, { ok });
  return call;
}

function requestLines(trace: TraceBuilder): string[] {
  trace.record({ kind: "unmet", demand: "operation", servers: [CLERK], expected: "", got: "" });
  const { story } = explainRun(trace.events, trace.violationAtLast("operation", [CLERK]));
  return story.map(({ text }) => text).filter((text) => text.includes("request"));
}

test("a server that has changed its reply isn't listed with those that haven't", () => {
  const trace = startGet();
  for (const server of [0, 1, 2]) trace.return(reply(trace, server, false));
  trace.return(reply(trace, 2, true));
  expect(requestLines(trace)).toEqual([
    `C0's get request to S0, S1 gets {"ok":false} (2 times)`,
    `C0's get request to S2 gets {"ok":true}`,
  ]);
});

test("a call that may still be under way on slow links has no outcome, unless it was lost", () => {
  const trace = startGet();
  trace.call(CLERK, 0, "KV.get", {});
  reply(trace, 1, true);
  trace.record({ kind: "lose", call: reply(trace, 2, true), part: "reply", from: 2, to: CLERK, why: "lost" });
  for (let ms = 0; ms < 150; ms++) trace.record({ kind: "step", text: "" });
  expect(requestLines(trace)).toEqual([`C0's get request to S2 gets {"ok":true}, but the reply is lost`]);
});

test("a reply that is only delayed isn't said to be lost", () => {
  const trace = startGet();
  reply(trace, 1, true);
  for (let ms = 0; ms < 600; ms++) trace.record({ kind: "step", text: "" });
  expect(requestLines(trace)).toEqual([`C0's get request to S1 gets {"ok":true}, but the reply hasn't arrived`]);
});

test("a request goes by its own method, with the key if it carries that", () => {
  const trace = startGet();
  trace.return(reply(trace, 0, false));
  const call = trace.call(CLERK, 1, "KV.lookUp", { name: "k" });
  trace.answer(call, { ok: false });
  trace.return(call);
  expect(requestLines(trace)).toEqual([
    `C0's get request to S0 gets {"ok":false}`,
    `C0's lookUp("k") request to S1 gets {"ok":false}`,
  ]);
});
