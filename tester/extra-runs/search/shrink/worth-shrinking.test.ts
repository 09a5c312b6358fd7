import { TraceBuilder } from "../../../explain/raft/trace-builder.fixture";
import { isWorthShrinking } from "./worth-shrinking";

test("a failure is worth shrinking only if a message or a fault has reached a server that it names", () => {
  const trace = new TraceBuilder();
  trace.requestVote(0, 1, 1);
  trace.restart(2);
  expect([[0], [1], [2], []].map((servers) => isWorthShrinking(trace.events, { servers }))).toEqual([
    false,
    true,
    true,
    true,
  ]);
});

test("a run isn't worth shrinking if a server batches inputs, which no list can repeat", () => {
  const trace = new TraceBuilder();
  trace.record({ kind: "arm", server: 1, timer: 1, delayUs: 0 });
  const pendingUs = trace.events.at(-1)!.atUs;
  trace.requestVote(0, 1, 1);
  const atOnce = trace.events.map((event) => ({ ...event, atUs: pendingUs }));
  const later = atOnce.map((event) => ({ ...event, atUs: event.n }));
  expect([atOnce, later].map((events) => isWorthShrinking(events, { servers: [1] }))).toEqual([false, true]);
});

test("a flood isn't worth shrinking", () => {
  const trace = new TraceBuilder();
  for (let i = 0; i < 10_000; i++) trace.requestVote(0, 1, 1);
  expect(isWorthShrinking(trace.events, { servers: [1] })).toBe(true);
  trace.record({ kind: "overrun", server: 1, budget: "calls", limit: 10_000, unit: "calls", hint: "" });
  expect(isWorthShrinking(trace.events, { servers: [1] })).toBe(false);
});
