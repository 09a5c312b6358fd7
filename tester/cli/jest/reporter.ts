/** The jest reporter for the labs. It prints the tester's usual output instead of jest's. */
import "../../load-course";
import type { Reporter, Test, TestCaseResult, TestResult } from "@jest/reporters";
import { line, shown } from "../../base/text/shown";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { watchOutput } from "../ending";
import { terminalReport } from "../output";
import { say } from "../say";
import type { SuiteOutput } from "../suite-output";
import { abortRequests, messages, REPORTED_PREFIX, type SuiteMessage } from "./channel";
import { reportChoice } from "./lab-options";

function reportOn(impl: string): SuiteOutput {
  return terminalReport(impl, reportChoice(process.env), { parts: 1 });
}

export default class LabReporter implements Pick<Reporter, "onTestCaseResult" | "onTestFileResult"> {
  private impl: string | undefined;
  private report = reportOn(DEFAULT_IMPL);
  private isAborting = false;

  constructor() {
    messages.subscribe((message) => this.onMessage(message as SuiteMessage));
    watchOutput(() => false);
    // Use `on`, not `once`: jest has no signal handler, so without ours a signal would end it before its child processes.
    process.on("SIGINT", () => this.onInterrupt());
    process.on("SIGTERM", () => this.onInterrupt());
  }

  /** Prints failures that the report doesn't cover: bad input, or an internal error. */
  onTestCaseResult(_test: Test, result: TestCaseResult): void {
    for (const message of result.failureMessages) {
      const text = message.replace(/^Error: /, "").replace(/(\n\s+at .*)+$/, "");
      if (!text.startsWith(REPORTED_PREFIX)) say(line`raftlab: ${shown(text)}`);
    }
  }

  onTestFileResult(_test: Test, { testExecError }: TestResult): void {
    if (testExecError !== undefined) this.report.fault(String(testExecError.stack ?? testExecError.message));
  }

  private onMessage(message: SuiteMessage): void {
    if (typeof message === "function") message(this.report);
    else this.begin(message.impl);
  }

  /** Starts a report for `impl`. All suites of a submission share one report, so that only one failure is shown in full. */
  private begin(impl: string): void {
    if (impl === this.impl) return;
    this.impl = impl;
    this.report = reportOn(impl);
  }

  private onInterrupt(): void {
    if (this.isAborting) process.exit(130);
    this.isAborting = true;
    abortRequests.publish(undefined);
  }
}
