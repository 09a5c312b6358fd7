/** The expected values come from docs/instructors/how-grades-work.md. */
import { canSkipAudits, scorePart, describeCapReason } from "./part-score";

const capOf = (safetyCap: number | undefined) => ({ credit: "all", safetyCap }) as const;
const makePassed = (points: number) => ({ points, earned: points });
const slow = (points: number) => ({ points, earned: 0 });
const unsafe = (points: number) => ({ ...slow(points), penalizedBy: { token: "t", because: "safety" as const } });

test.each([
  ["a safe failure costs only its test", [makePassed(96), slow(4)], 80, { points: 100, earned: 96 }],
  ["an unsafe failure caps the part", [makePassed(96), unsafe(4)], 80, { points: 100, earned: 80, cap: 80 }],
  ["the cap applies once", [makePassed(92), unsafe(4), unsafe(4)], 80, { points: 100, earned: 80, cap: 80 }],
  ["the cap never raises a score", [makePassed(79), unsafe(21)], 80, { points: 100, earned: 79, cap: 80 }],
  ["a course can choose the cap", [makePassed(96), unsafe(4)], 70, { points: 100, earned: 70, cap: 70 }],
  ["a cap of 0 is a cap", [makePassed(96), unsafe(4)], 0, { points: 100, earned: 0, cap: 0 }],
  ["a course can have no cap", [makePassed(96), unsafe(4)], undefined, { points: 100, earned: 96 }],
  [
    "some tests never earn more than 80 % of theirs",
    [makePassed(10), unsafe(1)],
    80,
    { points: 11, earned: 8, cap: 8 },
  ],
])("%s", (_, tests, cap, score) => {
  const { deductions, ...rest } = scorePart(tests, capOf(cap));
  expect(rest).toStrictEqual(score);
  expect(deductions.reduce((sum, { points }) => sum + points, rest.earned)).toBe(tests[0].earned);
});

test("the reason for a cap distinguishes a safety law from an audit", () => {
  expect(describeCapReason({ because: "safety" })).toContain("safety law");
  expect(describeCapReason({ because: "follow-up" })).toContain("extra run");
});

const missing = (points: number) => ({ ...slow(points), lacks: "runs" as const });
const makeUnaudited = (points: number) => ({ ...makePassed(points), lacks: "audits" as const });

test.each([
  ["a test that didn't run may still cap the part", [makePassed(95), missing(5)], 80, 80],
  ["below the cap, the points so far are safe", [makePassed(70), missing(30)], 80, 70],
  ["without a cap they are too", [makePassed(95), missing(5)], undefined, 95],
  ["skipped audits may still cap the part", [makePassed(5), makeUnaudited(95)], 80, 80],
  ["they can't once it is capped", [unsafe(5), makeUnaudited(95)], 80, undefined],
  ["they can't below the cap", [slow(20), makeUnaudited(80)], 80, undefined],
  ["a test without points needs no result", [makePassed(100), missing(0)], 80, undefined],
])("the bound: %s", (_, tests, cap, atLeast) => {
  expect(scorePart(tests, capOf(cap)).atLeast).toBe(atLeast);
});

test("a handout without the hidden tests has the grader's cap", () => {
  expect(scorePart([makePassed(86), unsafe(4)], capOf(80), 10)).toMatchObject({ points: 90, earned: 80, cap: 80 });
});

test("audits stop mattering only at the cap or below it", () => {
  const moot = (cap?: number) =>
    [slow(19), missing(30), slow(20), unsafe(1)].map((each) => canSkipAudits([each], capOf(cap), 100 - each.points));
  expect([moot(80), moot()]).toEqual([
    [false, false, true, true],
    [false, false, false, false],
  ]);
});

test("a deduction names a public test, and never a hidden one", () => {
  const secret = { ...unsafe(4), scenario: "secret", title: "a secret", hidden: true as const };
  const open = { ...unsafe(4), scenario: "duel", title: "a duel" };
  const capped = "The tests earned 92 points, but the score is capped at 80 because";
  expect([open, slow(4)].flatMap((each) => scorePart([makePassed(92), secret, each], capOf(80)).deductions)).toEqual([
    { name: "safety cap", points: 12, reason: `${capped} a run broke a safety law in "a duel".`, tests: ["duel"] },
    { name: "safety cap", points: 12, reason: `${capped} a hidden test failed.`, tests: [] },
  ]);
});
