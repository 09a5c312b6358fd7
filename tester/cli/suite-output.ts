/**
 * Handles a suite's results for a command: explains each result, writes the files for each failure, and prints the
 * report. The base class does the printing. Its `firstToFix` is the failure that the student is shown in full, once
 * there is one. A saved run is one that failed in an earlier command, and is replayed before the tests.
 */
import { line, paragraph, type Shown } from "../base/text/shown";
import { explainAtOnce, withRunReport, type ExplainedResult } from "../explain/explain";
import { TerminalReport, type TerminalOptions } from "../report/terminal/terminal";
import { waitLine } from "../report/terminal/wait-line";
import { WIDTH } from "../report/terminal/wrap";
import type { Wait } from "../run/child/long-wait";
import type { ScenarioResult, SuiteResult } from "../run/result";
import type { Inspect } from "../run/suite/options";
import { timelinePath, writeTimeline, type FailureFiles } from "./failure-files";
import { saveCoverage } from "./saved-coverage";
import { savePerformance } from "./saved-performance";
import { deleteFixedFailures } from "./saved-failure";

export interface SuiteOutputOptions extends TerminalOptions {
  failures: FailureFiles;
  /** Returns what else to tell the student after a suite without a failure. */
  reminders?: (suite: SuiteResult) => Shown[];
}

const FINDING_CODE = line`Finding the lines of code …`;
const SAVED_RUN_NOTE = line`This run was kept from an earlier failure, and it fails with your code now.`;
const ONLY_SAVED_RUN_NOTE = line`This kept failure costs no points here, but the grader may find the same bug.`;

export class SuiteOutput extends TerminalReport {
  private hasFailed = false;
  /** Whether a note about a wait stands in place of the progress bar. */
  private isWaiting = false;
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

  /** If a failure's verdict is on the screen, waits for its replay, and prints the rest unless it is canceled. */
  async addCode(inspect: Inspect, signal: AbortSignal | undefined): Promise<void> {
    const { unfinished } = this;
    if (unfinished === undefined) return;
    // Through a pipe, the verdict may reach the terminal only after the note.
    if (process.stdout.isTTY) this.settings.progress?.note(FINDING_CODE);
    const inspected = await inspect(unfinished);
    if (!signal?.aborted && this.unfinished !== undefined) this.finishFirst(withRunReport(inspected));
  }

  /** Shows what a long wait is for in place of the progress bar, or removes that note if `wait` is undefined. */
  waiting(wait: Wait | undefined): void {
    const { progress, guide, width = WIDTH } = this.settings;
    if (this.unfinished !== undefined) {
      if (wait?.stage === "recording") progress?.note(waitLine(wait, width));
      return;
    }
    // In `make watch`, the failure and the keys are already on the screen, and the suite goes on silently.
    if (guide !== undefined && this.firstToFix !== undefined) return;
    if (wait !== undefined) progress?.note(waitLine(wait, width));
    else if (this.isWaiting) progress?.clear();
    this.isWaiting = wait !== undefined;
  }

  override early(failure: ScenarioResult): void {
    super.early(explainAtOnce(failure));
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
    this.result(this.isOnlyCounting ? { ...result, runReport: undefined } : explainAtOnce(result));
  }

  /** Reports all problems and results of a suite that has already finished. */
  all({ problems, scenarios }: SuiteResult): void {
    if (problems.length > 0) this.problems(problems);
    for (const result of scenarios) this.scenario(result);
  }

  /** Prints what was held back, once the suite is over. A failure that is chosen only now gets no code. */
  flush(): void {
    this.endPart();
    if (this.unfinished !== undefined) this.finishFirst(withRunReport(this.unfinished));
  }

  override end(suite: SuiteResult): void {
    this.flush();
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
