/**
 * Prints the results of a test suite to the terminal as they arrive. By default it shows only the first failure to fix,
 * and fits the whole report on one screen. The caller supplies the explanations, and this module writes no files.
 *
 * A part is a lab part, such as 2A, and a lab step is one step of its suggested order of work. A gap is a `todo` call
 * in the starter code; a test that reaches one is "not-started". A result's `shown` run is the one that its report is
 * about.
 */
import type { Problem, ScenarioResult, SuiteResult } from "../../run/result";
import { isHarmless } from "../../run/outcome";
import { isOwnResult } from "../../course/own-scenario";
import { failureName } from "./failure-name";
import { faultLine } from "./fault-text";
import { fitToWidth } from "./wrap";
import { line, paragraph, shownLine, type Shown } from "../../base/text/shown";
import { firstToFix } from "../../explain/first-to-fix";
import { traceOf } from "../../explain/parsed-trace";
import type { ExplainedResult } from "../../explain/explain";
import { buildCodeContext } from "../code-context";
import { renderBriefFailure, type BriefOptions } from "../brief-failure";
import { renderFailure, logSection, pageLine, smallerLine, type FailureOptions } from "../failure";
import { hintCommand, shortToken, shrinkCommand } from "../run-commands";
import { isStepListRun, describeSkippedSteps } from "../narrative/listed-run";
import { describeTest } from "../test-note";
import { gapReminder, notStartedText, type ReachedGap } from "./not-started";
import { createPaint } from "./paint";
import { renderScenarioOutput } from "./scenario-output";
import { collectServerOutput } from "./server-logs";
import { renderProblems, renderWarnings } from "../problems";
import { renderSuiteWarnings, describeUntriedLocks } from "../run-warnings";
import { noProgress, type Progress } from "./progress";
import { clipToRows, FAILURE_ROWS, isCopyable, countRows, SCREEN_ROWS } from "./rows";
import { renderBriefSummary, briefSummaryRows, renderSummary, type SummaryOptions } from "./summary";
import { groupedLines } from "./failed-tests";
import { labName, passedCount, passedLine, passedTable, tableHead } from "./test-lines";
import { WIDTH } from "./width";
import { finalCheckHeading, stepDetails, stepHeading } from "./step-lines";

export interface TerminalOptions extends Omit<SummaryOptions, "first"> {
  write: (text: Shown) => void;
  /** Also show the servers' output for runs that passed. */
  verbose: boolean;
  /** Print every failure in full as soon as it is known. */
  printsAll?: boolean | undefined;
  /**
   * Returns the rows used by other output. If given, the report fits on one screen, unless `verbose` or `printsAll` is
   * set.
   */
  rowsTaken?: (() => number) | undefined;
  /** The rows that the terminal has for the report. */
  height?: number | undefined;
  progress?: Progress;
  /** Whether `raftlab hint` has something to add to this failure's report. */
  hasHint?: ((failure: ExplainedResult) => boolean) | undefined;
  /** Whether `raftlab shrink` may find a counterexample that says more about this failure. */
  canShrink?: ((failure: ExplainedResult) => boolean) | undefined;
  /** Whether the course has a playground with this lab part. */
  isOnline?: (lab: string) => boolean;
  /** Writes the timeline of a failure that has been printed. */
  writeTimeline?: (failure: ExplainedResult) => unknown;
  /** Returns the path at which the timeline will be written, without writing anything. */
  timelineOf?: (failure: ExplainedResult) => string | undefined;
  /** Receives the first failure to fix, once it has been printed. */
  onFirstFailure?: (failure: ExplainedResult) => void;
  /**
   * Set if the caller offers keystrokes instead of commands, as watch mode does, and prints no summary after a failure.
   * It receives the first test to fix, once that has been printed with the details of its lab step.
   */
  guide?: ((first: ExplainedResult) => void) | undefined;
  /** Whether a key opens the timeline, so that the screen needn't name its file. */
  hasTimelineKey?: boolean | undefined;
  /** Returns the first `todo` of a lab part that is still in the submission's source. */
  gapIn?: (lab: string) => ReachedGap | undefined;
  /** Returns a `todo` of any lab part that this failure's run needed, although it didn't reach it. */
  gapBehind?: (failure: ExplainedResult) => ReachedGap | undefined;
}

/** The minimum number of rows for a failure, however many lab parts and notices share its screen. */
const FAILURE_ROWS_MIN = 8;
/** On a terminal with fewer rows than this, the lab step's details are left out to make room for the failure. */
const DETAILS_HEIGHT_MIN = 16;

/** Prints the first failure to fix as soon as it is known, and the other results at the requested level of detail. */
export class TerminalReport {
  private readonly progressLine: Progress;
  private readonly width: number;
  private readonly height: number;
  /** Whether the report is in one-screen mode. */
  private readonly isBrief: boolean;
  /** The rows that name the first failure's lab step and test. */
  readonly headlines: Shown[] = [];
  /** The results of the lab part that is running. */
  private partResults: ExplainedResult[] = [];
  /** The lab part whose table was printed last. */
  private labOfLastTable: string | undefined;
  /** The failed or not-started test to fix first, once it has been printed. */
  private first: ExplainedResult | undefined;
  /** The tokens of the failures that were printed. */
  private readonly printedTokens = new Set<string | undefined>();
  /** The tokens of the runs whose scenario's prints were shown. */
  private readonly tokensWithOutput = new Set<string>();
  /** The number of lab parts that passed. Each uses one row of the screen. */
  private partsPassed = 0;
  /** The rows that a small terminal has for the summary, below the first failure's diagnosis and code. */
  private summaryRows = Infinity;
  protected heldWarnings: readonly Problem[] = [];
  /** Whether the next text needs no blank line before it. */
  private isAfterBlankLine = true;

  constructor(private readonly options: TerminalOptions) {
    this.progressLine = options.progress ?? noProgress;
    this.width = options.width ?? WIDTH;
    this.height = options.height ?? Infinity;
    this.isBrief = options.rowsTaken !== undefined && !options.verbose && !options.printsAll;
  }

  get firstToFix(): ExplainedResult | undefined {
    return this.first;
  }

  /** Whether the report has printed the only failure that it shows, and merely counts the remaining results. */
  protected get isOnlyCounting(): boolean {
    return this.isBrief && this.first !== undefined;
  }

  progress(done: number, total: number): void {
    if (this.options.guide === undefined || this.first === undefined) this.progressLine.update(done, total);
  }

  problems(problems: readonly Problem[]): void {
    const { impl, paint } = this.options;
    const rows = this.isBrief ? this.freeRows(FAILURE_ROWS) : Infinity;
    this.print(renderProblems(problems, impl, paint, this.width, rows));
  }

  /** Stores warnings, to be printed with the first failure if there is one. */
  warnings(warnings: readonly Problem[]): void {
    this.heldWarnings = warnings;
  }

  /** Prints a failure without waiting for its test to finish, and treats it as the first failure to fix. */
  early(failure: ExplainedResult): void {
    if (this.first !== undefined) return;
    this.printScenarioOutput(failure);
    this.printFirst(failure);
  }

  /** Prints what a student's own scenario has printed, once for each run. */
  private printScenarioOutput({ runs }: ScenarioResult): void {
    for (const { token, printed } of runs) {
      if (printed === undefined || this.tokensWithOutput.has(token)) continue;
      this.tokensWithOutput.add(token);
      this.labOfLastTable = undefined;
      this.paragraph(renderScenarioOutput(token, printed, this.options.paint));
    }
  }

  /** Receives one result. Results must arrive in the order of the tests. */
  result(result: ExplainedResult): void {
    if (result.lab !== this.partResults[0]?.lab) this.closePart();
    this.partResults.push(result);
    if (!this.isOnlyCounting) this.printScenarioOutput(result);
    if (result.verdict === "pass" && !this.isBrief) this.reportPass(result);
    this.printFirstIfKnown(this.options.printsAll === true);
    if (result.verdict === "fail" && this.options.printsAll && !this.hasPrinted(result)) this.reportFailure(result);
  }

  /** Prints the counterexample that was found for a failure. */
  reportSmaller({ shown: run, smaller }: ScenarioResult): void {
    if (this.isBrief || smaller === undefined) return;
    const heading = line`A counterexample for ${shortToken(run!.token)}:`;
    this.paragraph(paragraph([heading, smallerLine(smaller, this.options.impl)]));
  }

  hasPrinted({ shown: run }: ScenarioResult): boolean {
    return this.printedTokens.has(run?.token);
  }

  /** Prints the output held back until the end of a lab part. In one-screen mode, passed tests wait until `end`. */
  endPart(): void {
    if (this.first === undefined) this.printFirstIfKnown(true);
    else if (this.options.printsAll && this.partResults.includes(this.first)) this.chooseAmongPrinted();
    if (!this.isBrief) this.closePart();
  }

  /** Finishes the report. `note` is printed before the summary. */
  end(suite: SuiteResult, note?: Shown): void {
    this.endPart();
    const options = { ...this.options, first: this.first };
    const isAfterFailure = this.isOnlyCounting;
    const summary = suite.scenarios.length === 0 || isAfterFailure ? [] : [renderSummary(suite, options)];
    const warnings = isAfterFailure
      ? []
      : renderSuiteWarnings(suite, options.impl, this.width, options.printsAll).map(options.paint.doubt);
    const untried = this.first === undefined ? describeUntriedLocks(suite, options.printsAll) : [];
    const below = [...warnings, ...untried, ...(note === undefined ? [] : [note]), ...summary];
    this.closePart(below);
    for (const text of below) this.paragraph(text);
    if (isAfterFailure) this.print(renderBriefSummary(suite, options, this.summaryRows));
    if (suite.fault !== undefined) this.fault(suite.fault, suite.faultCause);
    this.labOfLastTable = undefined;
    this.progressLine.clear();
  }

  fault(text: string, cause?: SuiteResult["faultCause"]): void {
    this.paragraph(this.options.paint.bad(fitToWidth(faultLine(text, cause), this.width)));
  }

  /**
   * Prints the rest of a lab part's results. In one-screen mode, passed tests are shown only if no test failed.
   *
   * @param below the paragraphs that end the report; absent if another lab part follows
   */
  private closePart(below?: readonly Shown[]): void {
    this.printFirstIfKnown(true);
    const { partResults } = this;
    this.partResults = [];
    if (this.isOnlyCounting) return;
    const rest = partResults.filter((each) => each.verdict !== "pass" && !this.hasPrinted(each));
    const isGrouped = rest.length > 0 && !partResults.every(({ verdict }) => verdict === "not-started");
    const others = isGrouped ? [paragraph(groupedLines(rest, this.options.paint, this.width))] : [];
    const passed = partResults.filter(({ verdict }) => verdict === "pass");
    if (this.isBrief && passed.length > 0) this.printPassedBriefly(passed, below && [...others, ...below]);
    for (const text of others) this.paragraph(text);
  }

  /**
   * Lists a lab part's passed tests. The last part gets all the rows that `below` doesn't need; earlier parts get one
   * each.
   */
  private printPassedBriefly(passed: readonly ScenarioResult[], below: readonly Shown[] | undefined): void {
    const { paint } = this.options;
    if (below === undefined) {
      this.partsPassed++;
      return this.print(passedCount(passed, paint));
    }
    // Each paragraph of `below` also needs a blank line above it.
    const rows = this.freeRows() - countRows(below, this.width) - below.length;
    this.paragraph(paragraph(passedTable(passed, rows, paint, this.options.numbers)));
  }

  /**
   * Prints the first failure to fix, if known. An optional test (one that is `beyond` the student's course) is chosen
   * only if no required test in its lab part fails.
   */
  private printFirstIfKnown(isPartComplete: boolean): void {
    if (this.first !== undefined) return;
    const first = this.firstInPart(isPartComplete);
    if (first !== undefined) this.printFirst(first);
  }

  private firstInPart(isPartComplete: boolean): ExplainedResult | undefined {
    const requiredTests = this.partResults.filter(
      ({ lab, scenario }) => !this.options.beyond?.(lab).includes(scenario),
    );
    const mayBeBeyond = isPartComplete || requiredTests.length === 0;
    return (
      firstToFix(requiredTests, isPartComplete) ??
      (mayBeBeyond ? firstToFix(this.partResults, isPartComplete) : undefined)
    );
  }

  /** With `printsAll`, failures appear in the order of the tests, and the summary names the one to fix first. */
  private chooseAmongPrinted(): void {
    this.first = this.firstInPart(true)!;
    if (this.first.verdict === "fail") this.options.onFirstFailure?.(this.first);
  }

  /**
   * If the lab part's first and most basic test fails, a remaining `todo` is mentioned too, even though no run reached
   * it.
   */
  private gapBefore(first: ExplainedResult): ReachedGap | undefined {
    if (first.verdict === "not-started") return first.shown?.violation;
    const inPart = this.partResults.at(0)?.verdict === "fail" ? this.options.gapIn?.(first.lab) : undefined;
    return inPart ?? this.options.gapBehind?.(first);
  }

  private printFirst(first: ExplainedResult): void {
    const { impl, paint, guide } = this.options;
    this.first = first;
    const gap = this.gapBefore(first);
    const isGap = first.verdict === "not-started";
    const { width } = this;
    const gapText =
      gap === undefined
        ? []
        : [isGap ? notStartedText(gap, impl, createPaint(false), width) : gapReminder(gap, impl, width)];
    const warnings = this.heldWarnings.map((each) => renderWarnings([each], impl, this.width));
    const stepRows = this.printStep(first);
    if (gapText.length > 0 && (isGap || !this.isBrief)) this.paragraph(paragraph(gapText.map(paint.doubt)));
    if (isGap) return guide?.(first);
    if (this.isBrief) this.printFailureBriefly(first, gapText, warnings, stepRows);
    else this.reportFailure(first, warnings);
    this.options.onFirstFailure?.(first);
    guide?.(first);
  }

  /** Names the lab step that a test belongs to, right above its report. Returns the number of rows. */
  private printStep({ points, verdict, shown: run }: ExplainedResult): number {
    const { guide, paint } = this.options;
    if (!this.isBrief || run === undefined) return 0;
    // A saved run from an earlier failure has no points. It is replayed before the other tests, so its lab step needn't
    // be the earliest one that fails.
    const step = points > 0 ? stepHeading(run) : undefined;
    const heading = step ?? (guide && finalCheckHeading(run));
    if (heading === undefined) return 0;
    const hasRoom = verdict !== "fail" || this.height >= DETAILS_HEIGHT_MIN;
    const details = guide && step && hasRoom ? stepDetails(run) : [];
    this.headlines.push(...clipToRows([heading], 2, this.width).map(paint.strong));
    const rows = [...this.headlines, ...clipToRows(details, 3, this.width)];
    this.paragraph(paragraph(rows));
    this.isAfterBlankLine = true;
    return rows.length;
  }

  private reportPass(result: ScenarioResult): void {
    const { paint, verbose } = this.options;
    if (this.labOfLastTable !== result.lab) this.paragraph(paint.faint(tableHead(result.lab, this.options.numbers)));
    this.labOfLastTable = result.lab;
    const isLogged = verbose && result.shown !== undefined && result.trace !== undefined;
    const logs = isLogged ? collectServerOutput(traceOf(result.shown!, result.trace!)) : [];
    const skipped = describeSkippedSteps(result.shown).map((text) => fitToWidth(text, this.width));
    this.print(paragraph([passedLine(result, paint), ...skipped, ...logSection(logs, paint, this.width, Infinity)]));
  }

  private reportFailure(result: ExplainedResult, warnings?: readonly Shown[]): void {
    const isOnline = !isOwnResult(result) && (this.options.isOnline?.(result.lab) ?? false);
    const timeline = this.options.timelineOf?.(result);
    this.printHeading(result);
    const note = describeTest(result.shown!);
    if (note !== undefined) this.print(fitToWidth(line`  ${note}`, this.width));
    this.print(renderFailure(result.runReport!, { ...this.failureOptions(result), warnings, timeline, isOnline }));
    this.options.writeTimeline?.(result);
  }

  /**
   * Prints a shortened failure, leaving room for the summary that follows the last test. Warnings go next to the
   * diagnosis.
   */
  private printFailureBriefly(
    result: ExplainedResult,
    gap: readonly Shown[],
    warnings: readonly Shown[],
    rowsAbove: number,
  ): void {
    const { timelineOf, writeTimeline, rowsTaken, guide, hasTimelineKey } = this.options;
    const options = this.failureOptions(result);
    const page = hasTimelineKey ? undefined : pageLine(timelineOf?.(result), result);
    const offers = guide ? {} : this.suggestCommands(result);
    const minSummaryRows = guide ? 0 : briefSummaryRows(result, this.options);
    const headingRows = this.printHeading(result);
    this.headlines.push(...headingRows);
    const used = rowsAbove + headingRows.length + minSummaryRows;
    const rows = Math.min(this.height - used, Math.max(FAILURE_ROWS_MIN, FAILURE_ROWS - rowsTaken!() - used));
    const lines = renderBriefFailure(result.runReport!, { ...options, ...offers, gap, warnings, page }, rows);
    this.summaryRows = minSummaryRows + rows - countRows(lines, this.width);
    this.print(paragraph(lines));
    // Writing the page takes longer than the rest of the report, so it comes last.
    writeTimeline?.(result);
  }

  private suggestCommands(result: ExplainedResult): Pick<BriefOptions, "offers" | "shrinkOffer"> {
    const { hasHint, canShrink, impl } = this.options;
    const shrink = line`Counterexample: ${shrinkCommand(result.shown!.token, impl)}`;
    const isUseful = !isStepListRun(result.shown!) && isCopyable(shrink, this.width) && canShrink?.(result);
    return {
      offers: hasHint?.(result) ? [line`Hint: ${hintCommand()}`] : [],
      shrinkOffer: isUseful ? shrink : undefined,
    };
  }

  /** Prints a failure's heading, and returns its rows. */
  private printHeading({ title, lab, shown: run }: ExplainedResult): Shown[] {
    const number = this.options.numbers?.[lab];
    const partLabel = line`Lab ${labName(lab)}${number === undefined ? "" : line`, your Lab ${shownLine(number)}`}`;
    const { bad, doubt } = this.options.paint;
    const [label, painter] = isHarmless(run!) ? [line`WARNING`, doubt] : [line`FAILED`, bad];
    const headingRows = clipToRows(
      [line`${label}  ${failureName(title, run!)} (${partLabel}, seed ${run!.seed})`],
      3,
      this.width,
    );
    this.printedTokens.add(run!.token);
    this.labOfLastTable = undefined;
    this.paragraph(paragraph(headingRows.map(painter)));
    return headingRows.map(painter);
  }

  private failureOptions(result: ExplainedResult): FailureOptions {
    const { impl, paint } = this.options;
    return { impl, paint, smaller: result.smaller, width: this.width, codeContext: buildCodeContext(result) };
  }

  /** Returns how many of `all` rows are left after other output, and after the lines of the lab parts that passed. */
  private freeRows(all = SCREEN_ROWS): number {
    const above = this.partsPassed === 0 ? 0 : this.partsPassed + 1;
    return Math.min(this.height, all - this.options.rowsTaken!()) - above;
  }

  /** Prints text preceded by a blank line, unless it is the first output or a blank line was just printed. */
  private paragraph(text: Shown): void {
    this.print(this.isAfterBlankLine ? text : line`\n${text}`);
  }

  private print(text: Shown): void {
    this.progressLine.clear();
    this.options.write(line`${text}\n`);
    this.isAfterBlankLine = text.endsWith("\n");
  }
}
