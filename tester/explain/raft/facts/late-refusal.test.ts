import type { TraceEvent } from "../../../engine/trace/event";
import type { ObservedCall } from "../observed-node";
import { findLateRefusal } from "./excess";

type Reply = [term: number, prevLogIndex: number, isSuccess: boolean];

/** Each request has one entry. Returns the position of the late refusal among the replies, as they arrive. */
function lateAmong(...replies: Reply[]): number | undefined {
  const calls = replies.map(([term, prevLogIndex, isSuccess], call) => ({
    send: { server: 0, to: 1, call },
    request: { kind: "append", term, prevLogIndex, entries: [{ term }] },
    reply: { isSuccess, term },
    isReturned: true,
  }));
  const events = replies.map((_, n): TraceEvent => ({ kind: "return", server: 0, from: 1, call: n, n, atUs: n }));
  return findLateRefusal(events, calls as unknown as ObservedCall[])?.n;
}

test("a refusal is late only if its entry was confirmed before, in the same term", () => {
  expect(lateAmong([1, 4, true], [1, 3, false])).toBe(1);
  expect(lateAmong([1, 3, false], [1, 4, true])).toBeUndefined();
  expect(lateAmong([1, 4, true], [1, 9, false])).toBeUndefined();
  expect(lateAmong([1, 4, true], [2, 3, false])).toBeUndefined();
});
