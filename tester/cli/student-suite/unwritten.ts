/**
 * Searches a submission's source for gaps, the `todo` calls that the starter code has in place of missing code. This
 * detects that a lab part hasn't been started even if no run reaches its `todo`, as when nothing calls the `persist`
 * stub.
 */
import { labPart, partsBelow } from "../../course/registry";
import { serviceFiles } from "../../course/roles";
import { traceOf } from "../../explain/parsed-trace";
import type { ReachedGap } from "../../report/terminal/not-started";
import { interfaceOf } from "../../run/gate/compile";
import type { ScenarioResult } from "../../run/result";
import { findGapsInFile } from "../../submission/gaps";
import { Sources } from "../../submission/sources";

/** Skips `kill`, which students write last, and which can't cause a failure without being reached. */
function findGaps(impl: string, protocol: string | undefined): ReachedGap[] {
  const main = interfaceOf(protocol).replica.file;
  // An unwritten Raft may be in the same folder as another protocol's replica.
  const files = new Sources(impl, main, serviceFiles()).files.filter(({ name }) => name === main || name !== "raft.ts");
  return files
    .flatMap(findGapsInFile)
    .filter(({ what }) => !what.endsWith(".kill"))
    .map(({ lab, what, file, line, column }) => ({ todo: { lab, what }, frames: [`at ${file}:${line}:${column}`] }));
}

/** Returns the first `todo` of a lab part in the submission's text. */
export function findFirstGap(impl: string, lab: string, protocol: string | undefined): ReachedGap | undefined {
  const { role } = labPart(lab);
  // A program's first lab part needs no search: until the student starts it, every run reaches the constructor's
  // `todo`.
  if (!partsBelow(lab, protocol).some((part) => labPart(part).role === role)) return undefined;
  return findGaps(impl, protocol).find(({ todo }) => todo?.lab === lab);
}

/**
 * Returns the `todo` in `persist` if the failed run has restarted a server. Nothing calls that stub, and its lab part
 * may be one that the student has skipped, or that her handout lacks.
 */
export function findGapBehind(
  impl: string,
  { shown, trace }: Pick<ScenarioResult, "shown" | "trace">,
  protocol: string | undefined,
): ReachedGap | undefined {
  if (shown === undefined || trace === undefined) return undefined;
  const hasRestart = traceOf(shown, trace).events.some((event) => event.kind === "boot" && event.incarnation > 1);
  return hasRestart ? findGaps(impl, protocol).find(({ todo }) => todo?.what.endsWith(".persist")) : undefined;
}

/** Whether a `todo` remains in a lab part, or in one that it depends on. */
export function isUnwritten(
  impl: string,
  lab: string,
  protocol: string | undefined,
  gaps = findGaps(impl, protocol),
): boolean {
  const dependsOnGap = (): boolean => partsBelow(lab, protocol).some((part) => isUnwritten(impl, part, protocol, gaps));
  return gaps.some(({ todo }) => todo?.lab === lab) || dependsOnGap();
}
