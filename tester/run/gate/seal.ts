/** The seal of a submission's files: one that is broken is the machine's fault. */
import { breachOf, type Unsealed } from "../../submission/compiler/seal";
import { MachineFault } from "../../base/fault";

export { sealedNames, sealOf } from "../../submission/compiler/seal";

/** @param why in a clause */
export function brokenSeal(why: string): MachineFault {
  return new MachineFault(
    `The grader's own copy of the submission changed while it was graded (${why}): the same command copies it anew and grades it again.`,
  );
}

/** Takes the answer of a child or of `underSeal`. @throws MachineFault where the seal was broken */
export function answerUnderSeal<T extends object>(answer: T | Unsealed): T {
  if ("unsealed" in answer) throw brokenSeal(answer.unsealed);
  return answer;
}

/** @throws MachineFault where the files in a folder aren't those that were sealed */
export function checkSeal(folder: string, seal: string | undefined): void {
  const breach = seal === undefined ? undefined : breachOf(folder, seal);
  if (breach !== undefined) throw brokenSeal(breach);
}
