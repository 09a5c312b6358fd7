/**
 * Names a failed run in a heading. Only a test's own run is named by the test's title alone. An extra run (with faults
 * that the tester added) is named as such, because the test itself may have passed.
 */
import { line, shownLine, type Shown } from "../../base/text/shown";
import { findSituation, parseEdits } from "../../engine/trace/edit";
import type { RunOutcome } from "../../run/outcome";
import { findAudit } from "../audit";

export function walkName(edits: string): Shown {
  return findSituation(edits) ? line`an extra run with a lasting fault` : line`an extra run with random faults`;
}

/** A walk and a counterexample (a list of steps) replace the test's script, so the title says nothing about them. */
export function failureName(title: string, run: RunOutcome): Shown {
  const kinds = parseEdits(run.edits).map(({ kind }) => kind);
  if (kinds.includes("list")) return line`a counterexample`;
  if (kinds.includes("walk")) return walkName(run.edits);
  return findAudit(run) === undefined ? shownLine(title) : line`an extra run after "${shownLine(title)}"`;
}
