/** Which of several failures a student should look at first. */
import type { ScenarioResult } from "../run/result";
import { accountFor } from "./account";

/** How sure it is where the failure comes from: 0 for the student's own line or a proven rule. */
function doubtOf({ shown, trace }: ScenarioResult): number {
  const failure = shown && accountFor(shown, trace).failure;
  if (failure === undefined) return 3;
  if (failure.violation.frames.length > 0 || failure.origin?.isCertain === true) return 0;
  return failure.origin === undefined ? 2 : 1;
}

/** The failure with the surest cause, then the one with the fewest events. On a tie the first; `undefined` for none. */
export function simplestOf(results: readonly ScenarioResult[]): ScenarioResult | undefined {
  const failed = results.filter(({ verdict }) => verdict === "fail");
  const ranked = failed.map((result) => {
    return { result, doubt: doubtOf(result), events: result.shown?.stats.events ?? Infinity };
  });
  return ranked.sort((a, b) => a.doubt - b.doubt || a.events - b.events)[0]?.result;
}
