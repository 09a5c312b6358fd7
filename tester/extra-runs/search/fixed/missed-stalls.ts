/**
 * Detects a replay that passes without playing the stalls that its token lists. Such a pass says nothing about the
 * failure.
 */
import { isStall, findStallSpans } from "../../../engine/trace/stalls";
import { filterEdits, parseEdits } from "../../../engine/trace/edit";
import { Trace } from "../../../engine/trace/trace";
import type { RunOutcome } from "../../../run/outcome";

/** A stall's number depends on the program's code, and older versions of the kit numbered stalls differently. */
export function passesWithoutItsStalls({ verdict, edits }: RunOutcome, trace: string | undefined): boolean {
  const listed = filterEdits(parseEdits(edits), "continuation").flatMap(({ only = [] }) => only.filter(isStall));
  if (verdict !== "pass" || listed.length === 0 || trace === undefined) return false;
  const played = findStallSpans(Trace.parse(trace).events).map(({ stall }) => stall.stall);
  return listed.some((number) => !played.includes(number));
}
