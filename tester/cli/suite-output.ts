/**
 * Handles a suite's results for a command: explains each result, writes the files for each failure, and prints the
 * report.
 */
import { withRunReport } from "../explain/explain";
import { TerminalReport, type TerminalOptions } from "../report/terminal/terminal";
import { WIDTH } from "../report/terminal/width";
import type { ScenarioResult, SuiteResult } from "../run/result";
import { timelinePath, writeTimeline, type FailureFiles } from "./failure-files";
import { keepCoverage } from "./kept-coverage";
import { forgetFixed } from "./kept-failure";

export interface SuiteOutputOptions extends TerminalOptions {
  failures: FailureFiles;
}

export class SuiteOutput extends TerminalReport {
  private hasFailed = false;

  constructor(private readonly settings: SuiteOutputOptions) {
    super({
      ...settings,
      draw: (failure) => writeTimeline(failure, settings.impl, settings.failures),
      timelineOf: (failure) => timelinePath(failure, settings.impl, settings.failures.folder),
    });
  }

  override early(failure: ScenarioResult): void {
    super.early(withRunReport(failure));
  }

  scenario(result: ScenarioResult): void {
    this.hasFailed ||= result.verdict !== "pass";
    this.result(withRunReport(result));
  }

  /** Reports all problems and results of a suite that has already finished. */
  all({ problems, scenarios }: SuiteResult): void {
    if (problems.length > 0) this.problems(problems);
    for (const result of scenarios) this.scenario(result);
  }

  /** Reports how a failed run differs from other runs, and rewrites its timeline page to include the passing run. */
  override reportComparison(result: ScenarioResult): void {
    const explained = withRunReport(result);
    if (this.hasPrinted(result)) writeTimeline(explained, this.settings.impl, this.settings.failures);
    super.reportComparison(explained);
  }

  override end(suite: SuiteResult): void {
    this.endPart();
    const unrun = keepCoverage(suite, this.settings.width ?? WIDTH);
    super.end(suite, this.hasFailed ? undefined : unrun);
    forgetFixed(suite, this.settings.failures.folder);
  }

  /** Ends the report and discards the buffered results. */
  abandon(): void {
    this.settings.progress?.clear();
  }
}
