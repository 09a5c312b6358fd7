/**
 * Compares a suite's first failure with other runs while showing a status line. Saves the token of any smaller failing
 * run.
 */
import { line, type Shown } from "../base/text/shown";
import { SHRINK_WITHIN_S } from "../run/limits";
import type { Comparer } from "../run/suite/options";
import type { ScenarioResult } from "../run/result";
import { firstFailureComparer } from "../search/compare-failure";
import { failuresFolder } from "./kept-failure";
import { printAside } from "./say";
import { keepToken } from "./failure-files";

/** Overwrites the terminal's current line, so that the note doesn't use up a row of the screen. */
function note(text: Shown): void {
  if (process.stderr.isTTY) printAside(line`\r\x1b[K${text}`);
}

/** @param first returns the failure that is shown to the student */
export function comparedForFirst(first: () => ScenarioResult | undefined): Comparer {
  const compare = firstFailureComparer((failed) => failed.find(({ shown }) => shown?.token === first()?.shown?.token), {
    begins: () => note(line`Comparing the failure with other runs for up to ${SHRINK_WITHIN_S} s …`),
    foundSmaller: (token) => keepToken(token, failuresFolder()),
  });
  return (...asked) => compare(...asked).finally(() => note(line``));
}
