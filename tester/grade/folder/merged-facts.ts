/** Stops a merge that would undo what was graded into the merged folder since the last one. */
import { sha256 } from "../../base/platform/sha256";
import { few } from "../../base/text/few";
import { shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import type { GradesFile } from "../result";
import { inQuotes } from "../roster/table/sheet";
import { labelOfRow } from "../students/table";
import { backedUpGradesIn, type EarlierGrading } from "./graded-folder";

interface Fact {
  /** What it is about, in words. */
  subject: string;
  hash: string;
}

const HASH_CHARS = 16;
const FACTS_SHOWN = 10;

function factOf(subject: string, value: unknown): Fact {
  return { subject, hash: sha256([JSON.stringify(value)]).slice(0, HASH_CHARS) };
}

function gradeFactsIn({ grades }: GradesFile): Fact[] {
  return grades.flatMap(({ submission, submissionHash, labs, lateness, worth, isAbsent, isForNobody, doubts = [] }) => {
    const points = labs.map(({ lab, earned }) => [lab, earned, worth?.[lab]]);
    const disputes = doubts.flatMap(({ source }) => source ?? []);
    const value = [submission, submissionHash, points, lateness?.percent ?? 0, isForNobody, ...disputes];
    return isAbsent ? [] : factOf(`the grade of ${inQuotes(submission)}`, value);
  });
}

/** An empty list is a fact too, because a submission or an excuse may have been withdrawn. */
function studentFactsIn({ students = [] }: GradesFile, hasGradebook = true): Fact[] {
  return students.flatMap((row) => {
    const { key, submissions, closedColumns = [], outdated } = row;
    const who = labelOfRow(row);
    return [
      factOf(`the submission of ${who}`, [key, submissions.map(({ name }) => name).sort()]),
      ...(hasGradebook ? [factOf(`the gradebook's row of ${who}`, [key, closedColumns, outdated])] : []),
    ];
  });
}

function factsIn(file: GradesFile): Fact[] {
  return [...gradeFactsIn(file), ...studentFactsIn(file)];
}

/** Returns a hash of each fact that decides a grade or a cell, apart from the adjustments, which a merge keeps. */
export function factHashesOf(file: GradesFile): string[] {
  return factsIn(file).map(({ hash }) => hash);
}

/** An older version kept no record of its merge, so this returns the facts that would go back to a backed-up value. */
function revertedAmong(facts: readonly Fact[], merged: GradesFile, backups: Iterable<GradesFile>): Fact[] {
  const earlier = new Set(Array.from(backups, factHashesOf).flat());
  const subjects = new Set(factsIn(merged).flatMap(({ subject, hash }) => (earlier.has(hash) ? subject : [])));
  return facts.filter(({ subject }) => subjects.has(subject));
}

/** @throws UsageError if the folder has a fact that neither merge has */
export function checkNothingUndone(out: string, { before: own, memory }: EarlierGrading, merged: GradesFile): void {
  if (own === undefined || memory === undefined) return;
  const known = new Set([...(memory.merged ?? []), ...factHashesOf(merged)]);
  const students = own.students?.filter((row) => row.published || row.submissions.length || row.closedColumns?.length);
  const tables = new Set(merged.students?.flatMap(({ listedBy }) => listedBy));
  // Shards without a table say nothing about its students.
  const facts = [
    ...gradeFactsIn(own),
    ...(tables.size > 0 ? studentFactsIn({ ...own, students }, tables.has("gradebook")) : []),
  ];
  const replaced = facts.filter(({ hash }) => !known.has(hash));
  const undone = memory.merged ? replaced : revertedAmong(replaced, merged, backedUpGradesIn(out, memory));
  const lost = new Set(undone.map(({ subject }) => subject));
  if (lost.size === 0) return;
  const lines = [
    `This merge would undo what has changed in ${out} since the last one: ${few([...lost], FACTS_SHOWN).join("; ")}.`,
    "Go on grading in that folder, and copy the shards' new adjustments into its table. Or grade each shard with the same files and options first, or merge into a new folder.",
  ];
  throw new UsageError(lines.map(shownLine).join("\n"));
}
