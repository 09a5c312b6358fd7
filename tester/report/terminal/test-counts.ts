/** Counts a lab part's tests, for a command that hasn't measured the points. */
import { counted } from "../../base/text/counted";
import { line, type Shown } from "../../base/text/shown";
import type { RunOutcome, Verdict } from "../../run/outcome";
import type { ScenarioResult } from "../../run/result";
import { isFailedFollowUp } from "../../score/run";

function isFailedExtraRun(run: RunOutcome): boolean {
  return isFailedFollowUp(run) && run.edits !== "";
}

/** Timing decides which audits and walks a quick command skips after a failure, so only a test's own runs count. */
function ownVerdict({ verdict, runs }: ScenarioResult): Verdict {
  const isOnlyExtra =
    runs.some(isFailedExtraRun) && runs.every((run) => run.verdict === "pass" || isFailedExtraRun(run));
  return isOnlyExtra ? "pass" : verdict;
}

/** Returns terms such as `15 tests passed` and `7 failed`. */
export function testCounts(tests: readonly ScenarioResult[]): Shown[] {
  const count = (verdict: Verdict): number => tests.filter((test) => ownVerdict(test) === verdict).length;
  const term = (verdict: Verdict, words: Shown): Shown[] =>
    count(verdict) > 0 ? [line`${count(verdict)} ${words}`] : [];
  const isOnlyExtra = count("fail") === 0 && tests.some(({ runs }) => runs.some(isFailedExtraRun));
  return [
    ...(isOnlyExtra ? [line`an extra run failed`] : []),
    line`${counted(count("pass"), "test")} passed`,
    ...term("fail", line`failed`),
    ...term("not-started", line`not started`),
    ...term("unknown", line`undecided`),
  ];
}
