/**
 * Formats the terminal report of a counterexample (a short list of steps that reproduces a failure): its narrative, the
 * broken law, the cause and the code.
 */
import { line, type Shown } from "../../base/text/shown";
import type { ExplainedResult } from "../../explain/explain";
import { findCode } from "../../explain/locate/find-code";
import { chooseBestSentences } from "../best-sentence";
import { renderBriefFailure } from "../brief-failure";
import { buildCodeContext } from "../code-context";
import { textSection, type FailureOptions } from "../failure-sections";
import { WIDTH } from "../terminal/wrap";
import { renderNarrativeLines } from "./narrative-text";

const CAUSE_AND_CODE_ROWS = 24;

const ORIGINAL_RUN_NOTE = line`  The explanation below is of the original run, which has other servers and times, and may fail for another reason.`;

/** The highest rating that a diagnosis can get. */
export const BEST_EVIDENCE = 5;

/**
 * Rates how well a failure is explained, from 0 to `BEST_EVIDENCE`: 4 for a proof or for facts about delayed threads, 2
 * for other observations or a suspected rule, and 0 for the bare violation. A code frame adds 1.
 */
export function rateEvidence(result: ExplainedResult): number {
  if (result.runReport?.failure === undefined) return 0;
  const { run, failure } = result.runReport;
  const found = findCode(result);
  const { source } = chooseBestSentences({ run, failure }, found);
  // A proof is a rule that was certainly broken, a stack trace in the student's code, or a lock that is never released.
  const isProof = failure.origin?.isCertain || failure.violation.frames.length > 0 || found.isLocked;
  const frameBonus = found.site === undefined ? 0 : 1;
  if (isProof || source === "stalls") return 4 + frameBonus;
  return (source === "law" ? 0 : 2) + frameBonus;
}

/**
 * @param original the failed run that the counterexample was derived from. If it is given, the cause and the code come
 *   from it.
 */
export function renderCounterexample(
  result: ExplainedResult,
  original: ExplainedResult | undefined,
  options: FailureOptions,
): Shown[] {
  const { width = WIDTH } = options;
  const narrative = buildCodeContext(result).tell?.();
  const explained = original ?? result;
  const codeContext = findCode(explained);
  return [
    ...(narrative === undefined ? [] : [line``, ...renderNarrativeLines(narrative, width)]),
    ...textSection(original === undefined ? [] : [ORIGINAL_RUN_NOTE], width),
    line``,
    ...renderBriefFailure(explained.runReport!, { ...options, codeContext }, CAUSE_AND_CODE_ROWS),
  ];
}
