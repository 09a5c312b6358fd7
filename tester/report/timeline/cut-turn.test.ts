import type { TraceEvent } from "../../engine/trace/event";
import { isStateStale } from "./cut-turn";

const FIRE: TraceEvent = { n: 0, atUs: 5, kind: "fire", server: 0, timer: 1 };
const SAVE: TraceEvent = { n: 1, atUs: 5, kind: "save", server: 0, state: "1", sizeBytes: 1 };
const STATE: TraceEvent = { n: 2, atUs: 5, kind: "state", server: 0, term: 1, isLeader: false };

test("a role and a term are stale if the run ends before getState, and no field shows them", () => {
  const cut = { events: [FIRE, SAVE], states: [] };
  expect([0, 1].map((server) => isStateStale(cut, server, 1))).toEqual([true, false]);
  expect(isStateStale({ ...cut, states: [{ n: 1, server: 0, fields: '{"currentTerm":1}' }] }, 0, 1)).toBe(false);
  expect([1, 2].map((place) => isStateStale({ ...cut, events: [FIRE, SAVE, STATE] }, 0, place))).toEqual([
    false,
    false,
  ]);
});
