import { isAudit, ofKind, printEdits, rangesOf, type Edit, type EditOf } from "../../engine/trace/index";

/**
 * Formats edits, merging consecutive numbers into ranges. Edits of one kind are grouped together, and audits come last.
 */
export function shortText(edits: readonly Edit[]): string {
  const alike = new Map<string, EditOf<"fault" | "command" | "wait" | "step" | "node" | "exempt">[]>();
  const others: Edit[] = [];
  for (const edit of edits) {
    if ("range" in edit && edit.range.length === 1) {
      const key = printEdits([{ ...edit, range: [0] }]);
      alike.set(key, [...(alike.get(key) ?? []), edit]);
    } else if (!isAudit(edit)) others.push(edit);
  }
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
