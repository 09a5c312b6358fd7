/**
 * Records which points were written into whose cell. Any gradebook may have been imported, so any later export may have
 * them. A submission that is merely missing, unmatched or waiting for a regrade keeps its published grade, until
 * another one replaces it.
 */
import * as z from "zod";
import { groupBy, indexBy } from "../../base/group-by";
import type { Choices } from "../options";
import type { Grade } from "../result";
import { Confirmed } from "../roster/match/confirmed";
import { fullLabelOf } from "../roster/match/match";
import { sheetOf } from "../sheet";
import { areAmong, NO_SUBMISSION, studentSchema } from "../student";
import type { ColumnPoints } from "./gradebook-column";
import { assign, whyNoGrade, type GradebookEntry, type MatchOptions } from "./gradebook-students";
import { hasSetTotal } from "../hand-graded";

export const placementSchema = z.object({
  /** The label of the student in the gradebook. */
  row: z.string(),
  submission: z.string(),
  /** Each value that this submission, or one that it replaced, has put into her cell. */
  points: z.array(z.number()),
  /** The submission's rows, and its students on the roster, when it last did that. */
  allRows: z.array(z.string()),
  students: z.array(studentSchema).optional(),
  hasSetTotal: z.boolean(),
  isWithdrawn: z.boolean(),
});

export type Placement = z.infer<typeof placementSchema>;

export interface PlacementOptions extends MatchOptions, Pick<Choices, "match"> {
  /** The folder's last grades, and the options that placed them. An older folder has no other record. */
  earlier?: { grades: readonly Grade[]; choices: Choices } | undefined;
  placements?: readonly Placement[] | undefined;
  /** True if some submissions are graded in another shard. Any student may have a grade there. */
  isPartial?: boolean;
}

/**
 * Returns the record with this command's placements, and marks the earlier ones that no longer hold.
 *
 * @param entries the students, with their current grades
 */
export function updatedPlacements(
  grades: readonly Grade[],
  entries: readonly GradebookEntry[],
  points: ColumnPoints,
  options: PlacementOptions,
): Placement[] {
  const current = indexBy(grades, "submission");
  const rows = rowsBySubmission(entries);
  const earlier = [...(options.placements ?? []), ...placementsIn(earlierEntries(entries, options), points)];
  const known = new Set(options.isPartial ? [] : entries.map(fullLabelOf));
  const isLost = (was: Placement): boolean =>
    known.has(was.row) && isTakenAway(was, current.get(was.submission), rows.get(was.submission) ?? [], options);
  const marked = earlier.map((was) => ({ ...was, isWithdrawn: was.isWithdrawn || isLost(was) }));
  return joined([...marked, ...placementsIn(entries, points)]);
}

/** Returns the points that a student has lost, unless a submission that is still hers has given her the same. */
export function withdrawnPoints(entry: GradebookEntry, placements: readonly Placement[] = []): number[] {
  const label = fullLabelOf(entry);
  const own = placements.filter(({ row }) => row === label);
  const kept = own.flatMap(({ points, isWithdrawn }) => (isWithdrawn ? [] : points));
  return own.flatMap(({ points }) => points).filter((value) => !kept.includes(value));
}

function placementsIn(entries: readonly GradebookEntry[], points: ColumnPoints): Placement[] {
  const rows = rowsBySubmission(entries);
  const graded = entries.filter((entry) => whyNoGrade(entry) === undefined);
  return graded.map((entry) => {
    const [grade] = entry.grades;
    return {
      row: fullLabelOf(entry),
      submission: grade.submission,
      points: [points.valueAt(entry.rows[0], sheetOf(grade))],
      allRows: rows.get(grade.submission)!,
      students: grade.students,
      hasSetTotal: hasSetTotal(grade),
      isWithdrawn: false,
    };
  });
}

function rowsBySubmission(entries: readonly GradebookEntry[]): Map<string, string[]> {
  const rows = new Map<string, string[]>();
  for (const entry of entries)
    for (const { submission } of entry.grades)
      rows.set(submission, [...(rows.get(submission) ?? []), fullLabelOf(entry)]);
  return rows;
}

/** Folds a row's placements into its latest one. A total set by hand stays apart, since it can be removed alone. */
function joined(placements: readonly Placement[]): Placement[] {
  const groups = groupBy(placements, (each) => JSON.stringify([each.row, each.isWithdrawn, each.hasSetTotal]));
  return [...groups.keys()].sort().map((key) => {
    const all = groups.get(key)!;
    return { ...all.at(-1)!, points: [...new Set(all.flatMap(({ points }) => points))] };
  });
}

/** Returns the same students, with the grades that they had before this command. */
function earlierEntries(
  entries: readonly GradebookEntry[],
  { earlier, held = [] }: PlacementOptions,
): GradebookEntry[] {
  const { match, gradebookMatch } = earlier?.choices ?? {};
  const copies = entries.map((entry): GradebookEntry => ({
    ...entry,
    grades: [],
    unconfirmed: [],
    submissions: undefined,
  }));
  assign(earlier?.grades ?? [], copies, { held: new Confirmed("--match", match).addedTo(held), gradebookMatch });
  return copies;
}

/**
 * Whether a grade has left a row by the instructor's decision: through the roster, a match or an adjustment.
 *
 * @param rows the rows that the submission now belongs to
 */
function isTakenAway(
  was: Placement,
  is: Grade | undefined,
  rows: readonly string[],
  { match, gradebookMatch }: PlacementOptions,
): boolean {
  if (is === undefined) return was.submission.startsWith(NO_SUBMISSION);
  if (rows.includes(was.row)) return was.hasSetTotal && !hasSetTotal(is);
  if (rows.some((row) => !was.allRows.includes(row))) return true;
  if (was.students && is.students && !areAmong(was.students, is.students)) return true;
  if (new Confirmed("--match", match).of(is.submission) === "") return true;
  return new Confirmed("--gradebook-match", gradebookMatch).of(is.submission) !== undefined;
}
