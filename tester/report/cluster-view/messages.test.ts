import type { EventData } from "../../engine/trace/event";
import { Trace } from "../../engine/trace/trace";
import { MessageTracker, type DrawnMessage } from "./messages";

function trackMessages(events: EventData[]): DrawnMessage[] {
  const trace = new Trace();
  for (const event of events) trace.record(trace.events.length, event);
  const tracker = new MessageTracker();
  for (const event of trace.events) tracker.see(event);
  return tracker.messages.sort((a, b) => a.sent - b.sent);
}

const SEND = { kind: "send", server: 0, to: 1, call: 5, method: "Raft.requestVote", args: '{"term":3}' } as const;
const ANSWER = { kind: "answer", server: 1, to: 0, call: 5, reply: '{"term":3,"voteGranted":true}' } as const;

test("a request, its duplicate, and their replies", () => {
  const messages = trackMessages([
    SEND,
    { kind: "deliver", server: 1, from: 0, call: 5, copy: 0 },
    ANSWER,
    { kind: "deliver", server: 1, from: 0, call: 5, copy: 1 },
    ANSWER,
    { kind: "return", server: 0, from: 1, call: 5 },
    { kind: "lose", call: 5, part: "reply", from: 1, to: 0, why: "late" },
  ]);
  const rows = messages.map(({ part, copy, sent, end, lost }) => [part, copy, sent, end, lost]);
  expect(rows).toEqual([
    ["request", 0, 0, 1, undefined],
    ["request", 1, 0, 3, undefined],
    ["reply", 0, 2, 5, undefined],
    ["reply", 0, 4, 6, "late"],
  ]);
});

test("a message that is held and then lost, and one still in flight at the end", () => {
  const messages = trackMessages([
    SEND,
    { kind: "held", call: 5, part: "request", from: 0, to: 1 },
    { kind: "lose", call: 5, part: "request", from: 0, to: 1, why: "cut" },
    { ...SEND, call: 6 },
  ]);
  expect(messages).toMatchObject([{ held: 1, end: 2, lost: "cut", copy: 0 }, { sent: 3 }]);
  expect(messages[1].end).toBeUndefined();
});
