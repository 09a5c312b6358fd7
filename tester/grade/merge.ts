/**
 * Merges the grades of shards, the slices of a class that separate machines graded, after checking that they were
 * graded in the same way. It also splits a class into shards.
 */
import { sortBy } from "../base/sort-by";
import { versionsIn } from "./execute/grader-kit";
import { byEntry } from "./intake/ledger";
import { withoutCounterexamples } from "./hidden";
import { differenceBetween } from "./provenance";
import { submissionsOfOtherShards, type GradesFile, type Grade } from "./result";
import { studentKey, type Student } from "./student";
import { disagreementBetween } from "./students/shards/merge-tables";

/** The grades of one shard. Its `absent` list covers the whole class, not just the shard. */
export type ShardGrades = Omit<GradesFile, "format"> & { folder: string };

/** Several shards, combined into one class. */
export interface Merged extends Omit<GradesFile, "format"> {
  /**
   * The submissions that no shard has graded. Empty without provenance data, which holds the only list of the whole
   * class.
   */
  missing: string[];
}

interface ShardGrade {
  grade: Grade;
  folder: string;
}

const REGRADE_ADVICE = "Run grade again for each shard, with the same submissions, options and versions";

/**
 * Merges the shards, or returns why they can't be merged, as a sentence without a final period. They must agree on the
 * versions, the settings, the salt, the submissions and what they know about each student.
 */
export function mergeGrades(allShards: readonly ShardGrades[]): Merged | { conflict: string } {
  // Prefer a shard that records a compiler version as the baseline. A shard that records none would match any version.
  const first = allShards.find(({ provenance }) => versionsIn(provenance?.kit ?? {}).length > 0) ?? allShards[0];
  const known = new Map<string, ShardGrade>();
  for (const shardGrades of allShards) {
    const conflict =
      mismatchBetween(first, shardGrades) ??
      disagreementBetween(first, shardGrades) ??
      conflictingGradeIn(shardGrades, known);
    if (conflict !== undefined) return { conflict };
    for (const grade of shardGrades.grades) known.set(grade.submission, { grade, folder: shardGrades.folder });
  }
  const grades = sortBy(known, ([submission]) => submission).map(([, { grade }]) => grade);
  const absenteeConflict = absenteeWithSubmission(grades);
  if (absenteeConflict !== undefined) return { conflict: absenteeConflict };
  const absent = mergeAbsentLists(allShards, grades);
  const flags: Pick<GradesFile, "unscaled" | "hasLegacyNames"> = {
    ...(allShards.some(({ unscaled }) => unscaled) && { unscaled: true }),
    ...(allShards.some(({ hasLegacyNames }) => hasLegacyNames) && { hasLegacyNames: true }),
  };
  const provenance = first.provenance && { ...first.provenance, shard: undefined };
  const missing = submissionsOfOtherShards({ grades, provenance });
  return { provenance, grades, absent, ledger: mergeLedgers(allShards), missing, ...flags };
}

/** An older shard may have adjusted a student as absent, while another has a --match for her submission. */
function absenteeWithSubmission(grades: readonly Grade[]): string | undefined {
  const keysOf = ({ students = [] }: Grade): string[] => students.map(studentKey);
  const submitters = new Set(grades.filter(({ isAbsent }) => !isAbsent).flatMap(keysOf));
  const absentee = grades.find((grade) => grade.isAbsent && keysOf(grade).some((key) => submitters.has(key)));
  return (
    absentee && `${absentee.submission} has an adjustment, but that student also has a submission. ${REGRADE_ADVICE}`
  );
}

/** Every shard lists the whole download, but an entry may be settled only in the shard that grades it. */
function mergeLedgers(allShards: readonly ShardGrades[]): GradesFile["ledger"] {
  if (allShards.some(({ ledger }) => ledger === undefined)) return undefined;
  const graders = new Map(
    allShards.flatMap((shardGrades) => shardGrades.grades.map(({ submission }) => [submission, shardGrades] as const)),
  );
  return allShards
    .flatMap((shardGrades) =>
      shardGrades.ledger!.filter(({ submission }) => (graders.get(submission) ?? allShards[0]) === shardGrades),
    )
    .sort(byEntry);
}

/** An older shard may have a --match that the others lack, so a student with a grade in any shard isn't absent. */
function mergeAbsentLists(allShards: readonly ShardGrades[], grades: readonly Grade[]): Student[] | undefined {
  const graded = new Set(grades.flatMap(({ students = [] }) => students.map(studentKey)));
  const lists = allShards.flatMap(({ absent }) => (absent === undefined ? [] : [absent]));
  const keys = lists.map((list) => new Set(list.map(studentKey)));
  // Namesakes without ids share a key, so keep a student whom every shard lists.
  const isAbsent = (key: string): boolean => !graded.has(key) || keys.every((each) => each.has(key));
  return lists.at(0)?.filter((student) => isAbsent(studentKey(student)));
}

function mismatchBetween(first: ShardGrades, shardGrades: ShardGrades): string | undefined {
  const difference = differenceBetween(first, shardGrades);
  const { submissions = [], shard } = shardGrades.provenance ?? {};
  const names = new Set(submissions.map(({ name }) => name));
  const isSameClass = (first.provenance?.submissions ?? []).every(({ name }) => names.has(name));
  const advice = isSameClass || shard ? REGRADE_ADVICE : `${REGRADE_ADVICE}, or give each section its own --roster`;
  return (
    difference &&
    `${shardGrades.folder} can't be merged with ${first.folder}: it was graded with ${difference}. ${advice}`
  );
}

function conflictingGradeIn(
  { folder, grades }: ShardGrades,
  known: ReadonlyMap<string, ShardGrade>,
): string | undefined {
  // In older shards, one machine may have run out of time for a counterexample.
  const textOf = (grade: Grade): string => JSON.stringify({ ...grade, labs: grade.labs.map(withoutCounterexamples) });
  const conflicting = grades.find((grade) => {
    const other = known.get(grade.submission);
    return other !== undefined && textOf(other.grade) !== textOf(grade);
  });
  if (conflicting === undefined) return undefined;
  return `${known.get(conflicting.submission)!.folder} and ${folder} have different grades for ${conflicting.submission}: grade it again on one machine`;
}

/**
 * Splits `all` into shards, and returns the one with this `number`, counting from 1. Each submission is in exactly one
 * shard. For example, shard 2 of 8 gets every eighth submission, starting with the second.
 */
export function shardOf<T>(all: readonly T[], { number, of } = { number: 1, of: 1 }): T[] {
  return all.filter((_, i) => i % of === number - 1);
}
