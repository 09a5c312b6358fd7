import { apply, boot, violationIn, start, wordsOf } from "./made-trace.fixture";

const STARTS = [start(0, '{"a":1,"b":2}'), start(1, '"x"')];

test("reports a different command at the same index, on another server or after a restart", () => {
  const expected = {
    law: "same-command-same-index",
    what: "At index 1, S2 applies a different command than S0 did at 0.300 s.",
    expected: '{"a":1,"b":2}',
    got: '"x"',
  };
  const first = apply(0, 1, '{"b":2,"a":1}');
  expect(wordsOf(violationIn([...STARTS, first, apply(2, 1, '"x"')]))).toEqual({ ...expected, servers: [0, 2] });
  const what = "At index 1, S0 applies a different command than it did at 0.300 s.";
  expect(violationIn([...STARTS, first, boot(0), apply(0, 1, '"x"')])).toMatchObject({ what, servers: [0, 0] });
});

test("any two commands that differ are a violation, however similar they are", () => {
  const commands = ["1", "2", '"1"', '"a"', '"A"', "[1,2]", "[2,1]", '{"a":1}', '{"a":2}', '{"b":1}'];
  for (const first of commands)
    for (const second of commands.filter((other) => other !== first)) {
      const events = [start(0, first), start(0, second), apply(0, 1, first), apply(1, 1, second)];
      expect(violationIn(events)).toMatchObject({ law: "same-command-same-index", expected: first, got: second });
    }
});

test("key order is ignored when commands are compared", () => {
  expect(
    violationIn([...STARTS, apply(0, 1, '{"a":1,"b":2}'), apply(2, 1, '{"b":2,"a":1}'), apply(2, 2, '"x"')]),
  ).toBeUndefined();
});

test("a long command is truncated in the error message", () => {
  const long = JSON.stringify("y".repeat(100));
  const violation = violationIn([start(0, long), start(0, "1"), apply(0, 1, long), apply(1, 1, "1")]);
  expect(violation?.expected).toBe(`"${"y".repeat(56)}…"`);
});
