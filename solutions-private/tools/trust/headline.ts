/** The figures that open the trust page, which the README's limits repeat. */
import { counted } from "../../../tester/base/text/counted";
import { thousands } from "../bank/markdown";
import { countRuns, type ReportedBug, type WalksSample } from "./evidence";
import { breaksRequirement, shareCaught } from "./unseen";

export const README_FILE = "README.md";

/** Matches the README's line that ends with this mark, without its indentation and the mark. */
const MARKED_LINE = /\S.*(?=<!-- written by `make trust` -->)/;

export function headline(bugs: readonly ReportedBug[], walks: WalksSample): string {
  const caught = shareCaught(bugs.filter(breaksRequirement));
  const charges = counted(walks.charges.length, "false charge");
  return `The tests caught ${caught} new bugs that break a stated requirement of progress. Correct programs got **${charges}** in ${thousands(countRuns(walks))} extra runs.`;
}

export function withHeadline(readme: string, text: string): string {
  return readme.replace(MARKED_LINE, () => text);
}
