/**
 * Turns a failed run into a counterexample: a short list of steps (deliver this message, fire that timer, crash this
 * server) that fails in the same way.
 *
 * 1. Write the failed trace as a list.
 * 2. If no such list fails, take one that keeps every step's time, shrink that, and try again to drop the times.
 * 3. Remove servers, clerks and runs of consecutive steps, then single steps, and then reduce the sizes.
 * 4. Confirm the result in full, with a fresh JavaScript context for each server.
 *
 * Once a list fails on several public seeds, a smaller one must fail on them too. Otherwise, it would come to rely on
 * lucky timeouts. A library such as fast-check can't do this shrinking, because only a run shows which steps still
 * apply.
 *
 * A guess must break the same law, or throw at the same place. All failures to make progress count as one. The budget
 * counts events, so every machine finds the same list. The exceptions are a guess that exceeds a limit on time or
 * memory, and the short search of `test --all`, which has a time limit.
 */
import { allowsServers, findScenario } from "../../../course/registry";
import type { RunName } from "../../../course/run-name";
import { consecutive } from "../../../course/tiers";
import { withWalk } from "../../walks/plan";
import { findStepList, filterEdits, parseEdits } from "../../../engine/trace/edit";
import type { EventOf, TraceEvent } from "../../../engine/trace/event";
import { isDelivery, type StepList } from "../../../engine/trace/steps";
import { Trace } from "../../../engine/trace/trace";
import type { RunReply } from "../../../run/child/child-messages";
import { missesRate, workOf } from "../../../run/outcome";
import { SearchBudget } from "../budget";
import { proposeLists, isListable, isStuck, type FailedRun } from "./first-lists";
import type { Pacing } from "./recorder";
import { PUBLIC_SEEDS, Shrinker, type FailingList } from "./shrinker";
import { OutOfBudget, Trials, type ShrinkPlan } from "./trials";

interface Counterexample {
  list: StepList;
  /** Its failed run, with the trace and the size. The outcome has its token. */
  reply: RunReply;
  /** The requests and replies that its steps deliver. */
  messages: number;
}

export interface ShrinkResult {
  /** The original run, with its trace and its size if it has them. */
  original: RunReply;
  counterexample?: Counterexample | undefined;
  /**
   * Why there is none. `no trace`: the run was killed or is too long. `own demand`: it missed a bound that holds only
   * in its test, such as one on speed. `not repeated`: no list that was tried fails in the same way.
   */
  whyNone?: "no failure" | "no trace" | "own demand" | "not repeated";
  runs: number;
  /** False if the search ended early. */
  isComplete: boolean;
}

/** The work, in events, that a typical machine does in a second. */
export const WORK_PER_SECOND = 100_000;

/** Writing, reading and playing this much of a list costs as much as an event. */
const CHARACTERS_PER_EVENT = 10;

/** The seeds on which a list without exact times is tried at first, besides the original one. */
const FIRST_SEEDS = [1, 2];
const ALL_SEEDS = consecutive(1, PUBLIC_SEEDS);

/** Returns a budget that counts work, so that every machine finds the same counterexample. */
export function shrinkBudget(work: number): SearchBudget {
  return new SearchBudget(work, {
    costOf: ({ outcome }) => workOf(outcome) + outcome.edits.length / CHARACTERS_PER_EVENT,
  });
}

/** It plays one run at a time. @throws GivenUp if the runs are canceled */
export async function shrinkRun(name: RunName, plan: ShrinkPlan): Promise<ShrinkResult> {
  const original = await plan.run({ ...name, trace: "unless passed", runSize: true });
  const none = { original, runs: 1, isComplete: true };
  if (original.outcome.verdict !== "fail") return { ...none, whyNone: "no failure" };
  if (missesRate(original.outcome)) return { ...none, whyNone: "own demand" };
  if (original.trace === undefined) return { ...none, whyNone: "no trace" };
  const { events } = Trace.parse(original.trace);
  const violation = original.outcome.violation!;
  if (!isListable({ events, violation })) return { ...none, whyNone: "own demand" };

  const trials = new Trials(name, isStuck(events) ? "stuck" : violation, plan);
  const search = new CounterexampleSearch(name, trials);
  let isComplete = true;
  try {
    await search.from({ events, violation });
  } catch (error) {
    if (!(error instanceof OutOfBudget)) throw error;
    isComplete = false;
  }
  const counterexample = await search.confirmed();
  return {
    original,
    counterexample,
    ...(!counterexample && { whyNone: "not repeated" }),
    runs: 1 + trials.runs,
    isComplete,
  };
}

class CounterexampleSearch {
  private shrinker: Shrinker | undefined;

  constructor(
    private readonly name: RunName,
    private readonly trials: Trials,
  ) {}

  /** Shrinks a failed run as far as the budget allows. */
  async from(run: FailedRun): Promise<void> {
    const { seed, edits } = this.name;
    const list = findStepList(edits);
    // A run that is already a list needs no conversion.
    if (list !== undefined) this.begin({ list, seeds: [seed] }, run.events);
    else if (!(await this.tryAsList(run, "effects", [...FIRST_SEEDS, seed]))) await this.shrinkWithExactTimes(run);
    // A failure such as endless split votes also needs unlucky random numbers.
    if (this.shrinker === undefined) await this.tryAsList(run, "effects", ALL_SEEDS);
    await this.shrinker?.shrinkFully();
  }

  /** Starts from an exact copy of the run. The shorter that gets, the likelier it is to fail without its times. */
  private async shrinkWithExactTimes(run: FailedRun): Promise<void> {
    if (!(await this.tryAsList(run, "clock", [this.name.seed]))) return;
    await this.shrinker!.shrinkCoarsely();
    if (!(await this.dropTimes())) {
      await this.shrinker!.shrinkFully();
      await this.dropTimes();
    }
  }

  /** Rewrites the smallest list so far without exact times, and returns whether that still fails. */
  private async dropTimes(): Promise<boolean> {
    const confirmed = await this.confirmed();
    if (confirmed === undefined) return false;
    const { trace, outcome } = confirmed.reply;
    const run = { events: Trace.parse(trace!).events, violation: outcome.violation! };
    return this.tryAsList(run, "effects", [...FIRST_SEEDS, outcome.seed]);
  }

  /**
   * Writes a run as a list, and returns whether that fails too on one of the seeds. If so, the search goes on from
   * there.
   *
   * @param pacing `effects`: a timer step runs until it has the effect that it had in the run. `clock`: every step
   *   keeps its exact time.
   */
  private async tryAsList(run: FailedRun, pacing: Pacing, seeds: readonly number[]): Promise<boolean> {
    const { events } = run;
    const { lab, scenario, edits } = this.name;
    const { snapshotBytes = 0 } = withWalk(findScenario(lab, scenario)!, filterEdits(parseEdits(edits), "walk").at(-1));
    const { servers } = events[0] as EventOf<"run">;
    for (const steps of proposeLists(run, pacing)) {
      const list = { servers, snapshotBytes, steps };
      for (const seed of seeds) {
        const applied = await this.trials.test(list, seed);
        if (applied === undefined) continue;
        // `applied` is the list without the steps that were skipped. Prefer it if it fails too.
        this.begin({ list: (await this.trials.test(applied, seed)) ? applied : list, seeds: [seed] }, events);
        return true;
      }
    }
    return false;
  }

  private begin(failing: FailingList, events: readonly TraceEvent[]): void {
    const { groups } = (events[0] as EventOf<"run">).facts;
    this.shrinker = new Shrinker(
      failing,
      this.trials,
      (servers) => groups === undefined && allowsServers(this.name.lab, servers),
    );
  }

  /** Returns the smallest list so far that still fails in a full run, if any. */
  async confirmed(): Promise<Counterexample | undefined> {
    if (this.shrinker === undefined) return undefined;
    // `best` may only seem to fail, because its final check was cut short. `verified` has failed with the whole time
    // limit.
    for (const { list, seeds } of new Set([this.shrinker.best, this.shrinker.verified])) {
      const reply = await this.trials.confirm(list, seeds[0]);
      if (reply !== undefined)
        return {
          list,
          reply,
          messages: list.steps.filter(isDelivery).length,
        };
    }
    return undefined;
  }
}
