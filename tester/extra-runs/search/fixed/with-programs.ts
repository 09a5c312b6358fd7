/**
 * Runs fix-check.ts, which tells whether a code change fixed a failure, with child processes for the old and the new
 * code.
 */
import pLimit from "p-limit";
import { GivenUp } from "../../../base/fault";
import { fnv1a } from "../../../base/fnv1a";
import { protocolOfLab, scenariosOf } from "../../../course/registry";
import type { RunName } from "../../../course/run-name";
import type { SeedChoice } from "../../../course/tiers";
import { parseToken } from "../../../course/token";
import type { Program } from "../../../engine/runtime/program";
import { findStepList, filterEdits, parseEdits } from "../../../engine/trace/edit";
import { Pool } from "../../../run/child/pool";
import type { RunOutcome } from "../../../run/outcome";
import { runSuiteWith } from "../../../run/suite/suite";
import { shrinkBudget, shrinkRun, WORK_PER_SECOND } from "../shrink/counterexample";
import { checkFix, type FixFinding, type NoAnswer, type Programs } from "./fix-check";

export interface FixPlan {
  failed: RunName;
  /** A smaller run that was saved with the failure. One from an older version is no counterexample. */
  smaller?: RunName | undefined;
  /** The seeds of the lab part's tests. */
  seeds: SeedChoice;
  jobs: number;
  signal: AbortSignal;
  progress?: (done: number, total: number) => void;
  /** Called during a search for a counterexample, with the share of its budget that is spent. */
  shrinking?: (share: number) => void;
  onCounterexample?: (token: string, original: RunOutcome) => void;
}

const SHRINK_WORK = 5 * WORK_PER_SECOND;

/** Fresh seeds are far from those of `raftlab test`. They follow from the code, so the answer is repeatable. */
function firstFreshSeed({ hash }: Program): number {
  return 100_000 + (fnv1a(hash) % 900_000);
}

async function findCounterexample(old: Pool | undefined, plan: FixPlan): ReturnType<Programs["counterexample"]> {
  const { failed, smaller } = plan;
  if (smaller !== undefined && findStepList(smaller.edits) !== undefined) return smaller;
  if (old === undefined) return "no failure";
  const budget = shrinkBudget(SHRINK_WORK);
  const { counterexample, original, whyNone } = await shrinkRun(failed, {
    run: (request) => old.run(request),
    budgets: [budget],
    progress: () => plan.shrinking?.(Math.min(1, budget.spent / SHRINK_WORK)),
  });
  if (counterexample === undefined) return whyNone;
  const { token } = counterexample.reply.outcome;
  plan.onCounterexample?.(token, original.outcome);
  return parseToken(token);
}

export async function checkEdit(
  before: Program | undefined,
  after: Program,
  plan: FixPlan,
): Promise<FixFinding | NoAnswer> {
  const { failed, seeds, jobs, signal, progress = () => undefined } = plan;
  const jobLimit = pLimit(jobs);
  const old = before && new Pool(before, jobLimit);
  const edited = new Pool(after, jobLimit);
  const stop = (): void => [old, edited].forEach((pool) => pool?.close());
  const { lab, protocol = protocolOfLab(lab) } = failed;
  const scenarios = scenariosOf(lab);
  // A grade's walks take a third of its time, and are worth it only if a walk found the failure.
  const walksLess = filterEdits(parseEdits(failed.edits), "walk").length === 0;
  const base = firstFreshSeed(after);
  const suite = { impl: "", gated: after, protocol, scenarios, seeds, base, keepGoing: false, walksLess };
  signal.addEventListener("abort", stop);
  try {
    return await checkFix(failed, {
      before: old && ((request) => old.run(request)),
      after: (request) => edited.run(request),
      counterexample: () => findCounterexample(old, plan),
      labPart: (endsAfter) =>
        runSuiteWith(
          { ...suite, newRunner: () => edited, needsHash: () => false, jobs, signal, endsAfter },
          { progress },
        ),
    });
  } catch (error) {
    if (error instanceof GivenUp) return { why: "stopped" };
    throw error;
  } finally {
    signal.removeEventListener("abort", stop);
    stop();
  }
}
