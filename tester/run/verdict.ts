import type { LawResult } from "../laws/violation";
import { EXIT, type RunOutcome, type Verdict } from "./outcome";
import type { JudgedRuns, SuiteResult } from "./result";

/** Returns a run's verdict, given the violation that ended it, if any. */
export function verdictOfLawResult(violation: LawResult | undefined): Verdict {
  if (violation === undefined) return "pass";
  if (violation.unknown !== undefined) return "unknown";
  return violation.todo === undefined ? "fail" : "not-started";
}

/** The verdicts from worst to best. */
const WORST_FIRST: readonly Verdict[] = ["fail", "not-started", "unknown", "pass"];

/** Returns the worst verdict. An empty list proves nothing, so it gives `unknown`. */
export function worstVerdict(verdicts: readonly Verdict[]): Verdict {
  return WORST_FIRST.find((verdict) => verdicts.includes(verdict)) ?? "unknown";
}

/** Judges a test by its runs. It passes only if all planned runs were executed, and there is at least one. */
export function judgeRuns(runs: RunOutcome[], planned: number): JudgedRuns {
  const worst = worstVerdict(runs.map(({ verdict }) => verdict));
  if (worst !== "pass") return { verdict: worst, runs };
  const [first, ...rest] = runs;
  return runs.length < planned ? { verdict: "unknown", runs } : { verdict: "pass", runs: [first, ...rest] };
}

/** Returns a suite's verdict. Compile errors count as a failure, and tests that didn't run count as unknown. */
export function verdictOf({ problems, scenarios, isInterrupted, leftOut }: SuiteResult): Verdict {
  if (problems.length > 0) return "fail";
  const verdicts = scenarios.map(({ verdict }) => verdict);
  return worstVerdict(isInterrupted || leftOut ? [...verdicts, "unknown"] : verdicts);
}

export function exitCodeOf(suite: SuiteResult): number {
  return suite.fault !== undefined ? EXIT.testerError : EXIT[verdictOf(suite)];
}
