import { AFTER_STEPS, labStepOfTest } from "../../course/order-of-work";
import { isFailedFollowUp } from "../../score/run";
import type { RunOutcome } from "../outcome";

/**
 * Returns the position of the lab step (a stage in the student's order of work) that a run tests, or
 * {@link
 * AFTER_STEPS}. An extra run or a counterexample may need the code of any lab step.
 */
export function labStepOfRun(run: RunOutcome): number {
  const hasStep = run.edits === "" && !isFailedFollowUp(run);
  return hasStep ? labStepOfTest({ lab: run.lab, name: run.scenario }) : AFTER_STEPS;
}
