import { latenessOf } from "./deadline";
import { latenessInWords, type LateRule } from "./lateness";
import { momentFrom } from "./parse-date";

const DUE = momentFrom("2026-12-07 23:59")!;
const RULE: LateRule = { dueMs: DUE, percentADay: 10 };
const at = (text: string, extension = "") => ({ isLate: false, submittedAtMs: momentFrom(text)!, extension });

test.each([
  ["2026-12-07 23:59", "", undefined],
  ["2026-12-07 23:59:01", "", { days: 1, percent: 10 }],
  ["2026-12-08 23:59", "", { days: 1, percent: 10 }],
  ["2026-12-10 00:00", "", { days: 3, percent: 30 }],
  ["2026-12-10 00:00", "2 days", { days: 1, percent: 10 }],
  ["2026-12-08 12:00", "12 hours", { days: 1, percent: 10 }],
  ["2026-12-08 11:59", "0.5 days", undefined],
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
  expect(latenessInWords({ percent: 0 })).toBe("The submission was late.");
  expect(latenessInWords({ days: 1, percent: 0 })).toBe("The submission was 1 day late.");
  expect(latenessInWords({ days: 2, percent: 20 })).toBe(
    "The submission was 2 days late, which costs 20% of its points.",
  );
});
