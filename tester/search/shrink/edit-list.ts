import { groupBy } from "../../base/group-by";
import { isAudit, ofKind, printEdits, type Edit } from "../../engine/trace/edit";
import { rangesOf } from "../../engine/trace/ranges";

/**
 * Formats edits, merging consecutive numbers into ranges. Edits of one kind are grouped together, and audits come last.
 */
export function shortText(edits: readonly Edit[]): string {
  const singles = edits.filter((edit) => "range" in edit).filter(({ range }) => range.length === 1);
  const others = edits.filter((edit) => ("range" in edit ? edit.range.length > 1 : !isAudit(edit)));
  const alike = groupBy(singles, (edit) => printEdits([{ ...edit, range: [0] }]));
  const joined = [...alike.values()].flatMap((all) =>
    rangesOf(all.map(({ range }) => range[0])).map((range) => ({ ...all[0], range })),
  );
  return printEdits([...others, ...joined, ...edits.filter(isAudit)]);
}

/** Appends edits. A new edit that shortens or removes a wait replaces the earlier `shorten` edit for that wait. */
export function editsWith(edits: readonly Edit[], more: readonly Edit[]): Edit[] {
  const waits = new Set(ofKind(more, "wait", "shorten").map((edit) => ("wait" in edit ? edit.wait : edit.range[0])));
  return [...edits.filter((edit) => edit.kind !== "shorten" || !waits.has(edit.wait)), ...more];
}
