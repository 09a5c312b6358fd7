/**
 * Handles a suite's results for a command: explains each result, writes the files for each failure, and prints the
 * report. The base class does the printing. Its `firstToFix` is the failure that the student is shown in full, once
 * there is one. A saved run is one that failed in an earlier command, and is replayed before the tests.
 */
import { line, paragraph, shownLine, type Shown } from "../base/text/shown";
import { withRunReport, type ExplainedResult } from "../explain/explain";
import { clipToRows } from "../report/terminal/rows";
import { TerminalReport, type TerminalOptions } from "../report/terminal/terminal";
import { waitLine } from "../report/terminal/wait-line";
import { WIDTH } from "../report/terminal/width";
import type { Wait } from "../run/child/long-wait";
import type { RunOutcome } from "../run/outcome";
import type { ScenarioResult, SuiteResult } from "../run/result";
import { timelinePath, writeTimeline, type FailureFiles } from "./failure-files";
import { saveCoverage } from "./saved-coverage";
import { savePerformance } from "./saved-performance";
import { deleteFixedFailures } from "./saved-failure";

export interface SuiteOutputOptions extends TerminalOptions {
  failures: FailureFiles;
  /** Returns what else to tell the student after a suite without a failure. */
  reminders?: (suite: SuiteResult) => Shown[];
}

const SAVED_RUN_NOTE = line`This run was kept from an earlier failure, and it fails with your code now.`;
const ONLY_SAVED_RUN_NOTE = line`This kept failure costs no points here, but the grader may find the same bug.`;

export class SuiteOutput extends TerminalReport {
  private hasFailed = false;
  /** What stands in place of the progress bar. */
  private note: "broken law" | "wait" | undefined;
  /** A run from an earlier command that still fails. */
  savedRunFailure: ScenarioResult | undefined;

  constructor(private readonly settings: SuiteOutputOptions) {
    super({
      ...settings,
      // While a saved run still fails, don't suggest the next lab part or a rehearsal.
      after: (lab) => (this.savedRunFailure === undefined ? settings.after?.(lab) : undefined),
      rehearsal: (labs) => (this.savedRunFailure === undefined ? (settings.rehearsal?.(labs) ?? []) : []),
      writeTimeline: (failure) => this.writeFailurePage(failure),
      timelineOf: (failure) => timelinePath(failure, settings.impl, settings.failures.folder),
    });
  }

  /**
   * Called when a failure's report must wait for a second build of the program. Names the broken law at once, in a row
   * that the report later replaces.
   */
  rebuilding({ lab, scenario, violation }: RunOutcome): void {
    if (this.firstToFix !== undefined || violation === undefined) return;
    const text = line`Broken law: ${shownLine(violation.title)}, in ${shownLine(lab)}/${shownLine(scenario)} …`;
    this.settings.progress?.note(clipToRows([text], 1, this.settings.width ?? WIDTH)[0]);
    this.note = "broken law";
  }

  /** Shows what a long wait is for in place of the progress bar, or removes that note if `wait` is undefined. */
  waiting(wait: Wait | undefined): void {
    const { progress, guide, width = WIDTH } = this.settings;
    // In `make watch`, the failure and the keys are already on the screen, and the suite goes on silently.
    if (guide !== undefined && this.firstToFix !== undefined) return;
    // The row names a broken law whose report is still to come. Only the wait for that run's recording may replace it.
    if (this.note === "broken law" && this.firstToFix === undefined && wait?.stage !== "recording") return;
    if (wait !== undefined) progress?.note(waitLine(wait, width));
    else if (this.note === "wait") progress?.clear();
    this.note = wait && "wait";
  }

  override early(failure: ScenarioResult): void {
    super.early(withRunReport(failure));
  }

  /**
   * Receives a saved run from an earlier command that still fails. In a one-screen report it is shown at once. In a
   * long report it comes last, where it won't scroll away.
   */
  savedRuns(failure: ScenarioResult): void {
    if (this.savedRunFailure !== undefined || this.firstToFix !== undefined) return;
    this.savedRunFailure = failure;
    this.hasFailed = true;
    if (!this.isLongReport) this.early(failure);
  }

  private writeFailurePage(failure: ExplainedResult): string | undefined {
    return writeTimeline({ ...failure, warnings: this.heldWarnings }, this.settings.impl, this.settings.failures);
  }

  private get isLongReport(): boolean {
    return this.settings.verbose || this.settings.printsAll === true;
  }

  scenario(result: ScenarioResult): void {
    this.hasFailed ||= result.verdict !== "pass";
    // Remove any note about a broken law or a wait. This failure's report may be held back, and the progress bar must
    // then return.
    if (result.verdict === "fail" && this.firstToFix === undefined) {
      this.settings.progress?.clear();
      this.note = undefined;
    }
    this.result(this.isOnlyCounting ? { ...result, runReport: undefined } : withRunReport(result));
  }

  /** Reports all problems and results of a suite that has already finished. */
  all({ problems, scenarios }: SuiteResult): void {
    if (problems.length > 0) this.problems(problems);
    for (const result of scenarios) this.scenario(result);
  }

  override end(suite: SuiteResult): void {
    this.endPart();
    const coverageNote = saveCoverage(suite, this.settings.width ?? WIDTH);
    const page = savePerformance(suite);
    const notes = this.hasFailed ? [] : [coverageNote ?? [], this.settings.reminders?.(suite) ?? [], page ?? []].flat();
    super.end(suite, notes.length === 0 ? undefined : paragraph(notes));
    if (this.savedRunFailure !== undefined) this.reportSavedRunFailure(this.savedRunFailure, suite);
    this.tidyUp(suite);
  }

  /** Deletes the files of failures that are fixed or old. */
  tidyUp(suite: SuiteResult): void {
    deleteFixedFailures(suite, this.settings.failures.folder, this.savedRunFailure?.shown?.token);
  }

  private reportSavedRunFailure(failure: ScenarioResult, { scenarios }: SuiteResult): void {
    if (this.isLongReport) {
      if (this.hasPrinted(failure)) return;
      this.settings.write(line`\n`);
      // A second report prints the saved run in full. It must not become the last failure shown, because `fixed` and
      // `hint` should use the one that the summary says to fix first.
      new SuiteOutput({ ...this.settings, ...(this.firstToFix && { onFirstFailure: () => undefined }) }).early(failure);
    }
    const doTestsPass = scenarios.every(({ verdict }) => verdict === "pass");
    this.settings.write(line`${doTestsPass ? ONLY_SAVED_RUN_NOTE : SAVED_RUN_NOTE}\n`);
  }

  /** Ends the report and discards the buffered results. */
  abandon(): void {
    this.settings.progress?.clear();
  }
}
