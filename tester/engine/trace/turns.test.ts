import type { TraceEvent } from "./event";
import { isTurn, splitIntoTurns } from "./turns";

const eventsOf = (isLast: boolean): TraceEvent[] => [
  { n: 0, atUs: 0, kind: "boot", server: 0, incarnation: 1 },
  { n: 1, atUs: 1, kind: "fire", server: 0, timer: 1 },
  { n: 2, atUs: 1, kind: "apply", server: 0, index: 1, command: "1" },
  ...(isLast ? [] : [{ n: 3, atUs: 1, kind: "state", server: 0, term: 1, isLeader: false } as const]),
];

test("a run's last turn is incomplete unless the state after it was reported", () => {
  const cut = (events: TraceEvent[]): boolean[] =>
    splitIntoTurns(events).flatMap((item) => (isTurn(item) ? item.isCut : []));
  expect(cut(eventsOf(true))).toEqual([false, true]);
  expect(cut(eventsOf(false))).toEqual([false, false]);
  expect(cut([...eventsOf(true), { n: 3, atUs: 2, kind: "end" }])).toEqual([false, false]);
});
