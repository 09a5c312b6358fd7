import { Trace } from "../engine/trace/trace";
import type { EventData } from "../engine/trace/event";
import { measureCosts } from "./costs";

type Timed = [atMs: number, ...events: object[]];

function costsOf(role: string, ...moments: Timed[]) {
  const trace = new Trace();
  trace.record(0, { kind: "run", role, servers: 2 } as EventData);
  for (const [atMs, ...events] of moments) for (const event of events) trace.record(atMs * 1_000, event as EventData);
  return measureCosts(trace.events);
}

const [SEND, ANSWER, SAVE] = ["send", "answer", "save"].map((kind) => ({ kind }));
const start = (index: number, isLeader = true) => [{ kind: "start" }, { kind: "started", index, isLeader }];
const apply = (server: number, index: number) => ({ kind: "apply", server, index });
const invoke = (server: number) => ({ kind: "invoke", server, op: "put" });
const ok = (server: number) => ({ kind: "ok", server });

test("a commit costs what happens from start until every server has applied it", () => {
  const costs = costsOf(
    "raft",
    [5, SEND, ...start(0, false)],
    [10, ...start(1), SAVE, SEND],
    [13, SAVE, ANSWER, apply(0, 1)],
    [110, SEND, apply(1, 1), ANSWER],
  );
  expect(costs).toEqual([{ answerUs: 3_000, everywhereUs: 100_000, messages: 3, saves: 2 }]);
});

test("commands that overlap, or follow a fault, aren't measured", () => {
  const everywhere = (index: number) => [apply(0, index), apply(1, index)];
  const costs = costsOf(
    "raft",
    [10, ...start(1), ...start(2), ...start(3)],
    [20, ...everywhere(3), ...start(4)],
    [27, ...everywhere(4), { kind: "crash" }, ...start(5), ...everywhere(5)],
  );
  expect(costs.map(({ answerUs }) => answerUs)).toEqual([7_000]);
});

test("an operation is measured unless it is its clerk's first, or overlaps with another", () => {
  const costs = costsOf(
    "kv",
    [1, invoke(2)],
    [500, ok(2), invoke(2), SEND, SAVE],
    [506, ANSWER, ok(2), invoke(2), invoke(3)],
    [520, ok(3), ok(2)],
  );
  expect(costs).toEqual([{ op: "put", answerUs: 6_000, messages: 2, saves: 1 }]);
});
