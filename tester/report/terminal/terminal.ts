/**
 * Prints the results of a test suite to the terminal as they arrive. By default it shows only the first failure to fix,
 * and fits the whole report on one screen. The caller supplies the explanations, and this module writes no files.
 *
 * A part is a lab part, such as 2A, and a lab step is one step of its suggested order of work. A gap is a `todo` call
 * in the starter code; a test that reaches one is "not-started". A result's `shown` run is the one that its report is
 * about.
 */
import type { Problem, ScenarioResult, SuiteResult } from "../../run/result";
import { faultLine } from "./fault-text";
import { fitToWidth, WIDTH } from "./wrap";
import { line, paragraph, type Shown } from "../../base/text/shown";
import { firstToFix } from "../../explain/first-to-fix";
import { traceOf } from "../../explain/parsed-trace";
import type { ExplainedResult } from "../../explain/explain";
import { logSection, smallerLine } from "../failure-sections";
import { shortToken } from "../run-commands";
import { FailurePrinter, type ScreenEnding } from "./failure-printer";
import { gapReminder, notStartedText } from "./not-started";
import type { TerminalOptions } from "./options";
import { createPaint } from "./paint";
import { Printer } from "./printer";
import { renderScenarioOutput, collectServerOutput } from "./server-logs";
import { renderProblems, renderWarnings } from "../problems";
import { renderSuiteWarnings, describeUntriedLocks } from "../run-warnings";
import { noProgress } from "./progress";
import { FAILURE_ROWS, countRows, SCREEN_ROWS } from "./rows";
import { renderBriefSummary, renderSummary } from "./summary";
import { groupedLines } from "./failed-tests";
import { passedCount, passedLine, passedTable, tableHead } from "./test-lines";
import { describeSkippedSteps } from "../narrative/whole-run";

export type { TerminalOptions } from "./options";

/**
 * A command calls `early` at most once, `result` for each test, `endPart` after each lab part, and then `end`. There
 * are three levels of detail:
 *
 * - One screen (`isBrief`): the first failure to fix, after which results are only counted. Or else the passed tests.
 * - Long: each passed test as it arrives, the first failure to fix in full, and a list of the others.
 * - Long with `printsAll`: every failure in full.
 *
 * If a screen's failure has `canInspect`, only its verdict is printed, and the caller adds the rest by `finishFirst`.
 */
export class TerminalReport {
  private readonly printer: Printer;
  private readonly failures: FailurePrinter;
  private readonly width: number;
  private readonly height: number;
  /** Whether the report is in one-screen mode. */
  private readonly isBrief: boolean;
  /** The results of the lab part that is running. */
  private partResults: ExplainedResult[] = [];
  /** The lab part whose table was printed last. */
  private labOfLastTable: string | undefined;
  /** The failed or not-started test to fix first, once it has been printed. */
  private first: ExplainedResult | undefined;
  /** Set while the first failure's screen has only its verdict. */
  private endScreen: ScreenEnding | undefined;
  /** The tokens of the failures that were printed. */
  private readonly printedTokens = new Set<string | undefined>();
  /** The tokens of the runs whose scenario's prints were shown. */
  private readonly tokensWithOutput = new Set<string>();
  /** The number of lab parts that passed. Each uses one row of the screen. */
  private partsPassed = 0;
  /** The rows that a small terminal has for the summary, below the first failure's diagnosis and code. */
  private summaryRows = Infinity;
  protected heldWarnings: readonly Problem[] = [];

  constructor(private readonly options: TerminalOptions) {
    this.printer = new Printer(options.write, options.progress ?? noProgress);
    this.width = options.width ?? WIDTH;
    this.height = options.height ?? Infinity;
    this.isBrief = options.rowsTaken !== undefined && !options.verbose && !options.printsAll;
    this.failures = new FailurePrinter(this.printer, { ...options, width: this.width, height: this.height });
  }

  get firstToFix(): ExplainedResult | undefined {
    return this.first;
  }

  /** The failure whose verdict is on the screen, until `finishFirst` adds the rest. */
  protected get unfinished(): ExplainedResult | undefined {
    return this.endScreen && this.first;
  }

  /** The rows that name the first failure's lab step and test. */
  get headlines(): readonly Shown[] {
    return this.failures.headlines;
  }

  /** Whether the report has printed the only failure that it shows, and merely counts the remaining results. */
  protected get isOnlyCounting(): boolean {
    return this.isBrief && this.first !== undefined;
  }

  progress(done: number, total: number): void {
    if (this.options.guide === undefined || this.first === undefined) this.printer.progress.update(done, total);
  }

  problems(problems: readonly Problem[]): void {
    const { impl, paint } = this.options;
    const rows = this.isBrief ? this.freeRows(FAILURE_ROWS) : Infinity;
    this.printer.print(renderProblems(problems, impl, paint, this.width, rows));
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

  /** Prints what is left of the first failure. `inspected` is its result, with the replay if there is one. */
  finishFirst(inspected: ExplainedResult): void {
    this.summaryRows = this.endScreen?.(inspected) ?? Infinity;
    this.endScreen = undefined;
    this.first = inspected;
    this.options.guide?.(inspected);
  }

  /** Prints what a student's own scenario has printed, once for each run. */
  private printScenarioOutput({ runs }: ScenarioResult): void {
    for (const { token, printed } of runs) {
      if (printed === undefined || this.tokensWithOutput.has(token)) continue;
      this.tokensWithOutput.add(token);
      this.labOfLastTable = undefined;
      this.printer.paragraph(renderScenarioOutput(token, printed, this.options.paint));
    }
  }

  /** Receives one result. Results must arrive in the order of the tests. */
  result(result: ExplainedResult): void {
    if (result.lab !== this.partResults[0]?.lab) this.closePart();
    this.partResults.push(result);
    if (!this.isOnlyCounting) this.printScenarioOutput(result);
    if (result.verdict === "pass" && !this.isBrief) this.reportPass(result);
    this.printFirstIfKnown(this.options.printsAll === true);
    if (result.verdict === "fail" && this.options.printsAll && !this.hasPrinted(result)) this.printInFull(result);
  }

  /** Prints the counterexample that was found for a failure. */
  reportSmaller({ shown: run, smaller }: ScenarioResult): void {
    if (this.isBrief || smaller === undefined) return;
    const heading = line`A counterexample for ${shortToken(run!.token)}:`;
    this.printer.paragraph(paragraph([heading, smallerLine(smaller, this.options.impl)]));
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
    if (this.isOnlyCounting) this.endScreenWithSummary(suite, note);
    else this.endWithResults(suite, note);
    if (suite.fault !== undefined) this.fault(suite.fault, suite.faultCause);
    this.labOfLastTable = undefined;
    this.printer.progress.clear();
  }

  /** Ends a one-screen report of a failure, with what fits of the summary. */
  private endScreenWithSummary(suite: SuiteResult, note: Shown | undefined): void {
    this.partResults = [];
    if (note !== undefined) this.printer.paragraph(note);
    this.printer.print(renderBriefSummary(suite, { ...this.options, first: this.first }, this.summaryRows));
  }

  /** Ends any other report, with the last lab part's results, the warnings and the whole summary. */
  private endWithResults(suite: SuiteResult, note: Shown | undefined): void {
    const { impl, paint, printsAll } = this.options;
    const below = [
      ...renderSuiteWarnings(suite, impl, this.width, printsAll).map(paint.doubt),
      ...(this.first === undefined ? describeUntriedLocks(suite, printsAll) : []),
      ...(note === undefined ? [] : [note]),
      ...(suite.scenarios.length === 0 ? [] : [renderSummary(suite, { ...this.options, first: this.first })]),
    ];
    this.closePart(below);
    for (const text of below) this.printer.paragraph(text);
  }

  fault(text: string, cause?: SuiteResult["faultCause"]): void {
    this.printer.paragraph(this.options.paint.bad(fitToWidth(faultLine(text, cause), this.width)));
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
    for (const text of others) this.printer.paragraph(text);
  }

  /**
   * Lists a lab part's passed tests. The last part gets all the rows that `below` doesn't need; earlier parts get one
   * each.
   */
  private printPassedBriefly(passed: readonly ScenarioResult[], below: readonly Shown[] | undefined): void {
    const { paint } = this.options;
    if (below === undefined) {
      this.partsPassed++;
      return this.printer.print(passedCount(passed, paint));
    }
    // Each paragraph of `below` also needs a blank line above it.
    const rows = this.freeRows() - countRows(below, this.width) - below.length;
    this.printer.paragraph(paragraph(passedTable(passed, rows, paint, this.options.numbers)));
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

  private printFirst(first: ExplainedResult): void {
    this.first = first;
    if (this.isBrief) this.failures.printStep(first);
    if (first.verdict === "not-started") return this.printNotStarted(first);
    this.options.onFirstFailure?.(first);
    const gap = this.remindOfGap(first);
    const warnings = this.heldWarnings.map((each) => renderWarnings([each], this.options.impl, this.width));
    if (this.isBrief) {
      this.markPrinted(first);
      this.endScreen = this.failures.beginScreen(first, { gap, warnings });
    } else {
      this.printDoubts(gap);
      this.printInFull(first, warnings);
    }
    if (this.endScreen === undefined || !first.canInspect) this.finishFirst(first);
  }

  private printNotStarted(first: ExplainedResult): void {
    const gap = first.shown?.violation;
    if (gap !== undefined) this.printDoubts([notStartedText(gap, this.options.impl, createPaint(false), this.width)]);
    this.options.guide?.(first);
  }

  /** Returns a reminder of a `todo` that no run reached, if this run needed it or the part's first test has failed. */
  private remindOfGap(first: ExplainedResult): Shown[] {
    const { impl, gapIn, gapBehind } = this.options;
    const gap = (this.partResults.at(0)?.verdict === "fail" ? gapIn?.(first.lab) : undefined) ?? gapBehind?.(first);
    return gap === undefined ? [] : [gapReminder(gap, impl, this.width)];
  }

  private printDoubts(texts: readonly Shown[]): void {
    if (texts.length > 0) this.printer.paragraph(paragraph(texts.map(this.options.paint.doubt)));
  }

  private reportPass(result: ScenarioResult): void {
    const { paint, verbose } = this.options;
    if (this.labOfLastTable !== result.lab)
      this.printer.paragraph(paint.faint(tableHead(result.lab, this.options.numbers)));
    this.labOfLastTable = result.lab;
    const isLogged = verbose && result.shown !== undefined && result.trace !== undefined;
    const logs = isLogged ? collectServerOutput(traceOf(result.shown!, result.trace!)) : [];
    const skipped = describeSkippedSteps(result.shown).map((text) => fitToWidth(text, this.width));
    this.printer.print(
      paragraph([passedLine(result, paint), ...skipped, ...logSection(logs, paint, this.width, Infinity)]),
    );
  }

  private printInFull(failure: ExplainedResult, warnings?: readonly Shown[]): void {
    this.markPrinted(failure);
    this.failures.printInFull(failure, warnings);
  }

  private markPrinted({ shown: run }: ScenarioResult): void {
    this.printedTokens.add(run!.token);
    this.labOfLastTable = undefined;
  }

  /** Returns how many of `all` rows are left after other output, and after the lines of the lab parts that passed. */
  private freeRows(all = SCREEN_ROWS): number {
    const above = this.partsPassed === 0 ? 0 : this.partsPassed + 1;
    return Math.min(this.height, all - this.options.rowsTaken!()) - above;
  }
}
