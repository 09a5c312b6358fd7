/**
 * Finds the runs of the correct program that reach a mutant's changed code. The mutant is certain to pass all other
 * runs.
 */
import { UsageError } from "../../../tester/base/usage-error";
import { findScenario, labPart } from "../../../tester/course/registry";
import type { Branch, Program } from "../../../tester/engine/runtime/program";
import { NEVER, type BranchTimes } from "../../../tester/run/branch-log";
import type { RunRequest } from "../../../tester/run/child/child-messages";
import type { Mutant } from "./mutations";
import type { Trial } from "./trial";

/** The coverage of one run of the correct program. */
export interface Covered {
  run: RunRequest;
  program: Program;
  times: BranchTimes;
  /** The run's number of events. Unlike CPU time, it is the same on every machine. */
  cost: number;
}

/** Executes the runs with the correct program. @throws UsageError if one doesn't pass */
export async function cover(trial: Trial, runs: readonly RunRequest[]): Promise<Covered[]> {
  const covered: Covered[] = [];
  for (const run of runs) {
    const { outcome, branches: times = [] } = await trial.run({ ...run, trace: "never", branches: true });
    if (outcome.verdict !== "pass") throw new UsageError(`The program must be correct, but it fails ${outcome.token}.`);
    const program = await trial.subject.program(labPart(run.lab).role);
    covered.push({ run, program, times, cost: outcome.stats.events });
  }
  return covered;
}

/** Whether a run reaches a mutant's change. If no recorded branch contains the change, it is assumed to run. */
export function reaches({ program, times }: Covered, { mutation: { file }, statementLine, ifLine }: Mutant): boolean {
  const hasRun = (isMeant: (branch: Branch) => boolean): boolean => {
    const meant = (program.branches ?? []).flatMap((branch, i) => (branch.file === file && isMeant(branch) ? i : []));
    return meant.length === 0 || meant.some((i) => times[i] !== NEVER);
  };
  return (
    program.files.includes(file) &&
    hasRun(({ lines }) => lines.includes(statementLine)) &&
    hasRun(({ kind, decidedAt }) => kind === "block" && decidedAt === ifLine)
  );
}

/**
 * Returns the test's points divided by the run's number of events. Tests that catch more bugs are worth more points.
 */
function worth({ run, cost }: Covered): number {
  return findScenario(run.lab, run.scenario)!.points / (cost + 1);
}

/** Sorts runs by seed, and then by points per event. */
export function likeliestFirst(covered: readonly Covered[]): RunRequest[] {
  return [...covered].sort((a, b) => a.run.seed - b.run.seed || worth(b) - worth(a)).map(({ run }) => run);
}

/**
 * Chooses the probes: the runs that decide whether a mutant survives. Each lab part contributes its first run, and then
 * the runs with the most points per event, up to `effort` percent of the part's total cost.
 */
export function probesOf(reaching: readonly Covered[], all: readonly Covered[], effort: number): RunRequest[] {
  const chosen = new Set<Covered>();
  for (const lab of new Set(reaching.map(({ run }) => run.lab))) {
    const [first, ...others] = reaching.filter(({ run }) => run.lab === lab);
    let left = (all.reduce((sum, { run, cost }) => sum + (run.lab === lab ? cost : 0), 0) * effort) / 100;
    for (const each of [first, ...others.sort((a, b) => worth(b) - worth(a))]) {
      if (left >= 0) chosen.add(each);
      left -= each.cost;
    }
  }
  return reaching.filter((each) => chosen.has(each)).map(({ run }) => run);
}
