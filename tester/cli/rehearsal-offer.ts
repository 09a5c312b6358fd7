/**
 * Writes the advice that follows a passed lab part. A local pass isn't a grade, because the grader may use other seeds,
 * so it offers `rehearse`, which tries some, and `submit-check`, which checks the files to submit.
 */
import { line, type Shown } from "../base/text/shown";
import { defaultLabs, protocolOfLab } from "../course/registry";
import { rehearseCommand, submitCheckCommand } from "../report/run-commands";
import { widthOfOutput } from "./say";

const OFFER = line`The grader may use other seeds. Try some:`;

/** A long command gets a line of its own, so that it is easy to copy. */
function withCommand(text: Shown, command: Shown): Shown {
  const oneLine = line`${text} ${command}`;
  return oneLine.length <= widthOfOutput() ? oneLine : line`${text}\n  ${command}`;
}

export function rehearsalOffer(labs: readonly string[], impl: string, protocol?: string): Shown {
  const isUsual = protocol === undefined || labs.every((lab) => protocolOfLab(lab) === protocol);
  return withCommand(OFFER, rehearseCommand(labs, impl, isUsual ? undefined : protocol));
}

/** Returns the next step after `lab`, if no other lab part follows. */
export function submitOffer(lab: string, impl: string): Shown {
  const isChecked = defaultLabs().includes(lab);
  return withCommand(line`Next: check your files, and submit them:`, submitCheckCommand(isChecked ? [] : [lab], impl));
}
