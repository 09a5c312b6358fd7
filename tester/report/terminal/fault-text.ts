/**
 * Formats the message for a command that ended without a verdict because of a problem on the tester's side. "Fault"
 * here means such a problem, not a fault injected into a run.
 */
import { GAP_ADVICE } from "../../base/fault";
import { line, shown, type Shown } from "../../base/text/shown";
import type { SuiteResult } from "../../run/result";
import { withSourceFrames } from "./source-stack";

/** A fault without a known cause is a bug in the kit. */
export function faultLine(text: string, cause?: SuiteResult["faultCause"]): Shown {
  if (cause === undefined) return line`tester: an error in raftlab, not in your code: ${shown(withSourceFrames(text))}`;
  return line`tester: ${shown(cause === "gap" ? `${text} ${GAP_ADVICE}` : text)}`;
}
