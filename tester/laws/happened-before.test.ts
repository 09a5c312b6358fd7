import type { EventOf, TraceEvent } from "../engine/trace/event";
import { HappenedBefore } from "./happened-before";
import {
  apply,
  boot,
  crash,
  crashMidTurn,
  fire,
  heard,
  invoke,
  start,
  state,
  tell,
  type TimedEventData,
} from "./made-trace.fixture";

const run = { servers: 3, role: "kv" } as EventOf<"run">;

function after(...events: readonly TimedEventData[]): HappenedBefore {
  const before = new HappenedBefore(run);
  const boots = [0, 1, 2].map((server) => boot(server, 1));
  for (const [n, event] of [...boots, ...events].entries()) before.see({ n, atUs: n, ...event } as TraceEvent);
  return before;
}

test("knowledge spreads through requests, replies and intermediaries", () => {
  const started = [start(0, '"x"')];
  expect(after(...started).listReached(0, 0, 1)).toEqual([0]);
  expect(after(...started, ...tell(0, 1)).listReached(1, 0, 1)).toEqual([0, 1]);
  expect(after(...started, ...tell(0, 1)).listReached(0, 0, 1)).toEqual([0]);
  expect(after(...started, ...heard(0, 1)).listReached(0, 0, 1)).toEqual([0, 1]);
  expect(after(...started, ...heard(1, 0), ...heard(2, 1)).listReached(2, 0, 1)).toEqual([0, 1, 2]);
});

test("a message carries no knowledge of events after it was sent", () => {
  const [asks, arrives, answers, returns] = heard(1, 0);
  expect(after(asks, arrives, answers, start(0, '"x"'), returns).listReached(1, 0, 1)).toEqual([]);
  expect(after(asks, start(0, '"x"'), arrives, answers, returns).listReached(1, 0, 1)).toEqual([0, 1]);
});

test("a duplicate carries only what was known at send time, and a lost message carries nothing", () => {
  const [asks, arrives] = tell(0, 1);
  const late = after(start(0, '"x"'), asks, arrives, start(0, '"y"'), { ...arrives, copy: 1 } as TimedEventData);
  expect(late.listReached(1, 0, 1)).toEqual([0, 1]);
  expect(late.listReached(1, 0, 2)).toEqual([]);
  expect(after(start(0, '"x"'), asks).listReached(1, 0, 1)).toEqual([]);
});

test("a new term's epoch includes messages sent in the same turn, but not earlier ones", () => {
  const [asks, arrives] = tell(0, 1);
  const raised = [fire(0), asks, state(0, 1, false)];
  expect(after(...raised, arrives).listReached(1, 0, 1)).toEqual([0, 1]);
  expect(after(asks, fire(0), state(0, 1, false), arrives).listReached(1, 0, 1)).toEqual([]);
  expect(after(...raised, fire(0), state(0, 1, true)).epochOf(0)).toBe(1);
});

test("knowledge survives a crash", () => {
  expect(after(start(0, '"x"'), ...tell(0, 1), crash(1), boot(1), ...tell(1, 2)).listReached(2, 0, 1)).toEqual([
    0, 1, 2,
  ]);
});

test("an apply counts only if it happens between the request and the reply", () => {
  const asked = [boot(3, 1), invoke(3, "put", "x", "1"), ...tell(3, 0)];
  expect(after(apply(0, 1, '"x"'), ...asked, ...tell(0, 3)).hasApplied(3, 3, 1)).toBe(false);
  expect(after(...asked, apply(0, 1, '"x"'), ...tell(0, 3)).hasApplied(3, 3, 1)).toBe(true);
  expect(after(...asked, ...tell(0, 3), apply(0, 1, '"x"')).hasApplied(3, 3, 1)).toBe(false);
});

test.each<TimedEventData>([
  boot(0),
  fire(0),
  start(0, "1"),
  { kind: "noreply", server: 0, to: 1, call: 0 },
  { kind: "kill", server: 0 },
  { kind: "deliver", server: 0, from: 1, call: 0, copy: 0 },
])("$kind begins a new turn", (input) => {
  expect(after(...tell(0, 1), input).hasSentRequest(0)).toBe(false);
});

test("a server is asking if its turn has sent a request, but not if it has only replied", () => {
  const replies = heard(1, 0).slice(0, 3);
  expect(after(...replies).hasSentRequest(0)).toBe(false);
  expect(after(...replies, ...tell(0, 1), { kind: "disarm", server: 0, timer: 1 }).hasSentRequest(0)).toBe(true);
});

test("a reply carries the term that its sender enters in the same turn", () => {
  const [asks, arrives, answers, returns] = heard(1, 0);
  expect(after(asks, arrives, answers, state(0, 1, false), returns).listReached(1, 0, 1)).toEqual([0, 1]);
});

test("only a crash in mid-turn may hide a new term", () => {
  expect([crash(0), crashMidTurn(0)].map((each) => after(each).epochOf(0))).toEqual([0, 1]);
});

test("a late message erases no knowledge", () => {
  const [asks, arrives] = tell(0, 1);
  expect(after(asks, start(0, "1"), ...tell(0, 1), arrives).listReached(1, 0, 1)).toEqual([0, 1]);
});

test("a server passes on what it has learned since its last message", () => {
  expect(
    after(start(2, "1"), ...tell(2, 0), ...heard(2, 1), ...tell(2, 1), ...tell(0, 2), ...tell(2, 1)).listReached(
      1,
      2,
      1,
    ),
  ).toEqual([0, 1, 2]);
  expect(after(...tell(0, 1), invoke(3, "get", "x"), ...tell(3, 0), ...tell(0, 1)).listReached(1, 3, 1)).toEqual([
    0, 1,
  ]);
  expect(after(invoke(3, "get", "x"), ...heard(3, 0), apply(0, 1, "1"), ...tell(0, 3)).hasApplied(3, 3, 1)).toBe(true);
});

test("a message in flight doesn't carry acknowledgments that its sender gets later", () => {
  const [asks, arrives] = tell(0, 1);
  const [toS2, ...acknowledged] = heard(0, 2);
  expect(after(start(0, "1"), asks, toS2, ...acknowledged, arrives).listReached(1, 0, 1)).toEqual([0, 1]);
});

test("the end of a stall begins a new turn", () => {
  expect(after(...tell(0, 1), { kind: "unstall", server: 0, stall: 1 }).hasSentRequest(0)).toBe(false);
});

test("a restart in an earlier term begins a new epoch", () => {
  expect(after(state(0, 2, false), crash(0), boot(0), state(0, 1, false)).epochOf(0)).toBe(2);
});
