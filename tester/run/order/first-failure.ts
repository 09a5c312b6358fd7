/**
 * Finds the failure that a student reads first, long before the suite ends. This changes no finished test.
 *
 * After the first failure, one worker runs the other tests without audits, to look for a simpler one. Doing that from
 * the start would run a correct program's tests twice. The wait counts events, so the choice doesn't depend on the
 * machine.
 *
 * A change to the code may break any of a lab part's steps. So the earlier steps always run again, although that delays
 * a repeated failure.
 */
import { defer } from "../../base/deferred";
import type { RunReply } from "../child/child-messages";
import type { ScenarioResult } from "../result";
import type { EarlyStep } from "./early-runs";
import type { Tally } from "./tally";
import { isFailedFollowUp } from "../../score/run";

/** The suite's first failure, and the runs that may fail in a simpler way. */
export interface Candidates {
  failure: ScenarioResult;
  /** Whether `failure` is an early run, which failed last time too. */
  isRepeated: boolean;
  /** Runs of the lab part's other tests, in order and without audits. Each is executed only when it is asked for. */
  others: AsyncIterable<ScenarioResult>;
}

/** Returns the failure to show, or undefined if the choice needs the tests' complete results. */
export type Chooser = (candidates: Candidates) => Promise<ScenarioResult | undefined>;

/** What the search needs from its suite. */
export interface Searched {
  tallies: readonly Tally[];
  early: readonly EarlyStep[];
  choose: Chooser | undefined;
  /** The most seeds of each test that are tried. */
  seedsMax: number;
  /** Executes a seed without its audits and walks. Returns undefined if the suite was canceled. */
  runAlone(tally: Tally, seed: number): Promise<RunReply | undefined>;
  /** Whether the suite stops at this result. */
  endsAfter(result: ScenarioResult): boolean;
  report(failure: ScenarioResult): Promise<void>;
}

type LeadTest = Omit<Candidates, "others"> & { tally: Tally };

/** The choice doesn't depend on the order in which runs finish. */
export class FirstFailure {
  private readonly earlyRunsSeen = defer<void>();
  /** The number of leading tests that are known to have no failure. */
  private passed = 0;
  /** Set once a failure is known. It resolves when the chosen one has been reported. */
  private choosing: Promise<void> | undefined;

  constructor(private readonly suite: Searched) {
    if (suite.early.length === 0 || suite.choose === undefined) this.earlyRunsSeen.resolve();
  }

  /** Resolves once a test's result may be reported: no early run is awaited, and no choice is under way. */
  async waitUntilSettled(): Promise<void> {
    await this.earlyRunsSeen.promise;
    await this.choosing;
  }

  /**
   * A worker awaits this after each run. The one that finds the failure thus lends its core and child process to the
   * choice.
   */
  async afterRun(): Promise<void> {
    const { choose } = this.suite;
    if (choose === undefined || this.choosing !== undefined) return;
    const lead = this.lead();
    if (lead !== undefined) {
      this.choosing = this.chooseAndReport(lead, choose);
      await this.choosing;
    }
  }

  /**
   * Returns the first early run that fails, or else the first test. Returns undefined until everything before it has
   * ended.
   */
  private lead(): LeadTest | undefined {
    const { early, tallies } = this.suite;
    const step = early.find(({ isDone, reply }) => !isDone || reply?.outcome.verdict === "fail");
    if (step?.isDone === false) return undefined;
    this.earlyRunsSeen.resolve();
    if (step !== undefined) return { tally: step.tally, failure: step.tally.resultOf(step.reply!), isRepeated: true };
    for (; tallies[this.passed]?.isIdle; this.passed++) {
      const tally = tallies[this.passed];
      const result = tally.result();
      if (result.verdict === "not-started" && !isFailedFollowUp(result.shown!)) break;
      if (result.verdict === "fail") return { tally, failure: result, isRepeated: false };
      if (this.suite.endsAfter(result)) break;
    }
    return undefined;
  }

  private async chooseAndReport(lead: LeadTest, choose: Chooser): Promise<void> {
    const chosen = await choose({ ...lead, others: this.others(lead) });
    if (chosen !== undefined) await this.suite.report(chosen);
  }

  /** A test without points is optional, so it is no candidate. */
  private async *others({ tally: own, failure }: LeadTest): AsyncGenerator<ScenarioResult> {
    const { suite } = this;
    if (suite.endsAfter(failure)) return;
    for (const tally of suite.tallies.slice(this.passed)) {
      if (tally === own || tally.scenario.lab !== failure.lab || tally.scenario.points === 0) continue;
      for (const seed of tally.firstSeeds(suite.seedsMax)) {
        const reply = tally.ownRunOf(seed) ?? (await suite.runAlone(tally, seed));
        if (reply === undefined) return;
        const result = tally.resultOf(reply);
        yield result;
        if (suite.endsAfter(result)) return;
        if (result.verdict !== "pass") break;
      }
    }
  }
}
