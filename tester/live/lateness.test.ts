import type { EventData } from "../engine/trace/event";
import { TimerLateness } from "./lateness";

/** Returns the worst lateness of these events in µs, on a network with up to 10 µs of delay. */
function worstOf(...events: [atUs: number, event: EventData][]): number {
  const lateness = new TimerLateness({ maxUs: 10, longUs: 0 });
  for (const [atUs, event] of events) lateness.see(atUs, event);
  return lateness.worstUs;
}

const arm: EventData = { kind: "arm", server: 0, timer: 1, delayUs: 100 };
const fire: EventData = { kind: "fire", server: 0, timer: 1 };
const send: EventData = { kind: "send", server: 1, to: 0, call: 7, method: "Raft.requestVote", args: "{}" };
const deliver: EventData = { kind: "deliver", server: 0, from: 1, call: 7, copy: 0 };

test("lateness is the time past a timer's deadline or beyond a message's network delay", () => {
  expect(worstOf([5, arm], [125, fire])).toBe(20);
  expect(worstOf([5, send], [25, deliver])).toBe(10);
});

test("events that wait for a paused server don't count as late", () => {
  const pause: EventData = { kind: "pause", server: 0 };
  expect(worstOf([5, arm], [6, send], [50, pause], [900, fire], [901, deliver])).toBe(0);
});

test("messages don't count as late after the network profile changes", () => {
  const change: EventData = {
    kind: "fault",
    verb: "network",
    fault: 0,
    profile: "unreliable",
    text: "the network becomes unreliable",
  };
  expect(worstOf([4, change], [5, send], [5, arm], [900, deliver], [107, fire])).toBe(2);
});
