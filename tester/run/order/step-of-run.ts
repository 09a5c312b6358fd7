import { AFTER_STEPS, labStepOfTest } from "../../course/order-of-work";
import { isFailedFollowUp } from "../../score/run";
import type { RunOutcome } from "../outcome";

/**
 * Returns the position of the lab step (a stage in the student's order of work) that a run tests. Returns `AFTER_STEPS`
 * for an extra run or a counterexample (any run with edits), since it may need the code of any lab step.
 */
export function labStepOfRun(run: RunOutcome): number {
  const hasStep = run.edits === "" && !isFailedFollowUp(run);
  return hasStep ? labStepOfTest({ lab: run.lab, name: run.scenario }) : AFTER_STEPS;
}
