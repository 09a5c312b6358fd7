/** Names a failed run. Its test may well have passed, so only the test's own run goes by the title alone. */
import { line, shownLine, type Shown } from "../../base/text/shown";
import { parseEdits } from "../../engine/trace/edit";
import type { RunOutcome } from "../../run/outcome";
import { auditNote } from "../audit-note";

/** A walk and a counterexample replace the test's script, so the title says nothing about them. */
export function failureName(title: string, run: RunOutcome): Shown {
  const kinds = parseEdits(run.edits).map(({ kind }) => kind);
  if (kinds.includes("list")) return line`a counterexample`;
  if (kinds.includes("walk")) return line`an extra run with random faults`;
  return auditNote(run) === undefined ? shownLine(title) : line`an extra run after "${shownLine(title)}"`;
}
