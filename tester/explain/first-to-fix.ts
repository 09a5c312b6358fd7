/** Chooses the failure that a student reads first. A lab part lists its tests in the order in which students build it. */
import type { ExplainedResult } from "./explain";

/** How many later tests to wait for when a cause is uncertain. With a count, timing can't affect the choice. */
const LOOK_AHEAD = 10;

/**
 * Returns the first test that fails or reaches a `todo`. If its cause is only suspected, prefers a nearby test that proves it.
 * @param results the results of one lab part, in order
 * @param isAll whether all results are in. If not, returns undefined while later results could change the choice.
 */
export function firstToFix(results: readonly ExplainedResult[], isAll = true): ExplainedResult | undefined {
  const index = results.findIndex(({ verdict }) => verdict === "fail" || verdict === "not-started");
  const first = results[index] as ExplainedResult | undefined;
  if (first === undefined || !isInDoubt(first)) return first;
  const later = results.slice(index + 1, index + 1 + LOOK_AHEAD);
  return later.find((each) => explains(each, first)) ?? (isAll || later.length === LOOK_AHEAD ? first : undefined);
}

/** Whether a failure has no proven cause, but has a suspected rule or a safety law that a later failure could share. */
function isInDoubt({ account, shown }: ExplainedResult): boolean {
  if (account?.failure === undefined) return false;
  const { violation, origin, facts, storm } = account.failure;
  if (violation.frames.length > 0 || origin?.isCertain === true || facts.length > 0 || storm) return false;
  return origin !== undefined || shown?.breaksSafety === true;
}

/**
 * Whether the first result's certain cause explains the second failure. The second must suspect the same rule or break the same
 * safety law. Liveness laws don't count, because stalls have many causes.
 */
function explains({ account }: ExplainedResult, { account: doubtful, shown }: ExplainedResult): boolean {
  if (account?.failure?.origin?.isCertain !== true) return false;
  const isSameLaw = shown?.breaksSafety === true && shown.violation?.law === account.run.violation?.law;
  return isSameLaw || account.diagnosis?.broken[0].rule === doubtful?.diagnosis?.broken[0]?.rule;
}
