/**
 * Checks before a merge that all shards (slices of a class that were graded separately) say the same about each
 * student, so that it doesn't matter which shard graded her.
 */
import { few } from "../../../base/text/few";
import type { GradesFile } from "../../result";
import { pairRows, signatureOf } from "../join/join";
import { labelOfRow } from "../table";
import type { StudentRow } from "../row";

type ShardTable = Pick<GradesFile, "students" | "hasInferredStudents"> & { folder: string };

function listingIn(table: "roster" | "gradebook"): (row: StudentRow) => unknown {
  return (row) => row.listedBy.includes(table) && signatureOf(row[table]!);
}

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
    ...left.filter((row) => !rightOf.has(row)).map((row) => `only ${one.folder} lists ${labelOfRow(row)}`),
    ...right.filter((row) => !leftOf.has(row)).map((row) => `only ${other.folder} lists ${labelOfRow(row)}`),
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
