/**
 * Records which steps of a list, such as a counterexample, applied in one run. If the list is only a guess that the
 * shrinker is trying, it also ends a hopeless run early.
 */
import type { Cluster } from "../../engine/cluster/verbs";
import { filterSteps, type Step, type StepList, type TimerStep } from "../../engine/trace/steps";
import type { Guess } from "../../run/child/child-messages";
import { sumBy } from "../../base/sum";

/** A guess whose timers have run without effect for this long has diverged from the run that it was made from. */
const WASTED_MAX_MS = 12_000;

export class Playback {
  /** Whether a guess ended because its final check took too long. */
  seemsStuck = false;
  /** The timer steps that have run without the effect that they waited for. */
  readonly ineffectiveTimerSteps: TimerStep[] = [];
  private readonly startedSteps: Step[] = [];
  private readonly skipped = new Set<number>();

  constructor(
    readonly list: StepList,
    private readonly guess?: Guess,
  ) {}

  /** Returns the step's number. */
  begin(step: Step): number {
    return this.startedSteps.push(step);
  }

  /** Replaces the current step by one that names the message that it found. */
  correct(step: Step): void {
    this.startedSteps[this.startedSteps.length - 1] = step;
  }

  skip(number: number): void {
    this.skipped.add(number);
  }

  /** Counts the current step as skipped, because the run ends before it does. */
  cutShort(): void {
    if (this.startedSteps.length > 0) this.skip(this.startedSteps.length);
  }

  /** In a passing run, this includes the timers that ran in vain, and the steps that never began. */
  skippedCount(hasFailed: boolean): number {
    return (
      this.skipped.size +
      (hasFailed ? 0 : this.ineffectiveTimerSteps.length + this.list.steps.length - this.startedSteps.length)
    );
  }

  /** The steps that applied before the run ended. */
  get applied(): StepList {
    return { ...this.list, steps: filterSteps(this.startedSteps, (_, at) => !this.skipped.has(at + 1)) };
  }

  get isHopeless(): boolean {
    return this.guess !== undefined && sumBy(this.ineffectiveTimerSteps, ({ withinMs }) => withinMs) > WASTED_MAX_MS;
  }

  /** Waits for the final check, or until a guess seems stuck. */
  untilStuck(cluster: Cluster, check: Promise<boolean>): Promise<boolean> {
    const ms = this.guess?.stuckAfterMs;
    if (ms === undefined) return check;
    const giveUp = async (): Promise<boolean> => {
      await cluster.sleep(ms);
      this.seemsStuck = true;
      return true;
    };
    return Promise.race([check, giveUp()]);
  }
}
