import { encodeAnyEvent } from "./codec";
import type { EventData } from "./event";
import { createFrequentEvent, encodeFrequentEvent } from "./frequent";

/** Fields are in recorded order. No two fields have the same value. */
const EVENTS: EventData[] = [
  { kind: "fire", server: 1, timer: 2 },
  { kind: "arm", server: 1, timer: 2, delayUs: 3 },
  { kind: "disarm", server: 1, timer: 2 },
  { kind: "send", server: 1, to: 2, call: 3, method: 'Raft."x', args: '{"a":"é"}' },
  { kind: "deliver", server: 1, from: 2, call: 3, copy: 4 },
  { kind: "answer", server: 1, to: 2, call: 3, reply: "[null]" },
  { kind: "return", server: 1, from: 2, call: 3 },
  { kind: "apply", server: 1, index: 2, command: '"c"' },
];

/** These are made quickly, but written in the general way. */
const ONLY_MADE: EventData[] = [
  { kind: "lose", call: 1, part: "reply", from: 2, to: 3, why: "cut" },
  { kind: "noreply", server: 1, to: 2, call: 3 },
  { kind: "save", server: 1, state: "a", sizeBytes: 2, snapshot: "b", snapshotBytes: 3, wrapped: "c" },
];

test.each(ONLY_MADE)("$kind is made as any other event would be", (data) => {
  expect(Object.entries(createFrequentEvent(7, 8, data)!)).toEqual(Object.entries({ n: 7, atUs: 8, ...data }));
});

test.each(EVENTS)("$kind is made and written as any other event would be", (data) => {
  const event = { n: 7, atUs: 8, ...data };
  expect(Object.entries(createFrequentEvent(7, 8, data)!)).toEqual(Object.entries(event));
  expect(encodeFrequentEvent(event)).toBe(encodeAnyEvent(event));
});
