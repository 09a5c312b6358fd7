/** The expected values come from docs/instructors/how-grades-work.md. */
import { isFailedFollowUp, isFailure, type ScoredRun } from "./run";
import { scoreTest } from "./test-score";

const outcomeWith = ({ seed = 1, ...changes }: Partial<ScoredRun> & { seed?: number } = {}): ScoredRun => ({
  token: `2a/initial-election/${seed}`,
  verdict: "pass",
  ...changes,
});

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

test.each<[string, Partial<ScoredRun>, string | undefined]>([
  ["a run that passes its audits", { followUps: 3 }, undefined],
  ["a missed time limit", { verdict: "fail" }, undefined],
  ["an audit without a verdict", { verdict: "unknown", followUps: 1 }, undefined],
  ["a broken safety law", UNSAFE, "safety"],
  ["a safety law broken in an audit", { ...UNSAFE, followUps: 1 }, "safety"],
  ["an audit that is merely too slow", { verdict: "fail", followUps: 1 }, "follow-up"],
])("the cause of a deduction after %s", (_, changes, because) => {
  const runs = [outcomeWith(), outcomeWith({ ...changes, seed: 2 }), outcomeWith({ ...changes, seed: 3 })];
  expect(scoreTest({ points: 1, runs, seedsPlanned: 3 }).penalizedBy).toEqual(
    because && { token: "2a/initial-election/2", because },
  );
  expect(scoreTest({ points: 0, runs, seedsPlanned: 3 }).penalizedBy).toBeUndefined();
});

test.each<[ScoredRun["verdict"][], number, string | undefined]>([
  [["pass", "pass"], 10, undefined],
  [[], 0, "runs"],
  [["pass", "fail"], 5, undefined],
  [["fail"], 0, "runs"],
  [["pass", "unknown"], 5, "runs"],
])("%j of two seeds earns %d of 10 points and lacks %s", (verdicts, earned, lacks) => {
  const runs = verdicts.map((verdict) => outcomeWith({ verdict }));
  expect(scoreTest({ points: 10, runs, seedsPlanned: 2 })).toMatchObject({ earned, lacks });
});
