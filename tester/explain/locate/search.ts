/** What the searches for a failure's suspect share: the failure, its replay, and the way to run a locator. */
import type { Violation } from "../../laws/violation";
import { protocolIn } from "../../protocols/protocols";
import type { Fact, Broken } from "../diagnosis";
import type { Cited } from "../finding";
import type { Recording } from "../replay/recording";
import type { RunReport } from "../run-report";
import { isKind } from "../search-lists";
import { RunCursor, type Suspect, type Locator } from "./run-cursor";

/** `run.stalls` in the report is set if the run fails only because the tester delayed single threads. */
export abstract class Search {
  protected readonly violation: Violation;
  /** The first broken rule, proven or guessed, if the report names one. */
  protected readonly rule: Broken | undefined;
  protected readonly hasProvenRule: boolean;
  /** Whether the violation is a missed deadline. */
  protected readonly isUnmet: boolean;
  protected readonly isRaft: boolean;

  constructor(
    protected readonly report: RunReport,
    protected readonly run: Recording,
  ) {
    this.violation = report.run.violation!;
    this.rule = report.failure?.origin && report.diagnosis?.broken[0];
    this.hasProvenRule = this.rule !== undefined && !this.rule.isHint;
    this.isUnmet = run.events.at(this.violation.n)?.kind === "unmet";
    this.isRaft = protocolIn(run.events).name === "raft";
  }

  protected get hasClients(): boolean {
    return this.run.events.some(isKind("invoke"));
  }

  /**
   * Runs a locator. A locator finds the right function far more often than the right line. So the report marks its line
   * with a caret only if the node is blocked there, or if the locator asserts that the hit itself is the violation.
   */
  protected runLocator(locator: Locator | undefined, { nodes = [], at, ...more }: Cited, repeats = false): Suspect {
    const { n } = this.violation;
    const cursor = new RunCursor(this.run, { ...more, nodes, at: at ?? [n], until: n, repeats });
    const hit = locator?.(cursor);
    return hit && { isUnmarked: !("kind" in hit && hit.kind === "wait"), ...hit };
  }

  /** Returns the facts that have a locator, in the order of the locators. */
  protected factsFor(locators: Record<string, Locator>): Fact[] {
    return Object.keys(locators).flatMap(
      (kind) => this.report.diagnosis?.facts?.find((each) => each.kind === kind) ?? [],
    );
  }
}
