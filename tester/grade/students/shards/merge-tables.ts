/**
 * For `raftlab merge`: combines the tables of students of the shards (slices of a class that were graded separately)
 * with that of the merged folder.
 */
import { unique, without } from "../../../base/lists";
import { byName } from "../../../base/sort-by";
import type { GradesFile } from "../../result";
import { rowsOfDeparted, pairRows, signatureOf } from "../join/join";
import { mergePublishedPoints } from "../published";
import { withKeys, labelOfRow } from "../table";
import type { Published, StudentRow } from "../row";
import { few } from "../../../base/text/few";

/** Every shard lists the whole class, but the one that graded a submission says whose it is. */
export function mergeTables(shards: readonly GradesFile[], own: readonly StudentRow[] = []): StudentRow[] | undefined {
  const graders = new Map(
    shards.flatMap((shard) => shard.grades.map(({ submission }) => [submission, shard] as const)),
  );
  let merged: StudentRow[] = [];
  for (const shard of shards) {
    const rows = (shard.students ?? []).map((row) => ({
      ...row,
      submissions: row.submissions.filter(({ name }) => (graders.get(name) ?? shards[0]) === shard),
      // Drop the shard's cells, because the merged folder writes its own gradebook.
      published: row.published && { ...row.published, cells: {} },
    }));
    merged = combineRows(merged, rows, mergeShardRows);
  }
  // A shard can't tell what became of its points, so the merged folder's own record of them comes first.
  const withOwn = (row: StudentRow, was: StudentRow): StudentRow => ({
    ...row,
    formerLogins: unique([...row.formerLogins, ...was.formerLogins]).sort(),
    published: mergePublished(was.published, row.published),
  });
  const rows = combineRows(merged, own, withOwn, rowsOfDeparted);
  return rows.length === 0 ? undefined : rows;
}

/**
 * Merges two tables of students. `combine` merges the two rows of a student who is in both, and `keep` chooses which
 * rows to add of those that only `others` has.
 */
export function combineRows(
  rows: readonly StudentRow[],
  others: readonly StudentRow[],
  combine: (row: StudentRow, other: StudentRow) => StudentRow,
  keep: (unpaired: StudentRow[]) => StudentRow[] = (unpaired) => unpaired,
): StudentRow[] {
  const { rightOf, leftOf } = pairRows(rows, others);
  const keys = new Set(rows.map(({ key }) => key));
  const added = keep(without(others, leftOf.keys()));
  return withKeys([
    ...rows.map((row) => (rightOf.has(row) ? combine(row, rightOf.get(row)!) : row)),
    ...added.map((row) => (keys.has(row.key) ? { ...row, key: "" } : row)),
  ]);
}

function mergeShardRows(row: StudentRow, other: StudentRow): StudentRow {
  const submissions = [...row.submissions, ...other.submissions].sort(byName);
  const [first, second] = other.submissions.length > 0 ? [other, row] : [row, other];
  return {
    ...row,
    listedBy: (["roster", "gradebook"] as const).filter((each) => [...row.listedBy, ...other.listedBy].includes(each)),
    roster: row.roster ?? other.roster,
    gradebook: row.gradebook ?? other.gradebook,
    submissions,
    isWaiting: submissions.length > 0 ? first.isWaiting : (row.isWaiting ?? other.isWaiting),
    published: mergePublished(first.published, second.published),
  };
}

/** The first record counts, unless the second shows that the instructor has withdrawn its submission. */
function mergePublished(first: Published | undefined, second: Published | undefined): Published | undefined {
  if (first === undefined || second === undefined) return first ?? second;
  const points = mergePublishedPoints(first.points, second.points);
  const { submission } = first.submission === undefined ? second : first;
  if (!second.isWithdrawn || second.submission !== first.submission) return { ...first, submission, points };
  return { ...first, isWithdrawn: true, points: points.map(({ value }) => ({ value, state: "withdrawn" })) };
}

type ShardTable = Pick<GradesFile, "students" | "hasInferredStudents"> & { folder: string };

function listingIn(table: "roster" | "gradebook"): (row: StudentRow) => unknown {
  return (row) => row.listedBy.includes(table) && signatureOf(row[table]!);
}

/**
 * Checks before a merge that all shards (slices of a class that were graded separately) say the same about each
 * student, so that it doesn't matter which shard graded her.
 */
export function exportedFactsOf(row: StudentRow): string {
  return JSON.stringify([listingIn("gradebook")(row), row.closedColumns]);
}

/** The facts that decide a student's grade or her gradebook cell, by their names in a message. */
const FACTS: Record<string, (row: StudentRow) => unknown> = {
  "row in the roster": listingIn("roster"),
  "row in the gradebook": exportedFactsOf,
  submission: ({ submissions, isWaiting }) => [submissions.map(({ name }) => name).sort(), isWaiting],
  "submission time": ({ submissions }) => submissions.flatMap(({ time }) => time ?? []).sort(),
  extension: ({ extension }) => extension,
};

const STUDENTS_SHOWN = 10;

/** Returns the students about whom two shards disagree, as a sentence without a final period, or undefined. */
export function disagreementBetween(one: ShardTable, other: ShardTable): string | undefined {
  if (one.hasInferredStudents || other.hasInferredStudents) return undefined;
  const [left, right] = [one, other].map(({ students = [] }) => students.filter(({ listedBy }) => listedBy.length > 0));
  const { rightOf, leftOf } = pairRows(left, right);
  const clauses = [
    ...[...rightOf].flatMap(([row, twin]) => differenceBetween(row, twin)),
    ...without(left, rightOf.keys()).map((row) => `only ${one.folder} lists ${labelOfRow(row)}`),
    ...without(right, leftOf.keys()).map((row) => `only ${other.folder} lists ${labelOfRow(row)}`),
  ];
  if (clauses.length === 0) return undefined;
  return `${other.folder} can't be merged with ${one.folder}: ${few(clauses, STUDENTS_SHOWN).join("; ")}. Run grade again for each shard, with the same roster, gradebook and matches`;
}

function differenceBetween(row: StudentRow, twin: StudentRow): string[] {
  const found = Object.entries(FACTS).find(
    ([, factOf]) => JSON.stringify(factOf(row)) !== JSON.stringify(factOf(twin)),
  );
  return found === undefined ? [] : [`${labelOfRow(row)} has another ${found[0]}`];
}
