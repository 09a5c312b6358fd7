import type { TraceEvent } from "../engine/trace/event";
import { describeStalls } from "./stall-report";

function traceOf(...events: object[]): TraceEvent[] {
  return [{ kind: "run", servers: 3 }, ...events].map(
    (event, n) => ({ n, atUs: n * 1_000, server: 0, ...event }) as TraceEvent,
  );
}

const STALL = { kind: "stall", stall: 1, did: [], next: "sent on applyCh" };
const RELEASE = { kind: "unstall", stall: 1 };

function storyOf(...later: object[]): string | undefined {
  return describeStalls(traceOf(STALL, { kind: "deliver" }, ...later), [])?.join(" ");
}

test.each([
  ["the same", false],
  ["changed", true],
])("a stall before a request whose arguments are %s is named: %s", (args, isNamed) => {
  const send = { kind: "send", to: 1, method: "Raft.AppendEntries", args: "the same" };
  const events = traceOf({ ...STALL, rpcs: { isNext: true } }, RELEASE, { ...send, args });
  expect(describeStalls(events, traceOf(send)) !== undefined).toBe(isNamed);
});

test("a stall right after a reply isn't named", () => {
  expect(describeStalls(traceOf({ ...STALL, rpcs: { isLast: true } }, RELEASE), [])).toBeUndefined();
});

test("names a snapshot that overtook the goroutine", () => {
  expect(storyOf({ kind: "applySnapshot", index: 10 }, RELEASE)).toContain(
    "In the meantime, S0 delivered a snapshot up to index 10. Without",
  );
});

test("says so if the goroutine never continued", () => {
  expect(storyOf({ kind: "apply", index: 5 })).toContain("The goroutine was still delayed when the run ended.");
});
