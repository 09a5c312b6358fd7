/** Which of several failures a student should look at first. */
import type { ExplainedResult } from "./explain";

/** Ranks how unsure the cause is: 0 for the student's own line or a proven rule, and up to 3. */
function doubtOf({ account }: ExplainedResult): number {
  const failure = account?.failure;
  if (failure === undefined) return 3;
  if (failure.violation.frames.length > 0 || failure.origin?.isCertain === true) return 0;
  return failure.origin === undefined ? 2 : 1;
}

/** The failure with the surest cause, then the one with the fewest events. On a tie the first; `undefined` for none. */
export function simplestOf(results: readonly ExplainedResult[]): ExplainedResult | undefined {
  const failed = results.filter(({ verdict }) => verdict === "fail");
  const ranked = failed.map((result) => {
    return { result, doubt: doubtOf(result), events: result.shown?.stats.events ?? Infinity };
  });
  return ranked.sort((a, b) => a.doubt - b.doubt || a.events - b.events)[0]?.result;
}
