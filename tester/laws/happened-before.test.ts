import type { EventOf, TraceEvent } from "../engine/trace/event";
import { HappenedBefore } from "./happened-before";
import { apply, boot, crash, fire, heard, invoke, start, state, tell, type TimedHappening } from "./made-trace.fixture";

const run = { servers: 3, role: "kv" } as EventOf<"run">;

function after(...told: readonly TimedHappening[]): HappenedBefore {
  const before = new HappenedBefore(run);
  const boots = [0, 1, 2].map((server) => boot(server, 1));
  for (const [n, happening] of [...boots, ...told].entries()) before.see({ n, atUs: n, ...happening } as TraceEvent);
  return before;
}

test("knowledge spreads through requests, replies and intermediaries", () => {
  const started = [start(0, '"x"')];
  expect(after(...started).reached(0, 0, 1)).toEqual([0]);
  expect(after(...started, ...tell(0, 1)).reached(1, 0, 1)).toEqual([0, 1]);
  expect(after(...started, ...tell(0, 1)).reached(0, 0, 1)).toEqual([0]);
  expect(after(...started, ...heard(0, 1)).reached(0, 0, 1)).toEqual([0, 1]);
  expect(after(...started, ...heard(1, 0), ...heard(2, 1)).reached(2, 0, 1)).toEqual([0, 1, 2]);
});

test("a message carries no knowledge of events after it was sent", () => {
  const [asks, arrives, answers, returns] = heard(1, 0);
  expect(after(asks, arrives, answers, start(0, '"x"'), returns).reached(1, 0, 1)).toEqual([]);
  expect(after(asks, start(0, '"x"'), arrives, answers, returns).reached(1, 0, 1)).toEqual([0, 1]);
});

test("a duplicate carries only what was known at send time, and a lost message carries nothing", () => {
  const [asks, arrives] = tell(0, 1);
  const late = after(start(0, '"x"'), asks, arrives, start(0, '"y"'), { ...arrives, copy: 1 } as TimedHappening);
  expect(late.reached(1, 0, 1)).toEqual([0, 1]);
  expect(late.reached(1, 0, 2)).toEqual([]);
  expect(after(start(0, '"x"'), asks).reached(1, 0, 1)).toEqual([]);
});

test("a new term's epoch includes messages sent in the same turn, but not earlier ones", () => {
  const [asks, arrives] = tell(0, 1);
  const raised = [fire(0), asks, state(0, 1, false)];
  expect(after(...raised, arrives).reached(1, 0, 1)).toEqual([0, 1]);
  expect(after(asks, fire(0), state(0, 1, false), arrives).reached(1, 0, 1)).toEqual([]);
  expect(after(...raised, fire(0), state(0, 1, true)).epochOf(0)).toBe(1);
});

test("knowledge survives a crash", () => {
  expect(after(start(0, '"x"'), ...tell(0, 1), crash(1), boot(1), ...tell(1, 2)).reached(2, 0, 1)).toEqual([0, 1, 2]);
});

test("an apply counts only if it happens between the request and the reply", () => {
  const asked = [boot(3, 1), invoke(3, "put", "x", "1"), ...tell(3, 0)];
  expect(after(apply(0, 1, '"x"'), ...asked, ...tell(0, 3)).hasApplied(3, 3, 1)).toBe(false);
  expect(after(...asked, apply(0, 1, '"x"'), ...tell(0, 3)).hasApplied(3, 3, 1)).toBe(true);
  expect(after(...asked, ...tell(0, 3), apply(0, 1, '"x"')).hasApplied(3, 3, 1)).toBe(false);
});
