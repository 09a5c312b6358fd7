/** Shrinks a failing run of a program within a budget of CPU time. */
import { GivenUp } from "../../base/fault";
import type { RunName } from "../../course/token";
import type { Program } from "../../engine/realm/program";
import { diagnose } from "../../explain/explainers";
import { Pool } from "../../run/child/pool";
import { CpuBudget } from "./cpu-budget";
import { sameFailureBy } from "./same-failure";
import { Shrinker, type Shrunk } from "./shrinker";

interface ShrinkPlan {
  budgetMs: number;
  jobs: number;
  /** Ends the search with the best run so far. */
  signal: AbortSignal;
  progress(spentMs: number): void;
}

/** Returns undefined if the signal came before the first run had ended. */
export async function shrinkRun(
  program: Program,
  run: RunName,
  { budgetMs, jobs, signal, progress }: ShrinkPlan,
): Promise<{ shrunk: Shrunk; spentMs: number } | undefined> {
  const budget = new CpuBudget(budgetMs);
  const pool = new Pool(program, jobs);
  signal.addEventListener("abort", () => pool.close());
  const shrinker = new Shrinker(run, {
    run: async (request) => {
      const reply = await pool.run(request);
      budget.spend(reply);
      return reply;
    },
    isSameFailure: sameFailureBy(diagnose),
    isOver: () => budget.isSpent || signal.aborted,
    progress: () => progress(budget.spentMs),
  });
  try {
    return { shrunk: await shrinker.shrink(), spentMs: budget.spentMs };
  } catch (error) {
    if (error instanceof GivenUp) return undefined;
    throw error;
  } finally {
    pool.close();
  }
}
