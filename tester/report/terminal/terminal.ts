import type { Problem, ScenarioResult, SuiteResult, Violation } from "../../run/result";
import { fitted } from "./fitted";
import { line, paragraph, shown, shownLine, type Shown } from "../../base/text/shown";
import { accountFor, traceOf } from "../../explain/account";
import { failureText, logSection } from "../failure";
import { notStartedText } from "./not-started";
import { otherRulesLines } from "../other-rules";
import { printedIn } from "./server-logs";
import { problemsText, warningsText } from "../problems";
import { noProgress, type Progress } from "./progress";
import { simplestOf } from "../../explain/simplest";
import { summaryText, type SummaryOptions } from "./summary";
import { groupedLines, labName, passedLine, tableHead } from "./test-lines";
import { writeTimeline, type FailureFiles } from "../../cli/failure-files";
import { WIDTH } from "./width";

/** Where and how a report is printed. */
export interface TerminalOptions extends Pick<SummaryOptions, "after" | "impl" | "paint"> {
  write: (text: Shown) => void;
  /** Columns; 80 if absent. */
  width?: number;
  /** Show what the servers printed in runs that passed, too. */
  verbose: boolean;
  /** Tell every failure in full, as it comes. */
  tellsAll?: boolean | undefined;
  progress?: Progress;
  /** Whether the course has a playground with this lab part. */
  isOnline?: (lab: string) => boolean;
  /** For the timelines of failed runs. */
  failures: FailureFiles;
}

/** Nobody waits longer for a failure that is known already, and nobody waits longer for any line at all, ms. */
const FAILURE_HELD_MS = 15_000;
const ALL_HELD_MS = 60_000;

/**
 * Prints results: the simplest failure in full, a line for each test that passed, and a line for each other failure.
 *
 * Results are held back until their lab part has ended: only then is it known which failure is the simplest, and it stands
 * at the top. A long run prints what it knows earlier.
 */
export class TerminalReport {
  private readonly progressLine: Progress;
  private readonly width: number;
  /** The lab part whose results come, and the one whose table is the last that was printed. */
  private lab: string | undefined;
  private tabled: string | undefined;
  private held: ScenarioResult[] = [];
  private heldSinceMs = 0;
  /** The failure that was told in full. */
  private first: ScenarioResult | undefined;
  private doubts: readonly Problem[] = [];
  private isGapTold = false;
  /** What is printed next stands apart already. */
  private hasGap = true;

  constructor(private readonly options: TerminalOptions) {
    this.progressLine = options.progress ?? noProgress;
    this.width = options.width ?? WIDTH;
  }

  progress(done: number, total: number): void {
    const limitMs = this.held.some(({ verdict }) => verdict === "fail") ? FAILURE_HELD_MS : ALL_HELD_MS;
    const isLate = this.held.length > 0 && performance.now() - this.heldSinceMs > limitMs;
    if (isLate && this.first === undefined) this.tellHeld();
    this.progressLine.update(done, total);
  }

  problems(problems: readonly Problem[]): void {
    this.print(problemsText(problems, this.options.impl, this.options.paint, this.width));
  }

  /** Likely mistakes, which are told if a test fails. */
  warnings(warnings: readonly Problem[]): void {
    this.doubts = warnings;
  }

  scenario(result: ScenarioResult): void {
    if (result.lab !== this.lab) this.tellHeld();
    this.lab = result.lab;
    const isFirstFailure = result.verdict === "fail" && this.held.every(({ verdict }) => verdict !== "fail");
    if (this.held.length === 0 || isFirstFailure) this.heldSinceMs = performance.now();
    if (result.verdict === "pass" && this.first !== undefined) this.passed(result);
    else if (result.verdict === "fail" && this.options.tellsAll) this.failed(result);
    else this.held.push(result);
  }

  /** A result that was told already has been compared with other runs. */
  compared(result: ScenarioResult): void {
    this.held = this.held.map((each) => (each.shown?.token === result.shown?.token ? result : each));
  }

  end(suite: SuiteResult): void {
    this.tellHeld();
    const { after, impl, paint } = this.options;
    if (this.first !== undefined && this.doubts.length > 0)
      this.paragraph(paint.doubt(warningsText(this.doubts, impl, this.width)));
    if (suite.scenarios.length > 0) this.paragraph(summaryText(suite, { after, impl, paint, first: this.first }));
    if (suite.fault !== undefined) this.fault(suite.fault);
    this.tabled = undefined;
    this.progressLine.clear();
  }

  /** An error of the kit's own. */
  fault(text: string): void {
    const words = line`tester: an error in raftlab, not in your code: ${shown(text)}`;
    this.paragraph(this.options.paint.bad(fitted(words, this.width)));
  }

  /** Tells what is held back. */
  tellHeld(): void {
    const { held } = this;
    this.held = [];
    const simplest = this.first === undefined ? simplestOf(held) : undefined;
    const others = held.filter((each) => each !== simplest);
    if (simplest !== undefined) this.failed(simplest, others);
    for (const each of others.filter(({ verdict }) => verdict === "pass")) this.passed(each);
    const rest = others.filter(({ verdict }) => verdict !== "pass");
    const gap = rest.find(({ verdict }) => verdict === "not-started")?.shown?.violation;
    const isUntouched = rest.length === held.length && rest.every(({ verdict }) => verdict === "not-started");
    if (rest.length > 0 && !isUntouched)
      this.paragraph(paragraph(groupedLines(rest, this.options.paint, this.width, this.first)));
    if (gap !== undefined && !this.isGapTold) this.gap(gap);
  }

  /** What to write first. */
  private gap(violation: Violation): void {
    const { impl, paint } = this.options;
    this.paragraph(notStartedText(violation, impl, paint, this.width));
    this.isGapTold = true;
  }

  private passed(result: ScenarioResult): void {
    const { paint, verbose } = this.options;
    if (this.tabled !== result.lab) this.paragraph(paint.faint(tableHead(result.lab)));
    this.tabled = result.lab;
    const isLogged = verbose && result.shown !== undefined && result.trace !== undefined;
    const logs = isLogged ? printedIn(traceOf(result.shown!, result.trace!)) : [];
    this.print(paragraph([passedLine(result, paint), ...logSection(logs, paint, this.width, Infinity)]));
  }

  private failed(result: ScenarioResult, others: readonly ScenarioResult[] = []): void {
    const { impl, paint, failures } = this.options;
    this.first ??= result;
    this.tabled = undefined;
    const timeline = writeTimeline(result, impl, failures);
    const { title, smaller, contrast, shown: run } = result;
    const head = line`FAILED  ${shownLine(title)} (Lab ${labName(result.lab)}, seed ${run!.seed})`;
    const isOnline = this.options.isOnline?.(result.lab);
    const options = { impl, paint, timeline, smaller, contrast, isOnline, width: this.width };
    this.otherRules(result, others);
    this.paragraph(paint.bad(fitted(head, this.width)));
    this.print(failureText(accountFor(run!, result.trace), options));
  }

  private otherRules(told: ScenarioResult, others: readonly ScenarioResult[]): void {
    const failed = others.filter(({ verdict }) => verdict === "fail");
    const [first, ...accounts] = [told, ...failed].map(({ shown: run, trace }) => accountFor(run!, trace));
    const lines = otherRulesLines(first, accounts);
    if (lines.length > 0) this.paragraph(paragraph(lines.map((each) => fitted(each, this.width))));
  }

  /** With a blank line before it, unless there is one or nothing. */
  private paragraph(text: Shown): void {
    this.print(this.hasGap ? text : line`\n${text}`);
  }

  private print(text: Shown): void {
    this.progressLine.clear();
    this.options.write(line`${text}\n`);
    this.hasGap = text.endsWith("\n");
  }
}
