import {
  apply,
  boot,
  violationIn,
  crashMidTurn,
  END,
  fire,
  stall,
  start,
  started,
  state,
  type TimedEventData,
  wordsOf,
} from "./made-trace.fixture";
import { startKeepsItsPromise } from "./start-keeps-its-promise";

/** S0 leads term 3 and accepts "a" at index 5. S1 accepts "b". */
const TAKEN = [state(0, 3, true), start(0, '"a"'), started(0, 5, 3), start(1, '"b"'), started(1, 0, 0, false)];
const law = "start-keeps-its-promise";
/** Checks only this law, because these traces start in the middle of a log. */
const findViolation = (...events: TimedEventData[]): object | undefined =>
  wordsOf(violationIn(events, [startKeepsItsPromise]));

test("reports start claiming leadership when getState doesn't", () => {
  expect(findViolation(state(0, 3, false), start(0, '"a"'), started(0, 1, 3), END)).toEqual({
    law,
    servers: [0],
    what: "S0's start() reports that it leads term 3, but getState disagrees.",
    expected: "isLeader: false (S0 isn't the leader in term 3)",
    got: "isLeader: true, index 1, term 3",
  });
});

test("a candidate may win in the turn in which start is called", () => {
  expect(findViolation(state(0, 3, false), start(0, '"a"'), started(0, 1, 3), state(0, 3, true), END)).toBeUndefined();
});

test("a start call that blocks may return after the leader has stepped down", () => {
  const waits = [state(0, 3, true), start(0, '"a"'), fire(0), state(0, 4, false), fire(0)];
  expect(findViolation(...waits, started(0, 1, 3))).toBeUndefined();
});

test("reports start returning a different term than getState", () => {
  expect(findViolation(state(0, 3, true), start(0, '"a"'), started(0, 1, 4))).toMatchObject({
    law,
    expected: "term 3",
  });
  expect(findViolation(state(0, 3, true), start(0, '"a"'), started(0, 1, 3))).toBeUndefined();
});

test("index and term are ignored when start returns isLeader: false", () => {
  expect(findViolation(state(0, 3, true), start(0, '"a"'), started(0, 99, 1, false))).toBeUndefined();
});

test("indices within a term must be consecutive", () => {
  expect(findViolation(...TAKEN, start(0, '"c"'), started(0, 7, 3))).toEqual({
    law,
    servers: [0],
    what: "In term 3, S0 assigns index 7 to a command, right after index 5.",
    expected: "index 6",
    got: "index 7",
  });
  expect(findViolation(...TAKEN, start(0, '"c"'), started(0, 5, 3))).toMatchObject({
    expected: "index 6",
    got: "index 5",
  });
  expect(findViolation(...TAKEN, start(0, '"c"'), started(0, 6, 3))).toBeUndefined();
});

test("a new term may begin at any index, with or without a restart", () => {
  expect(findViolation(...TAKEN, state(0, 4, true), start(0, '"c"'), started(0, 2, 4))).toBeUndefined();
  expect(findViolation(...TAKEN, boot(0), state(0, 4, true), start(0, '"c"'), started(0, 2, 4))).toBeUndefined();
});

describe("a leader applies a different command than start accepted", () => {
  const OTHER = apply(0, 5, '"b"');
  const expected = {
    law,
    servers: [0],
    what: "S0 leads term 3, but at index 5 it applied a different command than start() accepted.",
    expected: '"a"',
    got: '"b"',
  };

  test("is reported after the event if the server is still leader", () => {
    expect(findViolation(...TAKEN, OTHER)).toBeUndefined();
    expect(findViolation(...TAKEN, OTHER, END)).toEqual(expected);
    expect(
      findViolation(...TAKEN, OTHER, { kind: "save", server: 0, state: "", sizeBytes: 0 }, state(1, 9, false)),
    ).toEqual(expected);
    expect(
      findViolation(...TAKEN, OTHER, { kind: "send", server: 1, to: 0, call: 9, method: "Raft.x", args: "1" }),
    ).toEqual(expected);
  });

  test("is allowed if it steps down in the same event", () => {
    expect(
      findViolation(...TAKEN, OTHER, { kind: "save", server: 0, state: "", sizeBytes: 0 }, state(0, 4, false), END),
    ).toBeUndefined();
  });

  test("is allowed if it has already stepped down", () => {
    expect(findViolation(...TAKEN, state(0, 4, false), OTHER, END)).toBeUndefined();
  });

  test("is allowed if it crashes mid-event, before its state is recorded", () => {
    const within: TimedEventData = { kind: "crash", server: 0, incarnation: 1, kept: 2, cut: 1 };
    expect(findViolation(...TAKEN, OTHER, within, END)).toBeUndefined();
    const after: TimedEventData = { kind: "crash", server: 0, incarnation: 1, kept: 0, cut: 0 };
    expect(findViolation(...TAKEN, OTHER, after, END)).toEqual(expected);
  });
});

test("an applied command matches the accepted one regardless of key order", () => {
  const events = [state(0, 3, true), start(0, '{"a":1,"b":2}'), started(0, 1, 3), apply(0, 1, '{"b":2,"a":1}'), END];
  expect(findViolation(...events)).toBeUndefined();
});

test.each(["send", "answer", "arm", "disarm", "apply", "applySnapshot", "started", "log"])(
  "the turn in which a leader steps down may include %s",
  (kind) => {
    const events = [...TAKEN, apply(0, 5, '"b"'), { ...apply(0, 6, "1"), kind, call: 1 } as TimedEventData];
    expect(findViolation(...events, state(0, 4, false), END)).toBeUndefined();
    expect(findViolation(...events, END)).toMatchObject({ got: '"b"' });
  },
);

test.each(["deliver", "return", "noreply", "snapshot"])("start has blocked if %s comes before its result", (kind) => {
  const waits = [start(0, '"c"'), { kind, server: 0, call: 1 } as TimedEventData];
  expect(findViolation(...TAKEN, ...waits, state(0, 4, false), started(0, 6, 3))).toBeUndefined();
  expect(findViolation(...TAKEN, ...waits, started(0, 7, 3))).toMatchObject({ expected: "index 6" });
});

test("a promise ends with the leadership, even within a term", () => {
  expect(findViolation(...TAKEN, state(0, 3, false), apply(0, 5, '"b"'), END)).toBeUndefined();
  expect(findViolation(...TAKEN, state(0, 3, true), apply(0, 5, '"b"'), END)).toMatchObject({ law });
  expect(findViolation(start(0, "1"), started(0, 1, 0), END)).toMatchObject({ law });
});

test("index 2 follows index 1", () => {
  expect(
    findViolation(state(0, 1, true), start(0, "1"), started(0, 1, 1), start(0, "2"), started(0, 3, 1)),
  ).toMatchObject({
    expected: "index 2",
  });
});

test("another server's crash excuses no broken promise", () => {
  expect(findViolation(...TAKEN, apply(0, 5, '"b"'), crashMidTurn(1), END)).toMatchObject({ law });
});

test("the leader of term 0 begins at index 1", () => {
  expect(findViolation(state(0, 0, true), start(0, "1"), started(0, 1, 0))).toBeUndefined();
});

test("after a stall, start may be ahead of getState, but can't claim another leader's term", () => {
  expect(findViolation(state(0, 3, false), stall(0), start(0, '"a"'), started(0, 1, 3))).toBeUndefined();
  expect(findViolation(state(1, 3, true), start(0, '"a"'), stall(0), started(0, 1, 3))).toMatchObject({
    law,
    servers: [0, 1],
  });
});

test("after a stall, the leader may accept a command, and a follower must refuse it", () => {
  const events = [stall(0), state(1, 3, true), state(2, 3, false)];
  expect(
    findViolation(...events, start(1, "1"), started(1, 1, 3), start(2, "2"), started(2, 1, 3, false)),
  ).toBeUndefined();
  expect(findViolation(...events, start(2, "2"), started(2, 1, 3))).toMatchObject({
    servers: [2, 1],
    expected: "isLeader: false",
    got: "isLeader: true, index 1, term 3",
  });
});

test("start may not return an earlier term", () => {
  expect(findViolation(state(0, 3, true), start(0, "1"), started(0, 1, 2))).toMatchObject({ expected: "term 3" });
});

test("another server's input doesn't mean that start has blocked", () => {
  expect(findViolation(start(0, "1"), fire(1), started(0, 1, 3))).toMatchObject({ law });
});

test("a promise is broken by a command that sorts earlier too", () => {
  expect(findViolation(...TAKEN, apply(0, 5, '"A"'), END)).toMatchObject({ got: '"A"' });
});

test.each([0, 2])("the state of S%i excuses no broken promise of S1", (other) => {
  const events = [state(1, 3, true), start(1, "1"), started(1, 1, 3), apply(1, 1, "2")];
  expect(findViolation(...events, state(other, 4, false), END)).toMatchObject({ servers: [1] });
});

test("a promise ends with a restart", () => {
  expect(findViolation(...TAKEN, boot(0), apply(0, 5, '"b"'), END)).toBeUndefined();
});
