/** Stops a merge that would undo what was graded into the merged folder since the last one. */
import { sha256 } from "../../base/platform/sha256";
import { few } from "../../base/text/few";
import { shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import type { GradesFile } from "../result";
import { inQuotes } from "../roster/table/sheet";
import { labelOfRow } from "../students/table";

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
  return grades.flatMap(({ submission, submissionHash, labs, lateness, worth, isAbsent }) => {
    const points = labs.map(({ lab, earned }) => [lab, earned, worth?.[lab]]);
    const value = [submission, submissionHash, points, lateness?.percent ?? 0];
    return isAbsent ? [] : factOf(`the grade of ${inQuotes(submission)}`, value);
  });
}

function studentFactsIn({ students = [] }: GradesFile, hasGradebook = true): Fact[] {
  return students.flatMap((row) => {
    const { key, submissions, closedColumns = [], outdated } = row;
    const who = labelOfRow(row);
    const cells = hasGradebook ? [...closedColumns, ...(outdated === undefined ? [] : [outdated])] : [];
    return [
      ...submissions.map(({ name }) => factOf(`the submission of ${who}`, [key, name])),
      ...cells.map((cell) => factOf(`the gradebook's row of ${who}`, [key, cell])),
    ];
  });
}

/** Returns a hash of each fact that decides a grade or a cell, apart from the adjustments, which a merge keeps. */
export function factHashesOf(file: GradesFile): string[] {
  return [...gradeFactsIn(file), ...studentFactsIn(file)].map(({ hash }) => hash);
}

/** @param last the hashes at the last merge @throws UsageError if the folder has a fact that neither merge has */
export function checkNothingUndone(out: string, own: GradesFile, last: readonly string[], merged: GradesFile): void {
  const known = new Set([...last, ...factHashesOf(merged)]);
  const tables = new Set(merged.students?.flatMap(({ listedBy }) => listedBy));
  // Shards without a table say nothing about its students.
  const facts = [...gradeFactsIn(own), ...(tables.size > 0 ? studentFactsIn(own, tables.has("gradebook")) : [])];
  const lost = new Set(facts.filter(({ hash }) => !known.has(hash)).map(({ subject }) => subject));
  if (lost.size === 0) return;
  const lines = [
    `This merge would undo what has changed in ${out} since the last one: ${few([...lost], FACTS_SHOWN).join("; ")}.`,
    "Go on grading in that folder, and copy the shards' new adjustments into its table. Or grade each shard with the same files and options first, or merge into a new folder.",
  ];
  throw new UsageError(lines.map(shownLine).join("\n"));
}
