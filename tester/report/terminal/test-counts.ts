/**
 * Counts a lab part's tests, for a command that hasn't played all the runs that decide the points.
 *
 * It doesn't estimate the points. When a test fails, the grader runs spare seeds, which can move a test's points either
 * way. So an estimate would mislead, and a true bound would be close to 0 or to 100.
 */
import { counted } from "../../base/text/counted";
import { line, type Shown } from "../../base/text/shown";
import type { Verdict } from "../../run/outcome";
import type { ScenarioResult } from "../../run/result";
import { isFailedFollowUp } from "../../score/run";

/**
 * Returns a test's verdict for counting, in which only the test's own runs matter.
 *
 * A test may be followed by extra runs with added faults (audits and walks, called follow-ups in the code). Their
 * failures are ignored, because timing decides which of them a quick command skips. A broken law that the course
 * doesn't check is ignored too, because a failed audit may take its place in the result. But a test hasn't passed while
 * any of its runs reaches a `todo`.
 */
export function verdictWithoutExtraRuns({ verdict, runs }: ScenarioResult): Verdict {
  const isOnlyExtra =
    runs.some(isFailedFollowUp) && runs.every((run) => run.verdict === "pass" || isFailedFollowUp(run));
  if (!isOnlyExtra) return verdict;
  return runs.some((run) => run.verdict === "not-started") ? "not-started" : "pass";
}

function countOf(tests: readonly ScenarioResult[], verdict: Verdict): number {
  return tests.filter((test) => verdictWithoutExtraRuns(test) === verdict).length;
}

/**
 * If every failure was ignored by `verdictWithoutExtraRuns`, returns a term that mentions them, so that the count
 * doesn't look like a clean pass.
 */
function describeUnchargedFailure(tests: readonly ScenarioResult[]): Shown[] {
  const failed = tests.flatMap(({ runs }) => runs.filter((run) => run.verdict === "fail" && isFailedFollowUp(run)));
  if (failed.length === 0 || countOf(tests, "fail") > 0) return [];
  // Only an extra run has edits (changes to the test's own run).
  return [failed.some(({ edits }) => edits !== "") ? line`an extra run failed` : line`a law was broken`];
}

/** Returns terms such as `15 tests passed` and `7 failed`. */
export function testCounts(tests: readonly ScenarioResult[]): Shown[] {
  const count = (verdict: Verdict): number => countOf(tests, verdict);
  const term = (verdict: Verdict, label: Shown): Shown[] =>
    count(verdict) > 0 ? [line`${count(verdict)} ${label}`] : [];
  return [
    ...describeUnchargedFailure(tests),
    line`${counted(count("pass"), "test")} passed`,
    ...term("fail", line`failed`),
    ...term("not-started", line`not started`),
    ...term("unknown", line`undecided`),
  ];
}

/** Returns the same count on its own, such as `15 of 23 tests passed`. `total` includes the tests that didn't run. */
export function formatPassedCount(tests: readonly ScenarioResult[], total: number): Shown {
  const [other] = describeUnchargedFailure(tests);
  return line`${countOf(tests, "pass")} of ${counted(total, "test")} passed${other === undefined ? "" : line`, but ${other}`}`;
}
