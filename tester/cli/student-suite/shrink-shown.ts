/**
 * Shrinks the failure that a suite shows first, which means searching for a short counterexample that fails in the same
 * way. It shows a status line meanwhile, and saves the counterexample's token.
 */
import { line, type Shown } from "../../base/text/shown";
import { SHRINK_WITHIN_S } from "../../run/limits";
import type { FailureShrinker } from "../../run/suite/options";
import type { ScenarioResult } from "../../run/result";
import { firstFailureShrinker } from "../../extra-runs/search/shrink-first";
import { failuresFolder } from "../saved-failure";
import { printToStderr } from "../say";
import { saveLongToken } from "../failure-files";

/** Overwrites the terminal's current line, so that the note doesn't use up a row of the screen. */
function showStatus(text: Shown): void {
  if (process.stderr.isTTY) printToStderr(line`\r\x1b[K${text}`);
}

/** @param first returns the failure that is shown to the student */
export function createShownFailureShrinker(first: () => ScenarioResult | undefined): FailureShrinker {
  const shrink = firstFailureShrinker(({ shown }) => shown?.token === first()?.shown?.token, {
    begins: () => showStatus(line`Looking for a counterexample for up to ${SHRINK_WITHIN_S} s …`),
    foundSmaller: (token) => saveLongToken(token, failuresFolder()),
  });
  return (...args) => shrink(...args).finally(() => showStatus(line``));
}
