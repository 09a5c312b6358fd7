import type { TraceEvent } from "../engine/trace/event";
import { absentServers, withAbsences } from "./absent-servers";

const EVENTS = [
  { kind: "run", servers: 3 },
  { kind: "pause", server: 1 },
  { kind: "crash", server: 2 },
  { kind: "resume", server: 1 },
] as TraceEvent[];

test.each([
  [2, "S0 asked S1, S2 and S1.", "S0 asked S1 (now paused), S2 (now down) and S1."],
  [2, 'S0 has "\\"S1\\"".', 'S0 has "\\"S1\\"".'],
  [2, 'S0 has "x S1…', 'S0 has "x S1…'],
  [2, "S1's call at 1.2 s failed. S0 waits.", "S1's call at 1.2 s failed (S1 is now paused). S0 waits."],
  [2, "S0 rejects S1's entries", "S0 rejects S1's entries (S1 is now paused)"],
  [3, "S0 asked S1.", "S0 asked S1."],
])("at event %i, %j reads %j", (n, text, marked) => {
  expect(withAbsences(text, EVENTS, n)).toBe(marked);
});

test("a text that tells which servers are down gets only the other marks", () => {
  expect(withAbsences("S1 leads, S2 is gone", EVENTS, 2, { tellsCrashes: true })).toBe(
    "S1 (now paused) leads, S2 is gone",
  );
});

test("the list of absent servers leaves out those that are already marked", () => {
  expect(absentServers(EVENTS, 2, 0, ["S0 asked S1 (now paused)."])).toBe("S2 is down.");
});
