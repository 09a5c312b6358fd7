/** The lines that `make watch` prints around a failure's report, and in place of one. */
import { counted } from "../../../base/text/counted";
import { joinShown, line, paragraph, shownLine, type Shown } from "../../../base/text/shown";
import { editionLabNumbers } from "../../../course/editions";
import { labPart, hiddenTestPoints, scenariosOf } from "../../../course/registry";
import type { ExplainedResult } from "../../../explain/explain";
import { clipToRows } from "../../../report/terminal/rows";
import { hiddenLines } from "../../../report/terminal/summary";
import { labTitle } from "../../../report/terminal/test-lines";
import { detectEdition } from "../../course-numbers";
import { rehearsalOffer, submitOffer } from "../../rehearsal-offer";
import { takeReminder } from "../../reminder";
import { paintOfOutput, print, say, sayWrapped, widthOfOutput } from "../../say";
import type { TestOptions } from "../test";
import type { Action } from "./actions";
import { turnPage } from "./pages";
import { programOf, type WatchedPart } from "./parts";

function titleOf(lab: string, impl: string): Shown {
  return labTitle(lab, editionLabNumbers(detectEdition(impl)));
}

/** A terminal starts each round on an empty screen. */
export function clearScreen(): void {
  print(line`${process.stdout.isTTY ? "\x1b[2J\x1b[H" : "\n"}`);
}

/** An editor's task takes this line as the start of a round, and that of {@link showKeys} as its end. */
export function showTesting(lab: string, impl: string, remark: Shown = line``): void {
  say(paintOfOutput().faint(line`Testing ${titleOf(lab, impl)}${remark} …`));
  turnPage();
}

/** Returns the rows that say which failure a page is about. They repeat those that the page pushes off a terminal. */
export function pageHeading(headlines: readonly Shown[], { shown: run }: ExplainedResult): Shown[] {
  if (!process.stdout.isTTY || run?.violation === undefined) return [];
  const law = clipToRows([line`  Broken law: ${shownLine(run.violation.title)}`], 1, widthOfOutput());
  return [...headlines, ...law.map(paintOfOutput().strong)];
}

export function showKeys(actions: readonly Pick<Action, "key" | "label">[]): void {
  const { strong } = paintOfOutput();
  const keys = actions.map(({ key, label }) => line`${strong(key)} ${label}   `);
  const offer = process.stdin.isTTY ? line`${joinShown(keys, "")}${strong(line`q`)} quit` : line`Ctrl-C quit`;
  say(line`Save to rerun.   ${offer}`);
}

function nextLine(lab: string, impl: string): Shown {
  const text = detectEdition(impl) === undefined ? line`labs/${shownLine(lab)}/README.md` : line`your course's handout`;
  return line`Next: ${titleOf(lab, impl)}, ${shownLine(labPart(lab).title)}. Read ${text}.`;
}

/** @param isStaying false if the next lab part's screen replaces this one at once, so that the student can't read it */
export function showPassed(
  part: WatchedPart,
  next: WatchedPart | undefined,
  options: TestOptions,
  { isStaying, page }: { isStaying: boolean; page: Shown | undefined },
): void {
  const { lab, tests } = part;
  const { impl, protocol } = options;
  const isWhole = scenariosOf(lab).every((test) => test.points === 0 || tests.includes(test));
  const passed = isWhole ? line`all its graded tests` : line`the ${counted(tests.length, "test")} that you selected`;
  say(paintOfOutput().good(line`${titleOf(lab, impl)} passes ${passed}.`));
  if (page !== undefined) say(page);
  const offer = process.stdin.isTTY
    ? line`The grader may use other seeds. Press g to rehearse your grade on new ones.`
    : rehearsalOffer([lab], impl, protocol);
  const reminder = isWhole && isStaying ? takeReminder(programOf(part, options).impl, [lab]) : [];
  say(paragraph([...hiddenLines(lab, hiddenTestPoints(lab)), offer, ...reminder]));
  if (next !== undefined) sayWrapped(nextLine(next.lab, impl));
  else if (isWhole) say(submitOffer(lab, impl));
  say(line``);
}

export function showWarnings(warnings: readonly Shown[]): void {
  for (const warning of warnings) say(paintOfOutput().doubt(warning));
}
