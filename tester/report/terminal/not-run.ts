/** Says how many of a command's tests have no result, and why. */
import { sumBy } from "../../base/sum";
import { line, type Shown } from "../../base/text/shown";
import { isStuck } from "../../run/order/early-stop";
import type { ScenarioResult, SuiteResult } from "../../run/result";

/** Returns terms such as `21 not run (the tests were stopped)`. */
export function describeNotRun(
  suite: SuiteResult,
  scoredTests: readonly ScenarioResult[],
  testCount?: (lab: string) => number,
): Shown[] {
  // `leftOut` counts the tests that were skipped because of an earlier result. A `fault` is a problem on the tester's
  // side.
  const { scenarios, leftOut = 0, isInterrupted, fault } = suite;
  const labs = new Set(scoredTests.map(({ lab }) => lab));
  const totalTests = sumBy([...labs], (lab) => testCount?.(lab) ?? 0);
  const missing = totalTests - scoredTests.length;
  if (isInterrupted || fault !== undefined) {
    const count = Math.max(0, missing) + scenarios.filter(isUnfinished).length;
    return count === 0 ? [] : [line`${count} not run (the tests were stopped)`];
  }
  return [
    ...(leftOut > 0 ? [line`${leftOut} not run (${whyLeftOut(suite)})`] : []),
    ...(missing > leftOut ? [line`${missing - leftOut} not run (not selected)`] : []),
  ];
}

function whyLeftOut({ scenarios, problems, hasTakenLong }: SuiteResult): Shown {
  if (problems.length > 0) return line`the code doesn't compile`;
  // Look at the last complete test. An incomplete result, from a failure that was reported early, may come after the
  // test that ended the suite.
  const last = scenarios.findLast(({ isComplete }) => isComplete);
  if (last !== undefined && isStuck(last)) return line`a server got stuck or used too many resources`;
  return hasTakenLong ? line`the failed runs took too long` : line`you asked to stop at a failure`;
}

function isUnfinished({ verdict, isComplete }: ScenarioResult): boolean {
  return verdict === "unknown" && !isComplete;
}
