/** Tells a student that a pass at home isn't her grade, and how to rehearse that. */
import { line, shownLine, type Shown } from "../base/text/shown";
import { protocolOfLab } from "../course/registry";
import { rehearseCommand } from "../report/run-commands";
import { widthOfOutput } from "./say";

const OFFER = line`The grader may use other seeds. Try some:`;

/** A long command gets a line of its own, so that it is easy to copy. */
export function rehearsalOffer(labs: readonly string[], impl: string, protocol?: string): Shown {
  const isUsual = protocol === undefined || labs.every((lab) => protocolOfLab(lab) === protocol);
  const command = line`${rehearseCommand(labs, impl)}${isUsual ? "" : line` --protocol ${shownLine(protocol)}`}`;
  const oneLine = line`${OFFER} ${command}`;
  return oneLine.length <= widthOfOutput() ? oneLine : line`${OFFER}\n  ${command}`;
}
