/**
 * Hands a suite's seeds to its workers: the early runs, then each test's own with their retries, and then the spare
 * ones.
 */
import type { EarlyStep } from "../order/early-runs";
import type { RunReply } from "../child/child-messages";
import { longTestsBefore } from "../order/long-runs";
import { addSpareSeeds, type Tally } from "../order/tally";
import type { RoleJob } from "./options";

/** A run that is about to start. */
interface NextRun {
  tally: Tally;
  position: number;
  seed: number;
  early?: EarlyStep | undefined;
}

/** The runs that the workers share, and what they do with each. */
export interface Work {
  tallies: readonly Tally[];
  early: readonly EarlyStep[];
  eventWeight: number | undefined;
  /** Executes a seed. Returns undefined if the suite was canceled. */
  run(tally: Tally, seed: number): Promise<RunReply | undefined>;
  /** Called after each run. The worker waits for it. */
  afterRun(): Promise<void>;
  progress(done: number): void;
}

/** An early failure can't be reported until the type check ends, so one worker leaves its core to the check. */
export function workersAtFirst(jobs: number, early: readonly EarlyStep[]): number {
  return early.length === 0 ? jobs : Math.max(1, jobs - 1);
}

export class Workers {
  /** Set once an early run's result will stop the suite, so that further early runs would be wasted. */
  private isEarlyCut = false;
  private done = 0;

  constructor(
    private readonly work: Work,
    private readonly options: Pick<RoleJob, "jobs" | "endsAfter" | "takesSpares" | "needsOnlyScore">,
  ) {}

  /** Executes all runs. Seeds are handed out one at a time, so even a million seeds need no memory up front. */
  async runAll(typechecked: Promise<unknown> | undefined): Promise<void> {
    const { tallies, eventWeight } = this.work;
    await this.runRound(this.steps(), typechecked);
    while (addSpareSeeds(tallies, eventWeight)) await this.runRound(this.spareSteps(), undefined);
    for (const tally of tallies) tally.end();
  }

  private async runRound(
    steps: Iterator<NextRun, undefined>,
    typechecked: Promise<unknown> | undefined,
  ): Promise<void> {
    const { jobs } = this.options;
    const workers = Array.from({ length: jobs }, async (_, i) => {
      if (i >= workersAtFirst(jobs, this.work.early)) await typechecked;
      await this.runSteps(steps);
    });
    await Promise.all(workers);
  }

  /** Yields all runs in starting order. Each is taken only when a worker is free. */
  private *steps(): Generator<NextRun, undefined> {
    yield* this.earlySteps();
    for (const tally of this.work.tallies) {
      for (const long of longTestsBefore(tally, this.work.tallies, this.options.jobs)) {
        const first = long.take(0);
        if (first !== undefined) yield { tally: long, ...first };
      }
      for (let next = tally.take(); next !== undefined; next = tally.take()) yield { tally, ...next };
    }
  }

  /** Yields each test's next spare seed. The worker that runs it also runs the test's further ones. */
  private *spareSteps(): Generator<NextRun, undefined> {
    for (const tally of this.work.tallies) {
      const next = tally.take();
      if (next !== undefined) yield { tally, ...next };
    }
  }

  private *earlySteps(): Generator<NextRun> {
    for (const early of this.work.early) {
      const next = this.isEarlyCut || this.options.needsOnlyScore?.() ? undefined : early.tally.take(early.position);
      if (next === undefined) early.isDone = true;
      else yield { tally: early.tally, ...next, early };
    }
  }

  private async runSteps(steps: Iterator<NextRun, undefined>): Promise<void> {
    for (let step = steps.next().value; step !== undefined;) {
      const reply = await this.work.run(step.tally, step.seed);
      const further: NextRun | undefined = this.finish(step, reply);
      if (reply === undefined) return;
      await this.work.afterRun();
      step = further ?? steps.next().value;
    }
  }

  /** Records a step's reply. Returns its test's next step, if the test now needs a retry or a spare seed. */
  private finish({ tally, position, early }: NextRun, answer: RunReply | undefined): NextRun | undefined {
    const needsMore = tally.put(position, answer);
    const isRetried = needsMore && answer?.outcome.verdict === "pass";
    if (early !== undefined && !isRetried) Object.assign(early, { isDone: true, reply: answer });
    if (answer === undefined) return undefined;
    if (early !== undefined && this.options.endsAfter?.(tally.resultOf(answer))) this.isEarlyCut = true;
    this.forgoSparesIfLast(tally);
    this.work.progress(++this.done);
    return needsMore ? { tally, ...tally.take()!, early: isRetried ? early : undefined } : undefined;
  }

  /**
   * A suite that will stop at this test needs no spare seeds. Its tests end now, so that their results are reported.
   */
  private forgoSparesIfLast(tally: Tally): void {
    if (!this.options.takesSpares || !tally.isIdle || !this.options.endsAfter?.(tally.result())) return;
    for (const each of this.work.tallies) each.forgoSpares();
  }
}
