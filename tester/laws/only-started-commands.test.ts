import { apply, violationIn, start, started, state, wordsOf } from "./made-trace.fixture";

test("reports a command that was never passed to start", () => {
  expect(
    wordsOf(violationIn([state(0, 1, true), start(0, '{"a":1}'), started(0, 1, 1), apply(1, 1, '{"a":2}')])),
  ).toEqual({
    law: "only-started-commands",
    servers: [1],
    what: "At index 1, S1 applies a command that was never passed to start().",
    expected: "a command that was passed to start",
    got: '{"a":2}',
  });
});

test("says that a no-op isn't allowed, if no leader's start() returned the entry's index", () => {
  const calls = [start(0, "1"), started(0, 2, 1), start(1, "1"), started(1, 1, 1, false)];
  expect(violationIn([state(0, 1, true), ...calls, apply(1, 1, "null")])).toMatchObject({
    law: "only-started-commands",
    expected: "a command that was passed to start (this lab allows no no-op)",
  });
});

test("accepts a command that was started on another server, regardless of key order", () => {
  expect(
    violationIn([start(0, '{"a":1,"b":[{"d":1,"c":2}]}'), apply(1, 1, '{"b":[{"c":2,"d":1}],"a":1}')]),
  ).toBeUndefined();
});
