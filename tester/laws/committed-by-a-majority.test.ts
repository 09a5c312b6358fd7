import { committedByAMajority } from "./committed-by-a-majority";
import {
  apply,
  violationIn as findViolation,
  violationAmongFive,
  heard,
  start,
  started,
  tell,
  type TimedEventData,
  wordsOf,
} from "./made-trace.fixture";

const violationIn = (...events: TimedEventData[]): object | undefined =>
  wordsOf(findViolation(events, [committedByAMajority]));
const taken = [start(0, '"x"'), started(0, 1, 1)];

test("reports a leader that applies an entry it never sent", () => {
  expect(violationIn(...heard(0, 1), ...taken, apply(0, 1, '"x"'))).toEqual({
    law: "committed-by-a-majority",
    servers: [0],
    what: "S0 applies index 1, but it can't know yet that a majority stores it.",
    expected: 'at least 2 of 3 servers known to have "x"',
    got: "S0",
  });
});

test("reports a leader that applies an unacknowledged entry", () => {
  expect(violationIn(...taken, ...tell(0, 1), ...tell(0, 2), apply(0, 1, '"x"'))).toMatchObject({ servers: [0] });
});

test("reports a server that applies an entry without knowing that it is committed", () => {
  expect(violationIn(...taken, ...heard(0, 1), apply(2, 1, '"x"'))).toMatchObject({ servers: [2], got: "none" });
});

test("an acknowledgment may come by reply, by a separate RPC or through another leader", () => {
  expect(violationIn(...taken, ...heard(0, 1), apply(0, 1, '"x"'))).toBeUndefined();
  expect(violationIn(...taken, ...tell(0, 1), ...tell(1, 0), apply(0, 1, '"x"'))).toBeUndefined();
  expect(violationIn(...taken, ...tell(0, 1), ...heard(1, 2), apply(1, 1, '"x"'))).toBeUndefined();
});

test("a follower may count itself and the leader as a majority of three", () => {
  expect(violationIn(...taken, ...tell(0, 1), apply(1, 1, '"x"'))).toBeUndefined();
});

test("a command that is started twice may reach a majority from either start", () => {
  const twice = [...taken, start(1, '"x"'), started(1, 1, 2)];
  expect(violationIn(...twice, apply(1, 1, '"x"'))).toMatchObject({ got: "S1" });
  expect(violationIn(...twice, ...heard(1, 2), apply(1, 1, '"x"'))).toBeUndefined();
});

test("ignores commands that were never started, and lab 3, where starts aren't visible", () => {
  expect(violationIn(apply(0, 1, '"x"'))).toBeUndefined();
  expect(findViolation([...taken, apply(0, 1, '"x"')], [committedByAMajority], "kv")).toBeUndefined();
});

test("an entry needs three different servers of five, however often its command was started", () => {
  const applied = (...events: TimedEventData[]) =>
    violationAmongFive(committedByAMajority, [...taken, ...events, apply(0, 1, '"x"')]);
  expect(applied(...taken, ...heard(0, 1))?.got).toBe("S0, S1");
  expect(applied(...heard(0, 1), ...heard(0, 4), ...taken)).toBeUndefined();
});

test("each start of a command counts only the messages that follow it", () => {
  const here = start(1, '"x"');
  const elsewhere = start(0, '"x"');
  const applied = apply(1, 1, '"x"');
  const before = [start(1, '"y"'), ...heard(1, 2)];
  expect(violationIn(elsewhere, ...before, here, applied)).toMatchObject({ got: "S1" });
  expect(violationIn(...before, here, elsewhere, applied)).toMatchObject({ got: "S1" });
});
