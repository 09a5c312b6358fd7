/** The expected values come from docs/instructors/how-grades-work.md. */
import type { RunOutcome } from "./outcome";
import { cappingRunOf, isFailedFollowUp, isFailure, scoreOf, whyCapped } from "./points";
import { outcomeWith } from "./result.fixture";

test.each([
  ["pass", false],
  ["unknown", false],
  ["fail", true],
  ["not-started", true],
] as const)("whether the verdict %s counts against the program: %s", (verdict, counts) => {
  expect(isFailure({ verdict })).toBe(counts);
  expect(isFailedFollowUp(outcomeWith({ verdict, followUps: 1 }))).toBe(counts);
  expect(isFailedFollowUp(outcomeWith({ verdict }))).toBe(false);
});

const UNSAFE = { verdict: "fail", breaksSafety: true } as const;

test.each<[string, Partial<RunOutcome>, string | undefined]>([
  ["a run that passes its audits", { followUps: 3 }, undefined],
  ["a missed time limit", { verdict: "fail" }, undefined],
  ["an audit without a verdict", { verdict: "unknown", followUps: 1 }, undefined],
  ["a broken safety law", UNSAFE, "safety"],
  ["a safety law broken in an audit", { ...UNSAFE, followUps: 1 }, "safety"],
  ["an audit that is merely too slow", { verdict: "fail", followUps: 1 }, "follow-up"],
])("the cap after %s", (_, changes, because) => {
  const runs = [outcomeWith(), outcomeWith({ ...changes, seed: 2 }), outcomeWith({ ...changes, seed: 3 })];
  expect(cappingRunOf({ points: 1, runs })).toEqual(because && { token: "2a/initial-election/2", because });
  expect(cappingRunOf({ points: 0, runs })).toBeUndefined();
});

const passed = (points: number) => ({ points, earned: points });
const slow = (points: number) => ({ points, earned: 0 });
const unsafe = (points: number) => ({ ...slow(points), cappedBy: { token: "t", because: "safety" as const } });

test.each([
  ["a safe failure costs only its test", [passed(96), slow(4)], 80, { points: 100, earned: 96 }],
  ["an unsafe failure caps the part", [passed(96), unsafe(4)], 80, { points: 100, earned: 80, cap: 80 }],
  ["the cap applies once", [passed(92), unsafe(4), unsafe(4)], 80, { points: 100, earned: 80, cap: 80 }],
  ["the cap never raises a score", [passed(79), unsafe(21)], 80, { points: 100, earned: 79, cap: 80 }],
  ["a course can choose the cap", [passed(96), unsafe(4)], 70, { points: 100, earned: 70, cap: 70 }],
  ["a cap of 0 is a cap", [passed(96), unsafe(4)], 0, { points: 100, earned: 0, cap: 0 }],
  ["a course can have no cap", [passed(96), unsafe(4)], undefined, { points: 100, earned: 96 }],
  ["some tests never earn more than 80 % of theirs", [passed(10), unsafe(1)], 80, { points: 11, earned: 8, cap: 8 }],
])("%s", (_, tests, cap, score) => {
  expect(scoreOf(tests, cap)).toStrictEqual(score);
});

test("the reason for a cap distinguishes a safety law from an audit", () => {
  expect(whyCapped({ because: "safety" })).toContain("safety law");
  expect(whyCapped({ because: "follow-up" })).toContain("audit");
});
