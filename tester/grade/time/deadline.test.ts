import { latenessSchema } from "../result";
import { latenessOf, type LateRule } from "./deadline";
import { parseDeadline, parseMoment } from "./parse-date";
import { zoneNamed } from "./zone";
import { describeLateness } from "../../score/corrections";

const DUE = parseMoment("2026-12-07 23:59")!;
const RULE: LateRule = { dueMs: DUE, percentADay: 10 };
const at = (text: string, extension = "") => ({ isLate: false, submittedAtMs: parseMoment(text)!, extension });

test.each([
  ["2026-12-07 23:59", "", undefined],
  ["2026-12-07 23:59:01", "", { days: 1, percent: 10 }],
  ["2026-12-08 23:59", "", { days: 1, percent: 10 }],
  ["2026-12-10 00:00", "", { days: 3, percent: 30 }],
  ["2026-12-10 00:00", "2 days", { days: 1, percent: 10 }],
  ["2026-12-08 12:00", "12 hours", { days: 1, percent: 10 }],
  ["2026-12-08 11:59", "12 hours", undefined],
  ["2026-12-08 01:29", "1.5 hours", undefined],
  ["2026-12-08 01:29:01", "1.5 hours", { days: 1, percent: 10 }],
  ["2026-12-08 11:59", "0.5 days", undefined],
  ["2026-12-08 11:59:01", "0.5 days", { days: 1, percent: 10 }],
  ["2026-12-19 23:59", "12 days", undefined],
  ["2026-12-19 23:59:01", "12 days", { days: 1, percent: 10 }],
  ["2026-11-01 12:00", "", undefined],
  ["2026-12-18 12:00", "", { days: 11, percent: 100 }],
  ["2026-12-07 12:00", "2026-12-01 12:00", undefined],
  ["2026-12-10 00:00", "2026-12-10 12:00", undefined],
  ["2027-12-10 00:00", "", { days: 368, percent: 100 }],
])("submitted at %s with the extension %j: %j", (time, extension, lateness) => {
  expect(latenessOf(at(time, extension), RULE)).toEqual(lateness);
});

test("if the time is unknown, the platform's late flag is used, with no penalty", () => {
  const submitted = { isLate: true, extension: "" };
  expect(latenessOf(submitted, RULE)).toEqual({ percent: 0 });
  expect(latenessOf({ ...submitted, isLate: false }, RULE)).toBeUndefined();
  expect(latenessOf({ ...at("2026-12-09 12:00"), isLate: true }, { percentADay: 10 })).toEqual({ percent: 0 });
});

test("the student is told that the submission was late", () => {
  expect(describeLateness({ percent: 0 })).toBe("The submission was late.");
  expect(describeLateness({ days: 1, percent: 0 })).toBe("The submission was 1 day late.");
  expect(describeLateness({ days: 2, percent: 20 })).toBe(
    "The submission was 2 days late, which costs 20% of its points.",
  );
});

test("a known time overrules the platform's late flag", () => {
  expect(latenessOf({ ...at("2026-12-08 12:00", "1 days"), isLate: true }, RULE)).toBeUndefined();
});

/** In New York, 1 November 2026 has 25 hours, and 8 March has 23. */
test.each([
  ["2026-12-07 23:59", "", "2026-12-08T04:59:59Z", undefined],
  ["2026-12-07 23:59", "", "2026-12-08T05:00:00Z", 1],
  ["2026-12-07 23:59:00", "", "2026-12-08T04:59:01Z", 1],
  ["2026-12-07 23:59", "2026-12-10 12:00", "2026-12-10T17:00:00Z", undefined],
  ["2026-10-31 23:59", "", "2026-11-01T23:59:00-05:00", 1],
  ["2026-10-31 23:59", "1 days", "2026-11-01T23:59:00-05:00", undefined],
  ["2026-10-31 23:59", "24 hours", "2026-11-01T23:00:00-05:00", 1],
  ["2026-03-07 23:59", "", "2026-03-09T00:00:00-04:00", 2],
])("due %s in New York with the extension %j, submitted at %s: %s days late", (due, extension, time, days) => {
  const zone = zoneNamed("America/New_York");
  const rule = { dueMs: parseDeadline(due, { zone }), percentADay: 0, zone };
  const submitted = { isLate: false, submittedAtMs: Date.parse(time), extension };
  expect(latenessOf(submitted, rule)).toEqual(days && { days, percent: 0 });
});

test.each(["-2 days", "2 days or so"])("the invalid extension %j is never guessed at", (extension) => {
  expect(() => latenessOf(at("2026-12-09 12:00", extension), RULE)).toThrow(`invalid extension "${extension}"`);
});

test("a stored penalty is a percentage", () => {
  const isValid = (percent: number) => latenessSchema.safeParse({ days: 1, percent }).success;
  expect([-1, 0, 100, 101].map(isValid)).toEqual([false, true, true, false]);
});

test.each([
  [0, undefined],
  [1, 1],
  [24 * 3_600_000, 1],
  [24 * 3_600_000 + 1, 2],
])("%d ms after 15 minutes of grace, the late days are %s", (ms, days) => {
  const submittedAtMs = RULE.dueMs! + 15 * 60_000 + ms;
  expect(latenessOf({ submittedAtMs, extension: "" }, { ...RULE, graceMinutes: 15 })?.days).toBe(days);
});
