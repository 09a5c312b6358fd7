import { losesPoints } from "./part-score";
import { breaksOnlyUnchecked, passesCheckedLaws, type ScoredRun } from "./run";

test.each<[Omit<ScoredRun, "token">, boolean, boolean]>([
  [{ verdict: "pass" }, true, false],
  [{ verdict: "fail" }, false, false],
  [{ verdict: "fail", failedFamilies: ["crashes"] }, false, false],
  [{ verdict: "fail", failedFamilies: ["unchecked laws"] }, true, true],
  [{ verdict: "fail", failedFamilies: ["crashes", "unchecked laws"] }, true, false],
])("%j passes the laws that its course checks: %s, and breaks only others: %s", (run, passes, breaksOnly) => {
  expect([passesCheckedLaws({ token: "2a/x/1", ...run }), breaksOnlyUnchecked(run)]).toEqual([passes, breaksOnly]);
});

test.each([
  [4, undefined, true],
  [4, "spare seeds", true],
  [4, "runs", false],
  [5, undefined, false],
] as const)("a test with %d of 5 points that lacks %s is known to lose points: %s", (earned, lacks, loses) => {
  expect(losesPoints({ points: 5, earned, lacks })).toBe(loses);
});
