import { violationIn, state, wordsOf } from "./made-trace.fixture";

test("reports two leaders in the same term", () => {
  expect(wordsOf(violationIn([state(1, 2, true), state(1, 2, false), state(0, 2, true)]))).toEqual({
    law: "one-leader-a-term",
    servers: [1, 0],
    what: "S1 and S0 are both leaders of term 2.",
    expected: "only one leader in term 2",
    got: "S1 at 0.100 s, S0 at 0.300 s",
  });
});

test("allows concurrent leaders in different terms, and one server leading a term twice", () => {
  expect(
    violationIn([state(0, 1, true), state(1, 2, true), state(2, 2, false), state(1, 2, false), state(1, 2, true)]),
  ).toBeUndefined();
});
