/** Matches stored grades to a gradebook's students, once, for a folder that has no table of students. */
import { indexBy } from "../../../base/index-by";
import type { AuthorInfo } from "../../intake/author-info";
import { sharedPrefix } from "../../submission-names";
import { parseUploadNames } from "../../intake/read-names";
import type { Caution } from "../../listener";
import type { Grade, GradesFile } from "../../result";
import type { GradebookEntry } from "../../roster/gradebook-rows";
import type { ConfirmedMatches } from "../match/confirmed";
import { isExact, matchInWords } from "../match/match";
import { matchSubmission } from "../match/owners";
import { buildClassTable, NO_LISTING } from "../enrollment";
import { joinStudents } from "./join";
import { inferLinks } from "./links";
import { sourcesOf, withStudents, type WithExport } from "./stored";
import { rowsBySubmission } from "../table";
import type { Attempt } from "../row";

type StoredSubmission = AuthorInfo & { name: string; grade: Grade };

/** Returns the submissions, with what the ledger's file names and the saved matches say about their authors. */
function submissionsIn({ grades, provenance, ledger = [] }: GradesFile, matches: ConfirmedMatches): StoredSubmission[] {
  const read = parseUploadNames(
    ledger.map(({ entry }) => entry),
    undefined,
  );
  const rows = indexBy(
    ledger.filter(({ state }) => state === "graded"),
    "submission",
  );
  const submitted = grades.filter(({ isAbsent }) => !isAbsent);
  const start = sharedPrefix(
    provenance?.submissions.map(({ name }) => name) ?? submitted.map((each) => each.submission),
  );
  return submitted.map((grade) => {
    const { submission: name, submitters } = grade;
    const { platform, author } = read.get(rows.get(name)?.entry ?? "") ?? {};
    return { name, grade, platform, author, submitters, start, confirmed: matches.of(name) };
  });
}

/**
 * Matches the submissions to the gradebook's students.
 *
 * @param file has no table of students, or only the one that its grades imply. A submission that has students there
 *   keeps them.
 */
export function withFirstMatch(
  file: GradesFile,
  entries: readonly GradebookEntry[],
  matches: ConfirmedMatches,
): WithExport {
  const submissions = submissionsIn(file, matches);
  const sources = { ...sourcesOf(file, entries), trustsUsernames: true };
  // A stored match stands for the row that it named, whatever name that had.
  const links = inferLinks(submissions, buildClassTable(joinStudents(sources).rows, NO_LISTING), () => true);
  const { rows, refusals } = joinStudents(sources, links);
  const cautions = refusals.map((each): Caution => [each]);
  const { directory } = buildClassTable(rows, NO_LISTING);
  const owned = rowsBySubmission(rows);
  for (const each of submissions.filter(({ name }) => !owned.has(name))) {
    const match = matchSubmission(directory, each.name, each);
    const attempt = attemptOf(each.grade, each.confirmed ? "match" : isExact(match) ? "id" : "guess");
    const guessedBecause = match.reasons.join(", and ") || undefined;
    for (const { row } of match.owners) row.submissions = [...row.submissions, { ...attempt, guessedBecause }];
    // A grading with a roster has already dealt with the doubts.
    const candidates = file.students === undefined ? match.candidates : [];
    for (const { row } of candidates) row.isWaiting = true;
    if (candidates.length > 0) cautions.push(matchInWords(each.name, match, directory));
  }
  return { graded: withStudents(file, rows), cautions };
}

export function attemptOf({ submission, submissionHash, times }: Grade, matchedBy: Attempt["matchedBy"]): Attempt {
  return { name: submission, hash: submissionHash, time: times?.submitted, matchedBy };
}
