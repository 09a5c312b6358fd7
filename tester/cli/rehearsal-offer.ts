/** Tells a student that a pass at home isn't her grade, and how to rehearse that. */
import { line, type Shown } from "../base/text/shown";
import { protocolOfLab } from "../course/registry";
import { rehearseCommand } from "../report/run-commands";
import { widthOfOutput } from "./say";

const OFFER = line`The grader may use other seeds. Try some:`;

/** A long command gets a line of its own, so that it is easy to copy. */
export function rehearsalOffer(labs: readonly string[], impl: string, protocol?: string): Shown {
  const isUsual = protocol === undefined || labs.every((lab) => protocolOfLab(lab) === protocol);
  const command = rehearseCommand(labs, impl, isUsual ? undefined : protocol);
  const oneLine = line`${OFFER} ${command}`;
  return oneLine.length <= widthOfOutput() ? oneLine : line`${OFFER}\n  ${command}`;
}
