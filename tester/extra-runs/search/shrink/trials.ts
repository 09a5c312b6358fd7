/**
 * Plays the shrinker's lists of steps in place of a failed run, within a budget, and tells whether they fail in the
 * same way.
 */
import type { RunName } from "../../../course/run-name";
import { printStepListEdit } from "../../../engine/trace/edit";
import { isPlayable, parseStepList } from "../../../engine/trace/step-text";
import type { StepList } from "../../../engine/trace/steps";
import type { Violation } from "../../../laws/violation";
import type { RunReply, RunRequest } from "../../../run/child/child-messages";
import type { SearchPlan } from "../search";
import { Trace } from "../../../engine/trace/trace";

export interface ShrinkPlan extends Pick<SearchPlan, "run" | "budgets" | "progress"> {
  /** Ends the search like a spent budget. The smallest list so far is still confirmed. */
  signal?: AbortSignal;
}

/** Ends the search: the budget is spent, the user has stopped it, or a guess has run away. */
export class OutOfBudget extends Error {}

/** How long a guess's final check may take. If that has misled the search, the next limit applies. */
const STUCK_AFTER_MS = [2_500, 9_000];

export class Trials {
  runs = 0;
  private readonly limitsMs = [...STUCK_AFTER_MS];
  private readonly cache = new Map<string, StepList | undefined>();

  /** @param failure what a list must show. One lack of progress often leads to another, so they all count as one. */
  constructor(
    private readonly name: RunName,
    private readonly failure: Violation | "stuck",
    private readonly plan: ShrinkPlan,
  ) {}

  /** Returns the steps that applied, if the list seems to fail. @throws OutOfBudget */
  guess(list: StepList, seed: number): Promise<StepList | undefined> {
    const last = list.steps.at(-1);
    const mayEndEarly = this.failure === "stuck" && last?.kind === "check" && last.demand !== "calm";
    return this.play(list, seed, mayEndEarly ? this.limitsMs.at(0) : undefined);
  }

  /** Like {@link guess}, but the final check gets its whole time limit. */
  test(list: StepList, seed: number): Promise<StepList | undefined> {
    return this.play(list, seed, undefined);
  }

  /** Gives later guesses more time. */
  extendTimeLimit(): void {
    this.limitsMs.shift();
  }

  /** Plays a list in full and in fresh realms, whatever is left of the budget. Returns the run if it fails. */
  async confirm(list: StepList, seed: number): Promise<RunReply | undefined> {
    const reply = await this.run({
      ...this.name,
      seed,
      edits: printStepListEdit(list),
      trace: "always",
      runSize: true,
    });
    if (reply.outcome.verdict !== "fail" || reply.trace === undefined) return undefined;
    return this.failsAlike(reply, Trace.parse(reply.trace).events.at(-1)!.kind === "unmet") ? reply : undefined;
  }

  private async play(list: StepList, seed: number, stuckAfterMs: number | undefined): Promise<StepList | undefined> {
    const edits = printStepListEdit(list);
    const key = `${seed} ${stuckAfterMs} ${edits}`;
    if (this.cache.has(key)) return this.cache.get(key);
    if (!isPlayable(list, edits)) return undefined;
    const { budgets = [], signal } = this.plan;
    if (signal?.aborted || budgets.some(({ isSpent }) => isSpent)) throw new OutOfBudget();
    const reply = await this.run({ ...this.name, seed, edits, trace: "never", guess: { stuckAfterMs } });
    // A run that the watchdog has ended took seconds, and others like it would follow.
    if (reply.played === undefined) throw new OutOfBudget();
    const applied = this.failsAlike(reply, reply.played.isStuck) ? parseStepList(reply.played.applied) : undefined;
    this.cache.set(key, applied);
    return applied;
  }

  private async run(request: RunRequest): Promise<RunReply> {
    const reply = await this.plan.run(request);
    for (const budget of this.plan.budgets ?? []) budget.pay(reply);
    this.runs++;
    this.plan.progress?.(this.runs);
    return reply;
  }

  /** The law must be the same, and an exception must come from the same place. */
  private failsAlike({ outcome: { verdict, violation } }: RunReply, isStuck: boolean): boolean {
    const { failure } = this;
    if (failure === "stuck") return isStuck;
    if (verdict !== "fail" || violation?.law !== failure.law) return false;
    return violation.frames.length === 0 || violation.frames[0] === failure.frames[0];
  }
}
