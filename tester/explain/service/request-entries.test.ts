import type { EventOf } from "../../engine/trace/event";
import { runEvent } from "../../engine/trace/run-event.fixture";
import { Trace } from "../../engine/trace/trace";
import { RequestEntries } from "./request-entries";
import { ServiceRun } from "./service-run";

/** Each request has its own clerk. Returns the number of the request that the applied command is paired with. */
function clerkOf(requests: string[], command: string): number | undefined {
  const trace = new Trace();
  trace.record(0, runEvent({ lab: "3a", role: "kv" }));
  trace.record(0, { kind: "state", server: 0, term: 1, isLeader: true });
  for (const [call, args] of requests.entries()) {
    const server = 3 + call;
    trace.record(1, { kind: "invoke", server, operation: call + 1, op: "get", key: "k" });
    trace.record(1, { kind: "send", server, to: 0, call, method: "KV.do", args });
    trace.record(1, { kind: "deliver", server: 0, from: server, call, copy: 0 });
  }
  trace.record(2, { kind: "apply", server: 0, index: 1, command });
  const run = new ServiceRun(trace.events);
  const entries = new RequestEntries(run);
  const entry = trace.events.at(-1) as EventOf<"apply">;
  const holders = run.operations.filter(({ tries }) => entries.holds(entry, tries[0]));
  expect(holders.map(({ tries }) => tries[0])).toEqual([entries.tryIn(entry) ?? []].flat());
  return entries.tryIn(entry)?.send.call;
}

test.each([
  ["swapped numbers", ['{"id":1,"seq":2}', '{"id":2,"seq":1}'], '{"Seq":1,"Id":2}', 1],
  ["renamed and nested fields", ['{"key":"a","id":7}', '{"key":"b","id":7}'], '{"op":{"k":"a","who":7}}', 0],
  ["a get and a put of one key", ['{"key":"k"}', '{"key":"k","value":"v"}'], '{"key":"k","value":"v"}', 1],
  ["another spelling of the kind", ['{"op":"get","key":"a","value":""}'], '{"kind":0,"key":"a"}', 0],
  ["a hint that isn't logged", ['{"key":"k","id":7,"hint":3}', '{"key":"k","id":8,"hint":3}'], '{"k":"k","c":8}', 1],
  ["ids of 64 bits", ['{"id":4611686018427387905}', '{"id":4611686018427387904}'], '{"id":4611686018427387904}', 1],
  ["equal requests of two clerks", ['{"key":"k"}', '{"key":"k"}'], '{"key":"k"}', undefined],
  ["an encoded command", ['{"key":"k"}'], '"eyJrZXkiOiJrIn0="', undefined],
])("an entry is paired with its request, or with none: %s", (_, requests, command, clerk) => {
  expect(clerkOf(requests, command)).toBe(clerk);
});
