/** The figures that open the trust page, which the README's limits repeat. */
import { counted } from "../../../tester/base/text/counted";
import { thousands } from "../bank/markdown";
import { countRuns, type ReportedBug, type WalksSample } from "./evidence";
import { countCatches } from "./unseen";

export const README_FILE = "README.md";

/** Matches the README's line that ends with this mark, without its indentation and the mark. */
const MARKED_LINE = /\S.*(?=<!-- written by `make trust` -->)/;

export function headline(bugs: readonly ReportedBug[], walks: WalksSample): string {
  const [safety, progress] = (["safety", "progress"] as const).map((kind) => {
    const { always, all } = countCatches(bugs, kind);
    return `**${always} of ${all}**`;
  });
  const charges = counted(walks.charges.length, "false charge");
  return `The tests always caught ${safety} new bugs about safety, and ${progress} about progress. Correct programs got **${charges}** in ${thousands(countRuns(walks))} extra runs.`;
}

export function withHeadline(readme: string, text: string): string {
  return readme.replace(MARKED_LINE, () => text);
}
