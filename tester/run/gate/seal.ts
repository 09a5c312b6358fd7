/** Checks a submission's files against their seal, the hash that was computed when the grader copied them. */
import { breachOf, type Unsealed } from "../../submission/compiler/seal";
import { MachineFault } from "../../base/fault";

export { sealedNames, sealOf } from "../../submission/compiler/seal";

/** @param why a clause that describes the change */
export function brokenSeal(why: string): MachineFault {
  return new MachineFault(
    `The grader's own copy of the submission changed during grading (${why}). Run the same command again to copy and regrade it.`,
  );
}

/** Unwraps the result of a child or of `underSeal`. @throws MachineFault if the seal was broken */
export function answerUnderSeal<T extends object>(answer: T | Unsealed): T {
  if ("unsealed" in answer) throw brokenSeal(answer.unsealed);
  return answer;
}

/** @throws MachineFault if the folder's files don't match the seal */
export function checkSeal(folder: string, seal: string | undefined): void {
  const breach = seal === undefined ? undefined : breachOf(folder, seal);
  if (breach !== undefined) throw brokenSeal(breach);
}
