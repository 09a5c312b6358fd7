/**
 * Joins a gradebook export into the table of students of saved grades, for a command that has no download of
 * submissions.
 */
import type { Caution } from "../../listener";
import { submissionNamesOf, type GradesFile } from "../../result";
import type { GradebookEntry } from "../../roster/gradebook-rows";
import { NO_SUBMISSION_PREFIX, studentKey } from "../../student";
import { joinStudents, type Sources } from "./join";
import { isOnRoster, personFinder, rowsBySubmission, studentOf } from "../table";
import type { StudentRow } from "../row";

export interface WithExport {
  graded: GradesFile;
  cautions: Caution[];
}

const NEW_STUDENTS = "This export has new students. To match submissions to them, add the class folder to the command.";

/**
 * Adds the export's students. It matches no submission to them, because only a full grading applies a student's times
 * and her team.
 */
export function withExport(file: GradesFile, entries: readonly GradebookEntry[]): WithExport {
  const { rows, refusals } = joinStudents(sourcesOf(file, entries));
  const known = new Set(file.students?.map(({ key }) => key));
  const owners = rowsBySubmission(rows);
  const hasUnmatchedSubmission = file.grades.some(
    (grade) => !grade.isAbsent && !grade.isForNobody && !owners.has(grade.submission),
  );
  const advice = hasUnmatchedSubmission && rows.some(({ key }) => !known.has(key)) ? [NEW_STUDENTS] : [];
  return { graded: withStudents(file, rows), cautions: [...refusals, ...advice].map((each) => [each]) };
}

/** The roster is the one that the table was made with. */
export function sourcesOf({ students: stored = [] }: GradesFile, entries: readonly GradebookEntry[]): Sources {
  const roster = stored.filter(isOnRoster).map((row) => row.roster!);
  return { roster: roster.length === 0 ? undefined : roster, entries, stored };
}

/** Lists the students in each grade that has none yet. Without a roster, the gradebook also says who is absent. */
export function withStudents(file: GradesFile, students: StudentRow[]): GradesFile {
  const owners = rowsBySubmission(students);
  const personOf = personFinder(students);
  const listed = (row: StudentRow) => studentOf({ ...personOf(row), key: row.key }, row.submissions.length);
  const grades = file.grades.map((grade) => {
    const rows = grade.students === undefined ? owners.get(grade.submission) : undefined;
    return rows === undefined ? grade : { ...grade, students: rows.map(listed) };
  });
  const submitters = new Set(students.filter(({ submissions }) => submissions.length > 0).map(({ key }) => key));
  const absent = file.absent?.filter((student) => !submitters.has(studentKey(student)));
  if (students.some(isOnRoster)) return { ...file, grades, absent, students };
  const names = new Set(submissionNamesOf(grades));
  const known = new Set([...submitters, ...(absent ?? []).map(studentKey)]);
  const added = students.filter(
    ({ key, listedBy, isWaiting }) =>
      listedBy.length > 0 && !isWaiting && !known.has(key) && !names.has(NO_SUBMISSION_PREFIX + key),
  );
  return { ...file, grades, absent: [...(absent ?? []), ...added.map(listed)], students };
}
