/** Orders failed runs by how easy they are to understand. explain/ease-of-fixing.ts breaks ties with the diagnosis. */
import { submissionErrors } from "../../laws/submission-errors";
import { isFailedFollowUp } from "../../score/run";
import type { RunOutcome } from "../outcome";
import { labStepOfRun } from "./step-of-run";

/** Whether the submission's own error ended the run, such as an uncaught exception. */
export function isOwnError({ violation }: Pick<RunOutcome, "violation">): boolean {
  return violation?.law === submissionErrors.name;
}

/**
 * Sorts the simplest failure first. An earlier lab step comes before a later one, a test's own run before an audit or a
 * walk, and then an error before a broken law.
 */
export function bySimplicity(a: RunOutcome, b: RunOutcome): number {
  return (
    labStepOfRun(a) - labStepOfRun(b) ||
    Number(isFailedFollowUp(a)) - Number(isFailedFollowUp(b)) ||
    Number(isOwnError(b)) - Number(isOwnError(a))
  );
}
