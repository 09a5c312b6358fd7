import type { TraceEvent } from "../engine/trace/event";
import { describeAbsentAmong, describeAbsentServers } from "./wording/absences";

const EVENTS = [
  { kind: "run", servers: 3 },
  { kind: "pause", server: 1 },
  { kind: "crash", server: 2 },
  { kind: "resume", server: 1 },
] as TraceEvent[];

test.each([
  [0, undefined],
  [2, "S1 is paused, and S2 is down."],
  [3, "S2 is down."],
])("at event %i, the absent servers are %j", (n, sentence) => {
  expect(describeAbsentServers(EVENTS, n, 0)).toBe(sentence);
});

test("a remark names only the given servers", () => {
  expect(describeAbsentAmong([0, 1], EVENTS, 2)).toBe("S1 is paused");
  expect(describeAbsentAmong([0, 1], EVENTS, 3)).toBeUndefined();
});
