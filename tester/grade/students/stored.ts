/** Joins an export into stored grades, for a command that has no download. */
import { indexBy } from "../../base/group-by";
import { sharedStart, type AuthorInfo } from "../intake/author-info";
import { readNames } from "../intake/platform";
import type { Grade, GradesFile } from "../result";
import type { GradebookEntry } from "../roster/gradebook-rows";
import type { Confirmed } from "../roster/match/confirmed";
import { isExact, matchInWords } from "../roster/match/match";
import { matchOf } from "../roster/match/owners";
import { NO_SUBMISSION, studentKey } from "../student";
import { classTableOf, NO_LISTING, type Member } from "./enrollment";
import { joinExport, signatureOf, type Link } from "./join";
import { linksBy } from "./links";
import { personOf, rowsBySubmission, studentOf } from "./table";
import type { Attempt, StudentRow } from "./row";

type StoredSubmission = AuthorInfo & { name: string; grade: Grade };

/** Returns the submissions, with what the ledger's file names and the saved matches say about their authors. */
function submissionsIn({ grades, provenance, ledger = [] }: GradesFile, matches: Confirmed): StoredSubmission[] {
  const read = readNames(
    ledger.map(({ entry }) => entry),
    undefined,
  );
  const rows = indexBy(
    ledger.filter(({ state }) => state === "graded"),
    "submission",
  );
  const submitted = grades.filter(({ isAbsent }) => !isAbsent);
  const start = sharedStart(
    provenance?.submissions.map(({ name }) => name) ?? submitted.map((each) => each.submission),
  );
  return submitted.map((grade) => {
    const { submission: name, submitters } = grade;
    const { platform, author } = read.get(rows.get(name)?.entry ?? "") ?? {};
    return { name, grade, platform, author, submitters, start, confirmed: matches.of(name) };
  });
}

/**
 * Returns the grades with the gradebook's students in their table. A submission keeps its students. Only one that has
 * none is matched.
 */
export function withExport(
  file: GradesFile,
  entries: readonly GradebookEntry[],
  matches: Confirmed,
): { graded: GradesFile; guesses: string[] } {
  const submissions = submissionsIn(file, matches);
  const joined = joinExport(file.students ?? [], entries);
  const rows = linked(joined.rows, linksBy(matches, submissions, classTableOf(joined.rows, NO_LISTING)));
  const { directory } = classTableOf(rows, NO_LISTING);
  const owned = rowsBySubmission(rows);
  const byKey = new Map(rows.map((row) => [row.key, row]));
  const update = ({ key }: Member, change: (row: StudentRow) => Partial<StudentRow>): void =>
    void byKey.set(key, { ...byKey.get(key)!, ...change(byKey.get(key)!) });
  const guesses = submissions
    .filter(({ name }) => !owned.has(name))
    .flatMap((each) => {
      const match = matchOf(directory, each.name, each);
      const attempt = attemptOf(each.grade, each.confirmed ? "match" : isExact(match) ? "id" : "guess");
      for (const owner of match.owners) update(owner, (row) => ({ submissions: [...row.submissions, attempt] }));
      // The grading has already dealt with the doubts about the students that it knew.
      if (file.students === undefined) for (const each of match.candidates) update(each, () => ({ isWaiting: true }));
      return match.owners.length > 0 || file.students === undefined ? matchInWords(each.name, match, directory) : [];
    });
  return { graded: withStudents(file, [...byKey.values()]), guesses: [...joined.guesses, ...guesses] };
}

export function attemptOf({ submission, submissionHash, times }: Grade, matchedBy: Attempt["matchedBy"]): Attempt {
  return { name: submission, hash: submissionHash, time: times?.submitted, matchedBy };
}

/** Moves each linked row of the gradebook to its student on the roster. */
function linked(rows: readonly StudentRow[], links: readonly Link[]): StudentRow[] {
  const byRoster = new Map(links.map(([student, person]) => [signatureOf(student), person]));
  const moved = new Set([...byRoster.values()].map(signatureOf));
  return rows.flatMap((row): StudentRow[] => {
    const gradebook = row.roster && byRoster.get(signatureOf(row.roster));
    if (gradebook !== undefined) return [{ ...row, gradebook, listedBy: ["roster", "gradebook"] }];
    return row.roster === undefined && row.gradebook && moved.has(signatureOf(row.gradebook)) ? [] : [row];
  });
}

/** Lists the students in each grade that has none yet. Without a roster, the gradebook also says who is absent. */
function withStudents(file: GradesFile, students: StudentRow[]): GradesFile {
  const owners = rowsBySubmission(students);
  const listed = (row: StudentRow) => studentOf({ ...personOf(row), key: row.key }, row.submissions.length);
  const grades = file.grades.map((grade) => {
    const rows = grade.students === undefined ? owners.get(grade.submission) : undefined;
    return rows === undefined ? grade : { ...grade, students: rows.map(listed) };
  });
  const submitters = new Set(students.filter(({ submissions }) => submissions.length > 0).map(({ key }) => key));
  const absent = file.absent?.filter((student) => !submitters.has(studentKey(student)));
  if (students.some(({ listedBy }) => listedBy.includes("roster"))) return { ...file, grades, absent, students };
  const names = new Set(grades.map(({ submission }) => submission));
  const known = new Set([...submitters, ...(absent ?? []).map(studentKey)]);
  const added = students.filter(
    ({ key, listedBy, isWaiting }) =>
      listedBy.length > 0 && !isWaiting && !known.has(key) && !names.has(NO_SUBMISSION + key),
  );
  return { ...file, grades, absent: [...(absent ?? []), ...added.map(listed)], students };
}
