/**
 * The most recent changes of grades, which are saved in the output folder. The reports can then still show them after a
 * later command that changes nothing.
 */
import * as z from "zod";
import { indexBy } from "../../base/index-by";
import { pageNameOf, type Grade } from "../result";
import { splitByMember } from "../students/own-grade";
import type { Change, ChangeList } from "./change-list";

const texts = z.array(z.string());
const points = z.number().optional();
const changeSchema = z.object({
  who: z.string(),
  submission: z.string().optional(),
  before: points,
  after: points,
  inputs: texts,
  notes: texts,
});

export const historySchema = z.object({
  /** The last list that wasn't empty, and its date. */
  changes: z.object({ isFirst: z.boolean(), heading: z.string(), shared: texts, changes: z.array(changeSchema) }),
  changedOn: z.string(),
  /** The last change of each submission's total, and its date. */
  lastChanges: z.array(changeSchema.extend({ on: z.string() })),
});

export type History = z.infer<typeof historySchema>;

/**
 * Whether `list` should replace `old`. A note that `old` already has doesn't count, because a note on a student's cell
 * is repeated until the gradebook is exported again. An empty `old` is always replaced.
 */
function hasNewInformation(list: ChangeList, old: ChangeList): boolean {
  const known = new Set([...old.shared, ...old.changes.flatMap(({ who, notes }) => notes.map((note) => who + note))]);
  const isNew = ({ who, before, after, inputs, notes }: Change): boolean =>
    before !== after || inputs.length > 0 || notes.some((note) => !known.has(who + note));
  return (
    old.shared.length + old.changes.length === 0 ||
    list.changes.some(isNew) ||
    list.shared.some((each) => !known.has(each))
  );
}

/** Merges a new list of changes into the saved history. The saved list stays if the new one adds nothing to it. */
export function updateHistory(
  old: History | undefined,
  { newTotals = [], ...list }: ChangeList,
  grades: readonly Grade[],
  today: string,
): History {
  const { changes, changedOn } =
    old && !hasNewInformation(list, old.changes) ? old : { changes: list, changedOn: today };
  const submissionsWithPage = new Set<Change["submission"]>(splitByMember(grades).map(pageNameOf));
  // A report links each change to its submission's page, so drop the names of submissions that have no page.
  const linked = changes.changes.map((each) =>
    submissionsWithPage.has(each.submission) ? each : { ...each, submission: undefined },
  );
  // A saved change of a total is dropped if its submission is gone or has a different total in the new list.
  const isCurrent = ({ submission, after }: Change): boolean =>
    submissionsWithPage.has(submission) &&
    list.changes.every((each) => each.submission !== submission || each.after === after);
  const totals = [...(old?.lastChanges ?? []).filter(isCurrent), ...newTotals.map((each) => ({ ...each, on: today }))];
  return {
    changes: { ...changes, changes: linked },
    changedOn,
    lastChanges: [...indexBy(totals, "submission").values()],
  };
}
