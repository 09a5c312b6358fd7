import { runEvent } from "../engine/trace/run-event.fixture";
import type { EventOf, TraceEvent } from "../engine/trace/event";
import { judge } from "./law";
import { apply, boot, END, save, start, started, state, type TimedEventData, wordsOf } from "./made-trace.fixture";
import { showsItsPoint } from "./shows-its-point";

const RUN: EventOf<"run"> = { n: 0, atUs: 0, ...runEvent() };

function verdict(run: Partial<EventOf<"run">>, ...events: readonly TimedEventData[]): object | undefined {
  const judged = judge([showsItsPoint], { ...RUN, ...run });
  const violations = events.map((event, n) => judged({ n: n + 1, atUs: n, ...event } as TraceEvent));
  return wordsOf(violations.find((each) => each !== undefined));
}

test("a run doesn't pass if it ends without showing the required behavior", () => {
  expect(verdict({ shows: ["election"] }, state(0, 1, false), END)).toEqual({
    law: "shows-its-point",
    servers: [],
    what: "No leader was elected in this run.",
    expected: "a server that becomes leader",
    got: "none",
  });
});

test("a run with two required behaviors must show both", () => {
  const events = [state(0, 1, true), END];
  expect(verdict({ shows: ["election", "re-election"] }, ...events)).toMatchObject({
    what: "No second leader was elected in this run.",
  });
  expect(verdict({ shows: ["election", "re-election"] }, state(1, 2, true), ...events)).toBeUndefined();
});

test("a run passes if it shows the required behavior, requires none, or was edited", () => {
  expect(verdict({ shows: ["election"] }, state(0, 1, true), END)).toBeUndefined();
  expect(verdict({}, END)).toBeUndefined();
  expect(verdict({ shows: ["election"], edits: "f1" }, END)).toBeUndefined();
});

test("a service run must also show that the servers agree on an entry", () => {
  const written: TimedEventData[] = [
    { kind: "invoke", server: 3, operation: 1, op: "put", key: "x", value: "1" },
    { kind: "ok", server: 3, operation: 1 },
  ];
  const run = { shows: ["service"], role: "kv" } as const;
  expect(verdict(run, ...written, apply(0, 1, "1"), END)).toMatchObject({
    what: "The servers didn't agree on any entry in this run.",
  });
  expect(verdict(run, ...written, apply(0, 1, "1"), apply(1, 1, "1"), END)).toBeUndefined();
});

test("the verdict is unknown if the scenario ends early without showing the required behavior", () => {
  const judged = judge([showsItsPoint], { ...RUN, shows: ["election"] });
  judged({ n: 1, atUs: 1, kind: "step", text: "the test ends early: no server", endsEarly: true });
  expect(judged({ n: 2, atUs: 1, kind: "end" })?.unknown).toBe(
    "No leader was elected in this run. That may be because the test ends early: no server",
  );
});

test("the words of a step don't change the verdict", () => {
  const judged = judge([showsItsPoint], { ...RUN, shows: ["election"] });
  judged({ n: 1, atUs: 1, kind: "step", text: "the test ends early if S0 is down" });
  const violation = judged({ n: 2, atUs: 1, kind: "end" })!;
  expect([violation.point, violation.unknown]).toEqual(["election", undefined]);
});

test("the law receives the events of every behavior", () => {
  const agreed = (term: number): TimedEventData[] => [
    start(0, "1"),
    started(0, term, term),
    apply(0, term, "1"),
    apply(1, term, "1"),
  ];
  const events = [...agreed(1), boot(0), ...agreed(2), { ...save(0), sizeBytes: 9 }, save(0, "s"), END];
  expect(verdict({ shows: ["succession", "recovery", "compaction"] }, ...events)).toBeUndefined();
  expect(verdict({ role: "kv" }, END)).toBeUndefined();
});
