import { join } from "node:path";
import { folderWith } from "../folder/files.fixture";
import { zoneNamed } from "../time/zone";
import { gradeOf } from "../grade.fixture";
import { noListener } from "../listener";
import { prepareWeightsAndLateness, readSubmissionTime } from "./lone-submission";

const RULE = { percentADay: 10, zone: zoneNamed("Europe/Berlin") };
const CREATED = "2026-12-08T14:22:32.365935-08:00";
const dueOn = (day: number) => ({ assignment: { due_date: `2026-12-${day}T23:59:00.000000-08:00` } });

const timeIn = (metadata: unknown) =>
  readSubmissionTime(join(folderWith({ "m.json": JSON.stringify(metadata) }), "m.json"), RULE);

test.each([
  ["no users, as when an older submission is rerun", undefined, undefined],
  ["a user without dates", [{ email: "ada@example.edu" }], undefined],
  ["a user with the class's deadline", [dueOn(10)], undefined],
  ["a team with two extensions", [dueOn(12), dueOn(14), dueOn(10)], Date.parse("2026-12-15T07:59:59Z")],
])("Gradescope's metadata with %s", (_, users, extendedToMs) => {
  const submittedAtMs = Date.parse("2026-12-08T22:22:32Z");
  expect(timeIn({ created_at: CREATED, ...dueOn(10), users })).toMatchObject({ submittedAtMs, extendedToMs });
});

test("a time without a zone is in the class's zone", () => {
  expect(readSubmissionTime("2026-12-08 10:00", RULE)).toEqual({ submittedAtMs: Date.parse("2026-12-08T09:00Z") });
});

test("an unreadable time is never taken for being on time", () => {
  expect(() => timeIn({ created_at: "yesterday" })).toThrow("isn't Gradescope's metadata (created_at");
  expect(() => readSubmissionTime("soon", RULE)).toThrow("--submitted takes a time");
});

test.each([
  ["America/Los_Angeles", []],
  ["UTC", [expect.stringContaining("Gradescope's due date is 11 December 2026, 07:59:59 +00:00 (UTC), but")]],
])("a deadline in %s is compared with Gradescope's", (timeZone, notes) => {
  const submitted = join(folderWith({ "m.json": JSON.stringify({ created_at: CREATED, ...dueOn(10) }) }), "m.json");
  const complete = prepareWeightsAndLateness({ due: "2026-12-10 23:59", timeZone, submitted }, noListener);
  expect(complete(gradeOf("ada")).notes).toEqual(notes);
});

test.each([
  ["a later date for the class", { ...dueOn(10), users: [dueOn(10)] }, undefined],
  ["a later date for the class, without users", dueOn(10), undefined],
  ["an earlier date for the class", { assignment: { due_date: "2026-12-01T23:59:00Z" } }, 1],
])("Gradescope has %s", (_, dates, days) => {
  const submitted = join(folderWith({ "m.json": JSON.stringify({ created_at: CREATED, ...dates }) }), "m.json");
  const rules = { due: "2026-12-07 23:59", timeZone: "UTC", latePenalty: 10, submitted };
  expect(prepareWeightsAndLateness(rules, noListener)(gradeOf("ada")).lateness?.days).toBe(days);
});
