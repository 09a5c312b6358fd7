/**
 * One trial of `raftlab rehearse`: the runs that the grader would make for a lab part under one salt (the secret from
 * which seeds are derived).
 *
 * The plan comes from the grader's code, so each trial is a sample of the grade. That bounds the chance of a surprise
 * (`TRIALS` in saved-rehearsal.ts). A guided search has no such bound.
 *
 * Unlike a grade, a trial follows raftlab.config.ts and not the options of `raftlab grade`. It has no sandbox, no time
 * limit and no repeated runs.
 */
import { UsageError } from "../../../base/usage-error";
import { chooseScenarios } from "../../../course/choose-tests";
import type { Program } from "../../../engine/runtime/program";
import { planForProgram, planLabs, suiteOptionsOf, type LabPlan } from "../../../grade/plan";
import { noProgress, type Progress } from "../../../report/terminal/progress";
import { labName } from "../../../report/terminal/test-lines";
import { Pool } from "../../../run/child/pool";
import type { SpareChildren } from "../../../run/child/spare-children";
import { FURTHER_TRACE_MAX } from "../../../run/limits";
import type { SuiteResult } from "../../../run/result";
import { defaultConfinement } from "../../../run/sandbox/sandbox";
import { runSuite } from "../../../run/suite-in-children";
import type { SuiteOptions } from "../../../run/suite/options";

/** What the trials of a lab part share. */
export interface TrialSetup {
  impl: string;
  program: Program;
  jobs: number;
  children: SpareChildren;
  progress?: Progress;
  signal: AbortSignal;
}

/** Leaves out the tests that the course has dropped, because their failures cost nothing. @throws UsageError */
export function planTrial(lab: string, key: Buffer): LabPlan {
  const tests = chooseScenarios([lab]).filter(({ points }) => points > 0);
  if (tests.length === 0) throw new UsageError(`Lab ${labName(lab)} has no graded test that you can rehearse.`);
  return planForProgram(planLabs(tests, { key })[0], "any program");
}

/**
 * Runs the plan until a test doesn't pass. Like the grader, it starts over if the program turns out to need fresh
 * realms (isolated contexts) instead of shared ones.
 */
export async function runTrial(plan: LabPlan, setup: TrialSetup, mayShare = true): Promise<SuiteResult> {
  const { impl, program, jobs, children, progress = noProgress, signal } = setup;
  const runner = new Pool(program, jobs, defaultConfinement(), undefined, children);
  runner.isShared &&= mayShare;
  const options: SuiteOptions = {
    ...suiteOptionsOf(plan),
    impl,
    gated: program,
    runner,
    jobs,
    signal,
    traceMax: FURTHER_TRACE_MAX,
    needsHash: () => false,
    endsAfter: ({ verdict }) => verdict !== "pass" || runner.isMixed,
  };
  const suite = await runSuite(options, { progress: (done, total) => progress.update(done, total) });
  progress.clear();
  // `isMixed` means that some runs had already used shared realms when the program turned out to need fresh ones.
  return runner.isMixed ? runTrial(plan, setup, false) : suite;
}
