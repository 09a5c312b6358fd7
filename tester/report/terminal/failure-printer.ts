/**
 * Prints one failed test: in full, or on one screen. A screen comes in two pieces if the run's replay, which finds the
 * lines of code, is still to come.
 */
import { line, paragraph, shownLine, type Shown } from "../../base/text/shown";
import { isOwnResult } from "../../course/own-scenario";
import type { ExplainedResult } from "../../explain/explain";
import { isHarmless, type RunOutcome } from "../../run/outcome";
import { renderAfterVerdict, renderBriefFailure, renderVerdict, type BriefOptions } from "../brief-failure";
import { buildCodeContext } from "../code-context";
import { renderFailure } from "../failure";
import { pageLine } from "../failure-sections";
import { hintCommand, shrinkCommand } from "../run-commands";
import { describeTest } from "../test-note";
import { failureName } from "./failure-name";
import type { TerminalOptions } from "./options";
import type { Printer } from "./printer";
import { clipToRows, countRows, FAILURE_ROWS, isCopyable } from "./rows";
import { briefSummaryRows } from "./summary";
import { labName } from "./test-lines";
import { fitToWidth } from "./wrap";
import { isStepListRun } from "../narrative/whole-run";
import { labStepsOf } from "../../course/order-of-work";
import { labStepOfRun } from "../../run/order/step-of-run";
import { languageWithId } from "../../submission/languages";

/** The minimum number of rows for a failure, however many lab parts and notices share its screen. */
const FAILURE_ROWS_MIN = 8;
/** On a terminal with fewer rows than this, the lab step's details are left out to make room for the failure. */
const DETAILS_HEIGHT_MIN = 16;

/** The warnings that go next to the diagnosis. */
type Warnings = Pick<BriefOptions, "gap" | "warnings">;

/** Prints the rest of a screen, from the result with its replay. Returns the rows that are left for the summary. */
export type ScreenEnding = (inspected: ExplainedResult) => number;

export class FailurePrinter {
  /** The rows that name the screen's lab step and test. */
  readonly headlines: Shown[] = [];
  /** The rows of the screen that the lab step takes. */
  private stepRows = 0;

  constructor(
    private readonly printer: Printer,
    private readonly options: TerminalOptions & { width: number; height: number },
  ) {}

  /** Names the lab step that a test belongs to, right above its screen. */
  printStep({ points, verdict, shown: run }: ExplainedResult): void {
    const { guide, paint, width, height } = this.options;
    if (run === undefined) return;
    // A saved run from an earlier failure has no points. It is replayed before the other tests, so its lab step needn't
    // be the earliest one that fails.
    const step = points > 0 ? stepHeading(run) : undefined;
    const heading = step ?? (guide && finalCheckHeading(run));
    if (heading === undefined) return;
    const hasRoom = verdict !== "fail" || height >= DETAILS_HEIGHT_MIN;
    const details = guide && step && hasRoom ? stepDetails(run) : [];
    this.headlines.push(...clipToRows([heading], 2, width).map(paint.strong));
    const rows = [...this.headlines, ...clipToRows(details, 3, width)];
    this.printer.heading(paragraph(rows));
    this.stepRows = rows.length;
  }

  printInFull(result: ExplainedResult, warnings?: readonly Shown[]): void {
    const { impl, paint, width, timelineOf, writeTimeline } = this.options;
    const isOnline = !isOwnResult(result) && (this.options.isOnline?.(result.lab) ?? false);
    this.printHeading(result);
    const note = describeTest(result.shown!);
    if (note !== undefined) this.printer.print(fitToWidth(line`  ${note}`, width));
    const details = { smaller: result.smaller, codeContext: buildCodeContext(result), timeline: timelineOf?.(result) };
    this.printer.print(renderFailure(result.runReport!, { impl, paint, width, warnings, isOnline, ...details }));
    writeTimeline?.(result);
  }

  /** Prints the heading and, if the code must wait for a replay, the verdict. Leaves room for the summary. */
  beginScreen(result: ExplainedResult, warnings: Warnings): ScreenEnding {
    const { guide, width, writeTimeline } = this.options;
    const heading = this.printHeading(result);
    this.headlines.push(...heading);
    const summaryRows = guide ? 0 : briefSummaryRows(result, this.options);
    const rows = this.rowsBesides(this.stepRows + heading.length + summaryRows);
    const verdict = result.canInspect && renderVerdict(result.runReport!, this.briefOptions(result, warnings), rows);
    if (verdict) this.printer.print(paragraph(verdict.lines));
    return (inspected) => {
      const report = inspected.runReport!;
      const options = { ...this.briefOptions(inspected, warnings), ...this.findCodeAndOffer(inspected) };
      const lines = verdict
        ? renderAfterVerdict(report, options, rows, verdict)
        : renderBriefFailure(report, options, rows);
      if (lines.length > 0) this.printer.print(paragraph(lines));
      // Writing the page takes longer than the rest of the report, so it comes last.
      writeTimeline?.(inspected);
      return summaryRows + rows - countRows([...(verdict?.lines ?? []), ...lines], width);
    };
  }

  private rowsBesides(used: number): number {
    const { height, rowsTaken } = this.options;
    return Math.min(height - used, Math.max(FAILURE_ROWS_MIN, FAILURE_ROWS - rowsTaken!() - used));
  }

  private briefOptions(result: ExplainedResult, warnings: Warnings): BriefOptions {
    const { impl, paint, width, guide, hasHint, hasTimelineKey, timelineOf } = this.options;
    const page = hasTimelineKey ? undefined : pageLine(timelineOf?.(result), result);
    const offers = !guide && hasHint?.(result) ? [line`Hint: ${hintCommand()}`] : [];
    return { impl, paint, width, page, offers, ...warnings };
  }

  /** Returns the options that take a while to compute. */
  private findCodeAndOffer(result: ExplainedResult): Pick<BriefOptions, "codeContext" | "shrinkOffer"> {
    const { canShrink, guide, impl, width } = this.options;
    const shrink = line`Counterexample: ${shrinkCommand(result.shown!.token, impl)}`;
    const isUseful = !guide && !isStepListRun(result.shown!) && isCopyable(shrink, width) && canShrink?.(result);
    return { codeContext: buildCodeContext(result), shrinkOffer: isUseful ? shrink : undefined };
  }

  /** Prints a failure's heading, and returns its rows. */
  private printHeading({ title, lab, shown: run }: ExplainedResult): Shown[] {
    const { numbers, paint, width } = this.options;
    const number = numbers?.[lab];
    const partLabel = line`Lab ${labName(lab)}${number === undefined ? "" : line`, your Lab ${shownLine(number)}`}`;
    const [label, painter] = isHarmless(run!) ? [line`WARNING`, paint.doubt] : [line`FAILED`, paint.bad];
    const text = line`${label}  ${failureName(title, run!)} (${partLabel}, seed ${run!.seed})`;
    const rows = clipToRows([text], 3, width).map(painter);
    this.printer.paragraph(paragraph(rows));
    return rows;
  }
}

/** Removes the marks around code, and spells it as the run's language does. */
function withoutMarkup(text: string, { language }: RunOutcome): Shown {
  const spell = languageWithId(language)?.spell;
  return shownLine(text.replace(/`([^`]*)`/g, (_, code: string) => spell?.(code) ?? code));
}

/**
 * Tells a student which lab step a failed run belongs to, such as "Lab 2A, step 2 of 4: ask for votes". The lab steps
 * are the suggested order of work within a lab part.
 *
 * Returns a line such as `Lab 2A, step 2 of 4: ask for votes`, or undefined if the run tests no step.
 */
function stepHeading(run: RunOutcome): Shown | undefined {
  const steps = labStepsOf(run.lab);
  const position = labStepOfRun(run);
  const step = steps.at(position);
  return (
    step && line`Lab ${labName(run.lab)}, step ${position + 1} of ${steps.length}: ${withoutMarkup(step.title, run)}`
  );
}

/** Returns the heading for a run that fails after the last step, or undefined if its lab part has no steps. */
function finalCheckHeading({ lab }: RunOutcome): Shown | undefined {
  const hasSteps = labStepsOf(lab).length > 0;
  return hasSteps ? line`Lab ${labName(lab)}, final check: look for the mistakes that the steps missed` : undefined;
}

/** Returns what else to know about a run's step. It includes the steps just before it that this course doesn't test. */
function stepDetails(run: RunOutcome): Shown[] {
  const steps = labStepsOf(run.lab);
  const position = labStepOfRun(run);
  if (position >= steps.length) return [];
  const earlier = steps.slice(0, position);
  const firstUntested = earlier.findLastIndex(({ tests }) => tests.length > 0) + 1;
  const included = earlier
    .slice(firstUntested)
    .map(({ title }, i) => `This includes step ${firstUntested + i + 1}: ${title}.`);
  // The details describe the starter's interface. A program in another language follows its own course's handout.
  const details = run.language === undefined ? steps[position].details : undefined;
  return [...included, details ?? []].flat().map((text) => withoutMarkup(text, run));
}
