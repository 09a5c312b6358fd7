/** The expected values come from docs/instructors/rosters.md. */
import { FixedOffsetZone } from "luxon";
import { resolveTiming, timesOf } from "./timing";

const DUE_MS = Date.UTC(2026, 11, 7, 12);
const RULE = { dueMs: DUE_MS, percentADay: 10, zone: FixedOffsetZone.utcInstance };

/** Times are in hours after the deadline. */
const at = (hours?: number) => (hours === undefined ? undefined : DUE_MS + hours * 3_600_000);

function timingOf(submission: object, ...rows: object[]) {
  const owners = rows.map((row) => ({ extension: "", ...row }));
  return resolveTiming({ isLate: false, owners, authors: owners, ...submission } as never, owners as never, RULE);
}

const push = (before: number | undefined, seen: number) => ({ submittedAtMs: at(before), seenAtMs: at(seen) });

describe("a push between two fetches", () => {
  test.each([
    ["both before the deadline", -9, -1, { days: undefined, mayBeLate: false, isInGap: false }],
    ["two hours apart, around the deadline", -1, 1, { days: undefined, mayBeLate: true, isInGap: false }],
    ["further apart, around the deadline", -1, 1.1, { days: undefined, mayBeLate: true, isInGap: true }],
    ["far apart, on one late day", 1, 9, { days: 1, mayBeLate: true, isInGap: false }],
    ["far apart, on two late days", 20, 30, { days: 1, mayBeLate: true, isInGap: true }],
  ])("counts at the earlier one: %s", (_, before, seen, { days, ...expected }) => {
    const timing = timingOf(push(before, seen), {});
    expect(timing).toMatchObject({ ...push(before, seen), ...expected, isFlagged: false, problems: [] });
    expect([timing.lateness?.days, timing.dispute]).toEqual([days, undefined]);
  });

  test("has a time after the first fetch only if that fetch met the deadline", () => {
    expect(timingOf(push(undefined, -1), {})).toMatchObject({ submittedAtMs: at(-1), seenAtMs: undefined });
    expect(timingOf(push(undefined, 1), {})).toMatchObject({ submittedAtMs: undefined, isInGap: true });
  });

  test("shows a student both fetches, and her own deadline", () => {
    expect(timesOf(timingOf(push(1, 2), { extension: "3 hours" }), RULE).times).toEqual({
      submitted: expect.stringContaining("2026-12-07T13:00"),
      seen: expect.stringContaining("2026-12-07T14:00"),
      due: expect.stringContaining("2026-12-07T15:00"),
    });
  });

  test.each([
    [3, undefined],
    [-5, undefined],
    [5, undefined],
    [6, "counts as 1 day late, but the fetches contradict that"],
    [-6, "counts as on time, but the fetches contradict that"],
  ])("counts at the roster's latest time, here %d hours", (hours, dispute) => {
    const timing = timingOf(push(-5, 5), {}, { submittedAtMs: at(hours) }, { submittedAtMs: at(-8) });
    expect(timing).toMatchObject({ submittedAtMs: at(hours), seenAtMs: undefined, isInGap: false, dispute });
  });

  test.each([
    [1, 2],
    [1.5, 1.5],
    [4, 4],
    [4.5, 2],
  ])("ignores the roster's time if it is another attempt's: %d hours count as %d", (listed, counted) => {
    const between = { ...push(2, 3), earlierUntilMs: at(1), newerAfterMs: at(4) };
    expect(timingOf(between, { submittedAtMs: at(listed) }).submittedAtMs).toBe(at(counted));
  });

  test("names a team's unreadable row once", () => {
    expect(timingOf(push(1, 2), { problem: "Row 2." }, { problem: "Row 2." }, {}).problems).toEqual(["Row 2."]);
  });
});

test("an earlier upload keeps its own time, whatever the tables say of the newest", () => {
  const row = { submittedAtMs: at(30), status: { isLate: true } };
  const timing = timingOf({ submittedAtMs: at(-1), newerAfterMs: at(-1) }, row);
  expect(timing).toMatchObject({ submittedAtMs: at(-1), lateness: undefined, mayBeLate: false, isFlagged: false });
});

test.each([
  ["the roster's", 1, 30, 50, 30],
  ["the download's, if the roster's gives the same days", 1, 2, 50, 1],
  ["the gradebook's, for lack of another", undefined, undefined, 50, 50],
])("the time that counts is %s", (_, download, roster, gradebook, counted) => {
  const timing = timingOf({ submittedAtMs: at(download) }, { submittedAtMs: at(roster), exportedAtMs: at(gradebook) });
  expect(timing).toMatchObject({ submittedAtMs: at(counted), mayBeLate: true });
});

test.each([
  ["abc1234ff", []],
  [undefined, []],
  ["def5678ff", [expect.stringContaining("the time of commit abc1234, but the folder has commit def5678.")]],
])("the roster's time is only for the commit that it names: %s", (commit, problems) => {
  expect(timingOf({ commit }, { submittedAtMs: at(-1), commit: "abc1234f" }, {}).problems).toEqual(problems);
});
