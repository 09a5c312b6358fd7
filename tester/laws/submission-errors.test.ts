import type { Thrown } from "../engine/trace/event";
import { violationIn, tell, type TimedEventData } from "./made-trace.fixture";

const NO_REPLY: TimedEventData = { kind: "noreply", server: 0, to: 1, call: 1, atMs: 40 };

/** S0 throws because it reads a field of undefined. */
function reads(field: string): TimedEventData {
  const text = `TypeError: Cannot read properties of undefined (reading '${field}')`;
  return { kind: "throw", server: 0, error: { how: "rejection", text, frames: [] }, atMs: 40 };
}

test.each([
  ["a reply that never came", [NO_REPLY, reads("term")], /^the reply is undefined because the call failed/],
  ["an entry that the log lacks", [reads("term")], /^the log has no entry at that position/],
  ["anything else", [reads("length")], /^$/],
])("chooses the hint for an error caused by %s", (_, trace, often) => {
  expect(violationIn(trace)?.often).toMatch(often);
});

const throws = (error: Partial<Thrown>): TimedEventData => ({
  kind: "throw",
  server: 0,
  error: { how: "throw", text: "x", frames: [], ...error },
  atMs: 40,
});

test("a stack overflow gets a hint, and its repeated frames are folded", () => {
  const error = { text: "RangeError: Maximum call stack size exceeded", frames: ["a", "b", "b", "b", "c"] };
  expect(violationIn([NO_REPLY, throws(error)])).toMatchObject({
    often: "a function calls itself endlessly.",
    frames: ["a", "b, repeatedly", "c"],
  });
});

test("an earlier failed call doesn't explain a missing entry", () => {
  expect(violationIn([{ ...NO_REPLY, atMs: 39 }, reads("command")])?.often).toMatch(/^the log has no entry/);
});

test.each<[Partial<Thrown>, string]>([
  [{}, "S0 threw x"],
  [{ how: "misuse", code: "no-such-method", text: "called x" }, "S0 called x"],
  [{ how: "todo", text: "Todo: write x", todo: { lab: "2a", what: "x" } }, "write x"],
])("a handler's own error %j isn't the caller's", (error, what) => {
  expect(violationIn([...tell(1, 0), throws(error)])?.what).toBe(what);
});
