/** The expected values come from docs/instructors/how-grades-work.md. */
import * as fc from "fast-check";
import { FAMILIES, type Family } from "./families";
import { scorePart, type NamedTestScore } from "./part-score";
import type { ScoredRun } from "./run";
import { scoreTest } from "./test-score";

const earning = (earned: number, points = earned): NamedTestScore => ({ points, earned });
const unsafe = (points: number): NamedTestScore => ({
  points,
  earned: 0,
  penalizedBy: { token: "t", because: "safety" },
});
const makeAudited = (points: number, ...failedFamilies: Family[]): NamedTestScore => ({
  ...earning(points),
  penalizedBy: { token: "t", because: "follow-up" },
  failedFamilies,
});

test.each([
  ["a safe failure costs only its test", [earning(96), earning(0, 4)], 96],
  ["an unsafe failure also costs a tenth", [earning(96), unsafe(4)], 86],
  ["the tenth is deducted once", [earning(92), unsafe(4), unsafe(4)], 82],
  ["the smallest loss costs a whole point", [earning(98), earning(1.92, 2)], 99],
  ["a low score is scaled too", [earning(50), unsafe(50)], 45],
  ["a family costs 2%, however many tests show it", [makeAudited(50, "crashes"), makeAudited(50, "crashes")], 98],
  ["each family costs 2%", [makeAudited(50, "crashes", "outages"), makeAudited(50, "delays")], 94],
  ["families and safety add up", [makeAudited(80, ...FAMILIES), unsafe(20)], 57],
  ["a program that does nothing earns nothing", [unsafe(100)], 0],
])("%s", (_, tests, earned) => {
  const score = scorePart(tests, true);
  expect(score).toEqual({ points: 100, earned, deductions: expect.any(Array) });
  expect(score.deductions.filter(({ points }) => points <= 0)).toEqual([]);
});

test("a score is only an estimate while extra runs are missing", () => {
  expect(scorePart([{ ...earning(100), lacks: "audits" }], true).atLeast).toBe(0);
  expect(scorePart([earning(100)], true).atLeast).toBeUndefined();
});

test("a deduction gives its arithmetic, and names no hidden test and none of its families", () => {
  const open = { ...makeAudited(60, "crashes"), scenario: "churn", title: "churn" };
  const hidden = { ...unsafe(40), failedFamilies: ["crashes", "delays"] as Family[], scenario: "x", title: "x" };
  expect(scorePart([{ ...hidden, hidden: true }, open], true).deductions).toEqual([
    {
      name: "crashes",
      points: 1.2,
      reason: 'An extra run with crashes failed in "churn", which costs 2% of the 60 points that the tests earned.',
      tests: ["churn"],
    },
    {
      name: "hidden tests",
      points: 7.2,
      reason: "A hidden test failed, which costs 12% of the 60 points that the tests earned.",
      tests: [],
    },
    { name: "rounding", points: 0.6, reason: "The score of 51.6 is rounded down to whole points.", tests: [] },
  ]);
});

test("a failed walk is called a walk, although its family keeps the stored name", () => {
  const walked = { ...makeAudited(100, "random faults"), scenario: "churn", title: "churn" };
  expect(scorePart([walked], true).deductions).toMatchObject([
    { name: "random faults", reason: expect.stringMatching(/^An extra run with random faults failed in "churn"/) },
  ]);
});

test("a score without spare seeds is final only if nothing failed", () => {
  const quick = (test: NamedTestScore): NamedTestScore => ({ ...test, lacks: "spare seeds" });
  const bounds = [earning(4), earning(0, 4), makeAudited(4, "delays")].map(
    (last) => scorePart([earning(96), last].map(quick), true).atLeast,
  );
  expect(bounds).toEqual([undefined, 0, 0]);
  expect(scorePart([earning(50), { ...earning(0, 50), lacks: "runs" }], true).atLeast).toBe(37);
});

test("an estimate is the same whether or not the skippable audits ran", () => {
  const lasts: NamedTestScore[] = [
    { ...makeAudited(96, "crashes"), lacks: "spare seeds" },
    { ...earning(96), lacks: "audits" },
  ];
  expect(lasts.map((last) => scorePart([unsafe(4), last], true).earned)).toEqual([86, 86]);
  expect(scorePart([earning(0, 4), lasts[0]], true).earned).toBe(96);
});

const RUNS = {
  pass: { token: "pass", verdict: "pass" },
  slow: { token: "slow", verdict: "fail" },
  unsafe: { token: "unsafe", verdict: "fail", breaksSafety: true },
  audit: { token: "audit", verdict: "fail", followUps: 2, failedFamilies: ["outages", "crashes"] },
} satisfies Record<string, ScoredRun>;

function testOf(points: number, runs: readonly ScoredRun[]): NamedTestScore {
  return scoreTest({ points, runs, seedsPlanned: runs.length });
}

test("a test earns the share of its own runs that pass, and names its unsafe run before a failed audit", () => {
  const runs = [RUNS.audit, RUNS.pass, RUNS.unsafe];
  expect(testOf(4, runs)).toEqual({
    points: 4,
    earned: 2.67,
    penalizedBy: { token: "unsafe", because: "safety" },
    failedFamilies: ["crashes", "outages"],
  });
  expect(testOf(0, runs)).toEqual({ points: 0, earned: 0 });
});

test("without deductions, a lab part earns what its tests do", () => {
  const tests = [makeAudited(90, "crashes"), earning(5.5, 6), unsafe(4)];
  expect(scorePart(tests, false)).toMatchObject({ earned: 95.5, deductions: [] });
  expect(scorePart([earning(50), { ...earning(0, 50), lacks: "runs" }], false).atLeast).toBe(50);
});

test("turning a test's failed run into a pass never lowers the score, and raises it before the rounding", async () => {
  const anyRuns = fc.array(fc.constantFrom<ScoredRun>(...Object.values(RUNS)), { maxLength: 23 });
  const anyFailure = fc.constantFrom<ScoredRun>(RUNS.slow, RUNS.unsafe);
  await fc.assert(
    fc.property(anyRuns, anyRuns, anyFailure, (own, other, failure) => {
      const [before, after] = [failure, RUNS.pass].map((run) => {
        const { earned, deductions } = scorePart([testOf(2, [run, ...own]), testOf(98, [RUNS.pass, ...other])], true);
        return { earned, exact: earned + (deductions.find(({ name }) => name === "rounding")?.points ?? 0) };
      });
      expect(after.earned).toBeGreaterThanOrEqual(before.earned);
      expect(after.exact).toBeGreaterThan(before.exact);
    }),
  );
});
