/**
 * Shrinks the failure that a suite shows first, which means searching for a short counterexample that fails in the same
 * way. It shows a status line meanwhile, and saves the counterexample's token.
 */
import { line, type Shown } from "../../base/text/shown";
import { SHRINK_WITHIN_S } from "../../run/limits";
import type { FailureShrinker } from "../../run/suite/options";
import type { ScenarioResult } from "../../run/result";
import { firstFailureShrinker } from "../../search/shrink-first";
import { failuresFolder } from "../kept-failure";
import { printAside } from "../say";
import { keepToken } from "../failure-files";

/** Overwrites the terminal's current line, so that the note doesn't use up a row of the screen. */
function note(text: Shown): void {
  if (process.stderr.isTTY) printAside(line`\r\x1b[K${text}`);
}

/** @param first returns the failure that is shown to the student */
export function shrinkShown(first: () => ScenarioResult | undefined): FailureShrinker {
  const shrink = firstFailureShrinker(({ shown }) => shown?.token === first()?.shown?.token, {
    begins: () => note(line`Looking for a counterexample for up to ${SHRINK_WITHIN_S} s …`),
    foundSmaller: (token) => keepToken(token, failuresFolder()),
  });
  return (...asked) => shrink(...asked).finally(() => note(line``));
}
