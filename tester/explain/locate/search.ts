/** What the searches for a failure's suspect share: the failure, its replay, and the way to run a locator. */
import type { Violation } from "../../laws/violation";
import { protocolIn } from "../../protocols/protocols";
import type { Fact } from "../diagnosis";
import type { Recording } from "../replay/recording";
import type { RunReport } from "../run-report";
import { RunCursor, type Suspect, type Locator } from "./run-cursor";

/**
 * In the report, `failure.origin` is the first broken rule, proven or guessed,
 * and `run.stalls` is set if the run fails only because the tester delayed single threads. A trace event of kind
 * "unmet" is a missed deadline.
 */
export abstract class Search {
  protected readonly violation: Violation;
  protected readonly hasProvenRule: boolean;
  protected readonly isRaft: boolean;

  constructor(
    protected readonly report: RunReport,
    protected readonly run: Recording,
  ) {
    this.violation = report.run.violation!;
    this.hasProvenRule = report.failure!.origin?.isCertain === true;
    this.isRaft = protocolIn(run.events).name === "raft";
  }

  protected get hasClients(): boolean {
    return this.run.events.some(({ kind }) => kind === "invoke");
  }

  /**
   * Runs a locator. A locator finds the right function far more often than the right line. So the report marks its line
   * with a caret only if the node is blocked there, or if the locator asserts that the step itself is the violation.
   */
  protected runLocator(
    locator: Locator | undefined,
    { nodes = [], at, ...more }: Omit<Fact, "kind" | "text">,
    repeats = false,
  ): Suspect {
    const { n, writeAt } = this.violation;
    const cursor = new RunCursor(this.run, { ...more, nodes, at: at ?? [n], writeAt, until: n, repeats });
    const step = locator?.(cursor);
    return step && { isUnmarked: !("kind" in step && step.kind === "wait"), ...step };
  }

  /** Returns the facts that have a locator, in the order of the locators. */
  protected factsFor(locators: Record<string, Locator>): Fact[] {
    return Object.keys(locators).flatMap(
      (kind) => this.report.diagnosis?.facts?.find((each) => each.kind === kind) ?? [],
    );
  }
}
