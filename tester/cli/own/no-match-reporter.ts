/**
 * A reporter that makes jest fail if the requested name matches no test. By default, jest skips every test and
 * succeeds.
 */
import type { AggregatedResult, Reporter } from "@jest/reporters";
import { line } from "../../base/text/shown";
import { sayToStderr } from "../say";

export default class NoMatchReporter implements Pick<Reporter, "onRunComplete" | "getLastError"> {
  private error: Error | undefined;

  onRunComplete(_contexts: unknown, results: AggregatedResult): void {
    if (results.numPassedTests + results.numFailedTests + results.numFailedTestSuites > 0) return;
    const sentence = line`raftlab: None of your tests matches that name, so no test was run.`;
    this.error = new Error(sentence);
    sayToStderr(sentence);
  }

  getLastError(): Error | undefined {
    return this.error;
  }
}
