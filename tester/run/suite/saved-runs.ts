/**
 * Replays the runs that failed in earlier commands and were saved for that purpose. They belong to no test's result, so
 * they can't change a score.
 *
 * A failing ordinary run is reported before a saved extra run (an audit or a walk), as it is before a new one.
 */
import { GivenUp, KitError, MachineError } from "../../base/fault";
import { findScenario } from "../../course/registry";
import type { RunName } from "../../course/run-name";
import { findStepList } from "../../engine/trace/edit";
import type { RunReply } from "../child/child-messages";
import { isHarmless, workOf, type RunOutcome } from "../outcome";
import type { ScenarioResult } from "../result";
import type { Runner } from "../runner";

export interface SavedRunResults {
  /** The first run that still fails. Those after it weren't played. */
  failure?: ScenarioResult | undefined;
  /** The runs that aren't worth playing again. */
  obsolete: RunName[];
}

/** The most work that a passing counterexample may add to every later command, in events. */
const PASSING_WORK_MAX = 10_000;

/** The saved runs that are still to be played. */
export class SavedRuns {
  constructor(private remaining: readonly RunName[]) {}

  /**
   * Plays the saved ordinary runs (those without edits) and the counterexamples (lists of steps). A counterexample
   * doesn't tell which run it came from. So its failure is put off like that of an extra run, unless its test breaks
   * the same law in an ordinary run.
   */
  playOrdinary(runner: Runner, breaksLaw: (run: RunOutcome) => Promise<boolean>): Promise<SavedRunResults> {
    const runs = this.remaining.filter(({ edits }) => edits === "" || findStepList(edits) !== undefined);
    return this.play(runs, runner, async (run) => run.edits === "" || (await breaksLaw(run)));
  }

  /** Plays those that are left of one lab part, or of all. */
  playRest(runner: Runner, lab?: string): Promise<SavedRunResults> {
    const runs = this.remaining.filter((run) => lab === undefined || run.lab === lab);
    return this.play(runs, runner, () => Promise.resolve(true));
  }

  /** @param canShowNow returns whether a failed run may be shown now. If not, it is left to be played again. */
  private async play(
    runs: readonly RunName[],
    runner: Runner,
    canShowNow: (run: RunOutcome) => Promise<boolean>,
  ): Promise<SavedRunResults> {
    const obsolete: RunName[] = [];
    for (const run of runs) {
      try {
        const reply = await runner.run({ ...run, trace: "unless passed", skipsHash: true });
        if (reply.outcome.verdict === "fail" && !isHarmless(reply.outcome)) {
          if (!(await canShowNow(reply.outcome))) continue;
          this.remaining = [];
          return { failure: resultOfFailure(reply), obsolete };
        }
        if (isObsolete(reply.outcome)) obsolete.push(run);
      } catch (error) {
        if (error instanceof GivenUp || error instanceof MachineError) break;
        if (!(error instanceof KitError)) throw error;
        // A test may throw if a token's edits no longer fit it.
        obsolete.push(run);
      }
      this.remaining = this.remaining.filter((each) => each !== run);
    }
    return { obsolete };
  }
}

/**
 * Whether a run that no longer fails should be forgotten. A cheap counterexample stays, because it fails again if its
 * bug returns. A seed doesn't, because it gives a different run after almost any change to the code.
 */
function isObsolete(run: RunOutcome): boolean {
  if (run.verdict === "not-started") return false;
  return run.verdict === "unknown" || findStepList(run.edits) === undefined || workOf(run) > PASSING_WORK_MAX;
}

/** Returns a single failed run as the result of a test without points. */
export function resultOfFailure({ outcome, trace, traceExceeds, beginning }: RunReply): ScenarioResult {
  const { lab, scenario } = outcome;
  return {
    lab,
    scenario,
    title: findScenario(lab, scenario)!.title,
    points: 0,
    earned: 0,
    verdict: "fail",
    runs: [outcome],
    shown: outcome,
    trace,
    traceExceeds,
    beginning,
    seedsPlanned: 1,
    isComplete: true,
    wallMs: 0,
  };
}
