import { breach, type TimedHappening } from "./made-trace.fixture";

const NO_REPLY: TimedHappening = { kind: "noreply", server: 0, to: 1, call: 1, atMs: 40 };

/** S0 throws because it reads a field of undefined. */
function reads(field: string): TimedHappening {
  const text = `TypeError: Cannot read properties of undefined (reading '${field}')`;
  return { kind: "throw", server: 0, error: { how: "rejection", text, frames: [] }, atMs: 40 };
}

test.each([
  ["a reply that never came", [NO_REPLY, reads("term")], /^the reply is undefined because the call failed/],
  ["an entry that the log lacks", [reads("term")], /^the log has no entry at that position/],
  ["anything else", [reads("length")], /^$/],
])("chooses the hint for an error caused by %s", (_, trace, often) => {
  expect(breach(trace)?.often).toMatch(often);
});
