import type { Thrown } from "../engine/trace/event";
import { violationIn, tell, type TimedEventData } from "./made-trace.fixture";

const throws = (error: Partial<Thrown>): TimedEventData => ({
  kind: "throw",
  server: 0,
  error: { how: "throw", text: "x", frames: [], ...error },
  atMs: 40,
});

test("the repeated frames of a stack overflow are folded", () => {
  const error = { text: "RangeError: Maximum call stack size exceeded", frames: ["a", "b", "b", "b", "c"] };
  expect(violationIn([throws(error)])?.frames).toEqual(["a", "b, repeatedly", "c"]);
});

test.each<[Partial<Thrown>, string]>([
  [{}, "S0 threw x"],
  [{ how: "misuse", code: "no-such-method", text: "called x" }, "S0 called x"],
  [{ how: "todo", text: "Todo: write x", todo: { lab: "2a", what: "x" } }, "lab 2a: x is still to be written"],
])("a handler's own error %j isn't the caller's", (error, what) => {
  expect(violationIn([...tell(1, 0), throws(error)])?.what).toBe(what);
});

test.each<[Partial<Thrown>, string]>([
  [{ text: "RangeError: Maximum call stack size exceeded" }, "other"],
  [{ text: "TypeError: Cannot read properties of undefined (reading 'term')" }, "other"],
  [{ text: "panic: runtime error: index out of range [3] with length 3" }, "other"],
  [{ how: "misuse", halt: "exit" }, "exit"],
  [{ text: "Error: this server exited, with its call stack size out of range" }, "other"],
])("the error %j is of the kind %s, whatever its text", (error, kind) => {
  expect(violationIn([throws(error)])?.error?.kind).toBe(kind);
});
