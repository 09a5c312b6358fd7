/**
 * Picks the failure that a student reads first, long before the suite ends. This affects no test's final result.
 *
 * A `Tally` tracks one test's runs. Its "twin" is a second tally that plays only the ordinary runs, without the audits
 * and walks that follow them. An "early run" is a seed that failed last time, and is played first (run-order.ts).
 *
 * After the first failure, one worker goes through the other tests' ordinary runs, to look for a simpler one. How long
 * it looks is counted in events, so the choice doesn't depend on the machine.
 *
 * A change to the code may break any lab step (a stage in the student's order of work). So the tests of earlier lab
 * steps always run again, although that delays a repeated failure.
 */
import { isFailedFollowUp } from "../../score/run";
import type { RunReply } from "../child/child-messages";
import type { ScenarioResult } from "../result";
import type { ScheduledEarlyRun } from "./early-runs";
import { twinsIn, type Round } from "./run-order";
import { Tally } from "./tally";

/** The suite's first failure, and the runs that may fail in a simpler way. */
export interface FailuresToChooseFrom {
  failure: ScenarioResult;
  /** Whether `failure` is an early run, which failed last time too. */
  isRepeated: boolean;
  /** Runs of the lab part's other tests, in order and without audits. Each is executed only when it is asked for. */
  others: AsyncIterable<ScenarioResult>;
}

/** Returns the failure to show, or undefined if the choice needs the tests' complete results. */
export type Chooser = (failures: FailuresToChooseFrom) => Promise<ScenarioResult | undefined>;

/** What the search needs from its suite. */
export interface SearchedSuite {
  rounds: readonly Round[];
  choose: Chooser | undefined;
  /** Executes a twin's seed, unless that has been done. Returns undefined if the suite was canceled. */
  run(twin: Tally, seed: number): Promise<RunReply | undefined>;
  /** Whether the suite stops at this result. */
  endsAfter(result: ScenarioResult): boolean;
  report(failure: ScenarioResult): Promise<void>;
}

/** The first failure in the order of the runs, and the tally that it belongs to. */
type LeadingFailure = Omit<FailuresToChooseFrom, "others"> & { tally: Tally };

/**
 * Whether a result can be the first failure. A twin's run that breaks only laws that the course's original tests don't
 * check can't be: it still gets its audits and walks, which may fail in a worse way.
 */
function isFailed({ isTwin }: Tally, { verdict, shown }: ScenarioResult): boolean {
  return verdict === "fail" && (!isTwin || !isFailedFollowUp(shown!));
}

/**
 * Watches the runs as they finish, and reports the first failure. The choice doesn't depend on the order in which they
 * finish.
 */
export class FirstFailure {
  private readonly ending = Promise.withResolvers<void>();
  /** Resolves when a failure has been reported, or it is known that none will be. */
  readonly ended = this.ending.promise;
  isOver = false;
  /** The early runs and the tests that aren't yet known to have no failure, in order. */
  private readonly unresolved: (ScheduledEarlyRun | Tally)[];
  /** Resolves at the next change to the list above, or to `isOver`. */
  private changed = Promise.withResolvers<void>();
  private isChoosing = false;
  private isReporting = false;

  constructor(private readonly suite: SearchedSuite) {
    this.unresolved = suite.rounds.flatMap(({ early, tallies }) => [...early, ...tallies]);
    if (suite.choose === undefined) this.end();
  }

  /** Resolves once a test's result may be reported: no early run is awaited, and no choice is under way. */
  async waitUntilSettled(): Promise<void> {
    const isEarly = (next: ScheduledEarlyRun | Tally | undefined): boolean =>
      next !== undefined && !(next instanceof Tally);
    while (!this.isOver && (this.isChoosing || isEarly(this.unresolved.at(0)))) await this.changed.promise;
  }

  /**
   * A worker awaits this after each run. The one that finds the failure thus lends its core and child process to the
   * choice. The others rest while the chosen failure is recorded and explained: they would slow that down, and once it
   * is shown, their runs need no traces, or aren't needed at all.
   */
  async afterRun(): Promise<void> {
    if (this.isReporting) return this.ended;
    if (this.isOver || this.isChoosing) return;
    const lead = this.findLead();
    if (lead === undefined) return this.wakeWaiting();
    this.isChoosing = true;
    const chosen = await this.suite.choose!({ ...lead, others: this.others(lead) });
    this.isReporting = true;
    if (chosen !== undefined) await this.suite.report(chosen);
    this.end();
  }

  /** Gives up the search. The results are then reported in order. */
  end(): void {
    this.isOver = true;
    this.ending.resolve();
    this.wakeWaiting();
  }

  private wakeWaiting(): void {
    this.changed.resolve();
    this.changed = Promise.withResolvers();
  }

  /** Returns the first early run or test that fails. Returns undefined until everything before it has ended. */
  private findLead(): LeadingFailure | undefined {
    for (; this.unresolved.length > 0 && !this.isOver; this.unresolved.shift()) {
      const [next] = this.unresolved;
      if (!(next instanceof Tally ? next.isIdle : next.isDone)) return undefined;
      const lead = next instanceof Tally ? this.findLeadInTest(next) : findLeadInEarlyRun(next);
      if (lead !== undefined) return lead;
    }
    return undefined;
  }

  /**
   * Returns a finished test's failure, if it has one. Gives up the search if the test reached unwritten code, or stops
   * the suite.
   */
  private findLeadInTest(tally: Tally): LeadingFailure | undefined {
    const result = tally.result();
    if (isFailed(tally, result)) return { tally, failure: result, isRepeated: false };
    // The twin broke only unchecked laws (see `isFailed`), so its test's full result decides later.
    if (tally.isTwin && result.shown !== undefined && isFailedFollowUp(result.shown)) return undefined;
    const isUnwritten = result.verdict === "not-started" && !isFailedFollowUp(result.shown!);
    if (isUnwritten || this.suite.endsAfter(result)) this.end();
    return undefined;
  }

  /** Yields the ordinary runs of the lab part's tests that come after the failure in its round. */
  private async *others({ tally: leadTally, failure }: LeadingFailure): AsyncGenerator<ScenarioResult> {
    const { suite, unresolved } = this;
    if (suite.endsAfter(failure)) return;
    for (const twin of twinsIn(suite.rounds)) {
      // Skip the tests that are already known to have no failure, the failed test itself, and other lab parts.
      const isOpen = unresolved.includes(leadTally.isTwin ? twin : twin.original!);
      if (!isOpen || twin.scenario === leadTally.scenario || twin.scenario.lab !== failure.lab) continue;
      for (const seed of twin.auditedSeeds) {
        const reply = await suite.run(twin, seed);
        if (reply === undefined) return;
        const result = twin.resultOf(reply);
        yield result;
        if (suite.endsAfter(result)) return;
        if (result.verdict !== "pass") break;
      }
    }
  }
}

function findLeadInEarlyRun({ tally, reply }: ScheduledEarlyRun): LeadingFailure | undefined {
  const failure = reply && tally.resultOf(reply);
  return failure && isFailed(tally, failure) ? { tally, failure, isRepeated: true } : undefined;
}
