/** Shows a student a few branches that no test ran, leaving out code meant for later lab parts. */
import { cutShown, line, paragraph, shownLine, type Shown } from "../../base/text/shown";
import { isGivenLine } from "../../submission/given";
import { pathIn } from "../source-lines";
import { fitToWidth } from "../terminal/wrap";
import { labName } from "../terminal/test-lines";
import type { SourceBranch } from "./source-branches";

const LISTED_MAX = 5;

const STUB = /\btodo\(/;
/** The labs ask for these guards, but a test rarely kills a server at the moment that reaches one. */
const KILL_GUARD = /\bif \(.*(killed|dead\b|stopped)/i;
const NOT_MEANT_TO_RUN = /\bthrow\b|\bconsole\./;

/** The minimum number of characters to quote from a line, however long the file's path is. */
const QUOTED_MIN = 30;

export interface UnrunOptions {
  /** The submission's folder, as the user typed it. */
  impl: string;
  width: number;
  textAt(file: string, line: number): string;
  /**
   * The last lab part that the code implements, if that part's tests haven't run. They would cover many more branches.
   */
  untestedPart: string | undefined;
  /** Whether the tests of every lab part have run. If so, no uncovered function can belong to another part. */
  hasRunAllParts: boolean;
}

export function describeUnrunBranches(branches: readonly SourceBranch[], options: UnrunOptions): Shown {
  const { width, untestedPart, hasRunAllParts } = options;
  const counted = branches.filter(({ kind }) => kind !== "function" && kind !== "rest");
  const ran = counted.filter(({ count }) => count > 0).length;
  const head = line`The tests ran ${ran} of your ${counted.length} branches.`;
  if (untestedPart !== undefined)
    return fitToWidth(line`${head} Lab ${labName(untestedPart)}'s tests cover more.`, width);
  const unrun = findUnrunBlocks(branches, options);
  if (unrun.length === 0) return fitToWidth(head, width);
  const listed = unrun.slice(0, LISTED_MAX).sort((a, b) => a.file.localeCompare(b.file, "en") || a.line - b.line);
  const why = hasRunAllParts ? line`untested or unnecessary` : line`untested, unnecessary, or for another lab part`;
  return paragraph([
    fitToWidth(head, width),
    fitToWidth(line`This code never ran, so it is ${why}:`, width),
    ...listed.map((branch) => formatBranchLine(branch, options)),
    ...(unrun.length > listed.length ? [line`  and ${unrun.length - listed.length} more`] : []),
  ]);
}

/** Whether a student should hear that a line never ran. That excludes throws, prints and the handout's own lines. */
function isWorthListing(text: string): boolean {
  return !NOT_MEANT_TO_RUN.test(text) && !isGivenLine(text);
}

/** Returns the outermost blocks that never ran, largest first. */
function findUnrunBlocks(branches: readonly SourceBranch[], { textAt, hasRunAllParts }: UnrunOptions): SourceBranch[] {
  const linesIn = new Map<SourceBranch, number[]>();
  for (const branch of branches) {
    // Attribute the branch's lines to the outermost enclosing branch that never ran, so that nested blocks are listed
    // once.
    let outermost = branch;
    while (outermost.within?.count === 0) outermost = outermost.within;
    const { kind, count } = outermost;
    // List only blocks and whole functions. A function that never ran may serve a lab part whose tests haven't run.
    if (count > 0 || !(kind === "block" || (kind === "function" && hasRunAllParts))) continue;
    if (KILL_GUARD.test(textAt(outermost.file, outermost.line))) continue;
    // A stub belongs to a lab part that the student may not have yet.
    if (branch.lines.some((number) => STUB.test(textAt(branch.file, number)))) continue;
    const relevantLines = branch.lines.filter((number) => isWorthListing(textAt(branch.file, number)));
    if (relevantLines.length > 0) linesIn.set(outermost, [...(linesIn.get(outermost) ?? []), ...relevantLines]);
  }
  return [...linesIn].sort(([, a], [, b]) => b.length - a.length).map(([branch]) => branch);
}

function formatBranchLine({ file, line: number }: SourceBranch, { impl, width, textAt }: UnrunOptions): Shown {
  const place = line`  ${pathIn(impl, file)}:${number}  `;
  const quoted = cutShown(shownLine(textAt(file, number).trim()), Math.max(QUOTED_MIN, width - place.length - 1));
  return line`${place}${quoted}`;
}
