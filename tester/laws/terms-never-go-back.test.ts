import { boot, violationIn, crash, state, wordsOf } from "./made-trace.fixture";
import { termsNeverGoBack } from "./terms-never-go-back";

test("reports a term that decreases", () => {
  expect(wordsOf(violationIn([state(2, 5, false), state(2, 4, false)], [termsNeverGoBack]))).toEqual({
    law: "terms-never-go-back",
    servers: [2],
    what: "S2 goes back from term 5 to term 4.",
    expected: "a term of at least 5",
    got: "term 4",
  });
});

test("a term may stay the same, jump, be lower on another server or be lost in a crash", () => {
  const events = [state(2, 5, false), state(2, 5, true), state(2, 900, false), state(1, 3, false)];
  expect(violationIn([...events, crash(2), boot(2), state(2, 4, false)], [termsNeverGoBack])).toBeUndefined();
});

test("the first term may be 0", () => {
  expect(violationIn([state(0, 0, false)], [termsNeverGoBack])).toBeUndefined();
});

test("a server is held to its latest term, even if another server restarts", () => {
  const events = [state(2, 3, false), state(2, 5, false), boot(1), state(2, 4, false)];
  expect(violationIn(events, [termsNeverGoBack])?.expected).toBe("a term of at least 5");
});
