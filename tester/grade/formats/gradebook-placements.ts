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
import { teamKey } from "../roster/table/person";
import { sheetOf } from "../sheet";
import { areAmong, NO_SUBMISSION, studentSchema } from "../student";
import type { ColumnPoints } from "./gradebook-column";
import { assign, whyNoGrade, type GradebookEntry, type MatchOptions } from "./gradebook-students";
import { hasSetTotal } from "../hand-graded";

export const placementSchema = z.object({
  /** The key of the student in the gradebook. */
  row: z.string(),
  submission: z.string(),
  /** Each value that this submission, or one that it replaced, has put into her cell. */
  points: z.array(z.number()),
  /** The submission's rows, and its students on the roster, when it last did that. */
  allRows: z.array(z.string()),
  students: z.array(studentSchema).optional(),
  /** Her team in the gradebook at that time, or "". */
  team: z.string(),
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
  /** The submissions whose adjustments this command has changed, if it changes nothing else. */
  adjusted?: readonly string[];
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
  const owners = ownersBySubmission(entries);
  const students = indexBy(entries, "key");
  const isLost = (was: Placement): boolean => {
    if (options.isPartial && !options.adjusted?.includes(was.submission)) return false;
    const student = students.get(was.row);
    const now = { grade: current.get(was.submission), owners: owners.get(was.submission) ?? [] };
    return student !== undefined && isTakenAway(was, student, now, options);
  };
  const earlier = [...(options.placements ?? []), ...placementsIn(earlierEntries(entries, options), points)];
  const marked = earlier.map((was) => ({ ...was, isWithdrawn: was.isWithdrawn || isLost(was) }));
  const placed = placementsIn(entries, points);
  const byRow = indexBy(placed, "row");
  return joined([...marked.map((was) => passedOn(was, byRow.get(was.row))), ...placed]);
}

/** Ties a row's earlier points to the submission that now fills it, so that they are withdrawn together. */
function passedOn(was: Placement, now: Placement | undefined): Placement {
  if (was.isWithdrawn || now === undefined) return was;
  return { ...now, points: was.points, hasSetTotal: was.hasSetTotal && now.hasSetTotal };
}

/** Returns the points that a student has lost, unless a submission that is still hers has given her the same. */
export function withdrawnPoints(entry: GradebookEntry, placements: readonly Placement[] = []): number[] {
  const own = placements.filter(({ row }) => row === entry.key);
  const kept = own.flatMap(({ points, isWithdrawn }) => (isWithdrawn ? [] : points));
  return own.flatMap(({ points }) => points).filter((value) => !kept.includes(value));
}

function placementsIn(entries: readonly GradebookEntry[], points: ColumnPoints): Placement[] {
  const owners = ownersBySubmission(entries);
  const graded = entries.filter((entry) => whyNoGrade(entry) === undefined);
  return graded.map((entry) => {
    const [grade] = entry.grades;
    return {
      row: entry.key,
      submission: grade.submission,
      points: [points.valueAt(entry.rows[0], sheetOf(grade))],
      allRows: owners.get(grade.submission)!.map(({ key }) => key),
      students: grade.students,
      team: teamKey(entry.team),
      hasSetTotal: hasSetTotal(grade),
      isWithdrawn: false,
    };
  });
}

function ownersBySubmission(entries: readonly GradebookEntry[]): Map<string, GradebookEntry[]> {
  const owners = new Map<string, GradebookEntry[]>();
  for (const entry of entries)
    for (const { submission } of entry.grades) owners.set(submission, [...(owners.get(submission) ?? []), entry]);
  return owners;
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

/** Whether a grade has left a student by the instructor's decision: through a table, a match or an adjustment. */
function isTakenAway(
  was: Placement,
  student: GradebookEntry,
  { grade, owners }: { grade: Grade | undefined; owners: readonly GradebookEntry[] },
  { match, gradebookMatch, isPartial }: PlacementOptions,
): boolean {
  if (grade === undefined) return was.submission.startsWith(NO_SUBMISSION);
  const rows = owners.map(({ key }) => key);
  if (rows.includes(was.row)) return was.hasSetTotal && !hasSetTotal(grade);
  if (isPartial) return false;
  if (rows.some((row) => !was.allRows.includes(row))) return true;
  if (was.students && grade.students && !areAmong(was.students, grade.students)) return true;
  if (!was.students?.length && hasLeftTeam(was.team, student, owners)) return true;
  if (new Confirmed("--match", match).of(grade.submission) === "") return true;
  return new Confirmed("--gradebook-match", gradebookMatch).of(grade.submission) !== undefined;
}

/** The others must still be on that team, because an export without teams doesn't show that anyone has left. */
function hasLeftTeam(team: string, student: GradebookEntry, others: readonly GradebookEntry[]): boolean {
  const isMember = (entry: GradebookEntry): boolean => team !== "" && teamKey(entry.team) === team;
  return others.some(isMember) && !isMember(student);
}
