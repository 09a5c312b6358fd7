/** Handles a suite's results for a command: explains each result, writes the files for each failure, and prints the report. */
import { withAccount } from "../explain/explain";
import { TerminalReport, type TerminalOptions } from "../report/terminal/terminal";
import { WIDTH } from "../report/terminal/width";
import type { Problem, ScenarioResult, SuiteResult } from "../run/result";
import { writeTimeline, type FailureFiles } from "./failure-files";
import { keepCoverage } from "./kept-coverage";
import { forgetFixed } from "./kept-failure";

export interface SuiteOutputOptions extends TerminalOptions {
  failures: FailureFiles;
}

export class SuiteOutput {
  private readonly report: TerminalReport;
  private hasFailed = false;

  constructor(private readonly options: SuiteOutputOptions) {
    const { impl, failures } = options;
    this.report = new TerminalReport({ ...options, draw: (failure) => writeTimeline(failure, impl, failures) });
  }

  progress(done: number, total: number): void {
    this.report.progress(done, total);
  }

  problems(problems: readonly Problem[]): void {
    this.report.problems(problems);
  }

  warnings(warnings: readonly Problem[]): void {
    this.report.warnings(warnings);
  }

  /** Reports that a previously failing run has failed again, before its test has a result. */
  early(failure: ScenarioResult): void {
    this.report.early(withAccount(failure));
  }

  scenario(result: ScenarioResult): void {
    this.hasFailed ||= result.verdict !== "pass";
    this.report.result(withAccount(result));
  }

  /** Reports a failure's comparison with other runs, and rewrites its page to include the passing run. */
  compared(result: ScenarioResult): void {
    const explained = withAccount(result);
    if (this.report.hasTold(result)) writeTimeline(explained, this.options.impl, this.options.failures);
    this.report.compared(explained);
  }

  /** Prints the buffered results. */
  tellHeld(): void {
    this.report.endPart();
  }

  end(suite: SuiteResult): void {
    this.tellHeld();
    const unrun = keepCoverage(suite, this.options.width ?? WIDTH);
    this.report.end(suite, this.hasFailed ? undefined : unrun);
    forgetFixed(suite, this.options.failures.folder);
  }

  /** Ends the report and discards the buffered results. */
  abandon(): void {
    this.options.progress?.clear();
  }

  fault(text: string): void {
    this.report.fault(text);
  }
}
