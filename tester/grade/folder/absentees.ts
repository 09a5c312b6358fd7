/** A student who submitted nothing has a grade for as long as an adjustment names her. */
import { hasTotal, type Absent, type Doubt, type Grade, type GradesFile, type LabGrade } from "../result";
import { absenteeName, NO_SUBMISSION } from "../student";
import { applyAdjustments, areSame, type Adjustments } from "./adjustments-file";
import { labelOfRow } from "../students/table";
import { quotedList } from "../roster/table/table";
import { UsageError } from "../../base/usage-error";
import { clockReadingsOf } from "../time/readings";
import { groupBy, indexBy } from "../../base/group-by";

const NOTHING = "Nothing was submitted.";

/** Returns the class with these adjustments instead of its old ones. @throws UsageError */
export function withAdjustments(file: GradesFile, adjustments: Adjustments): GradesFile {
  checkCopies(file, adjustments);
  const submitted = file.grades.filter(({ isAbsent }) => !isAbsent);
  const earlier = file.grades.flatMap(({ isAbsent, students = [] }) => (isAbsent ? students : []));
  const absent: Absent[] = [...earlier, ...(file.absent ?? [])];
  // Added points say nothing about work that the download lacks.
  const missing = missingNamesIn(file);
  const isDecided = (name: string): boolean =>
    adjustments.get(name)?.some(({ kind }) => kind === "total" || !missing.has(name)) === true;
  const named = absent.filter(
    (student) => submitted.length > 0 && student.open === undefined && isDecided(absenteeName(student)),
  );
  const grades = [...submitted, ...named.map((student) => emptyGrade(student, submitted[0]))];
  return {
    ...file,
    grades: applyAdjustments(grades, adjustments),
    absent: file.absent && absent.filter((student) => !named.includes(student)),
  };
}

/** Returns the names that the students whose work the download lacks would have as absentees. */
export function missingNamesIn({ students = [] }: GradesFile): Set<string> {
  return new Set(students.filter(({ isMissing }) => isMissing).map(({ key }) => NO_SUBMISSION + key));
}

type Grading = Pick<GradesFile, "grades" | "students">;

/**
 * Returns a function that doubts the points that were added to no submission, if her work may exist. Points that an
 * older release gave despite the same clue stay.
 */
export function lostWorkFinder(file: Grading, last: Grading = { grades: [] }): (grade: Grade) => Doubt[] {
  const [clueOf, lastClueOf] = [file, last].map(clueFinder);
  const given = indexBy(last.grades.filter(hasTotal), "submission");
  return (grade) => {
    const clue = clueOf(grade);
    const was = given.get(grade.submission);
    if (clue === undefined || (was && lastClueOf(was) === clue && areSame(was.adjustments, grade.adjustments)))
      return [];
    const text = `Its points were added to no submission, but ${clue}. Add or match the student's work, or give a total in adjustments.csv instead.`;
    return [{ about: "owners", text }];
  };
}

function clueFinder({ grades, students = [] }: Grading): (grade: Grade) => string | undefined {
  const attempts = groupBy(
    students.flatMap(({ submissions }) => submissions),
    ({ name }) => name,
  );
  const stray = grades.find(({ submission, submitters = [], isForNobody, isAbsent }) => {
    const authors = attempts.get(submission)?.filter(({ matchedBy }) => matchedBy !== "teammate") ?? [];
    const isDecided = isForNobody || isAbsent || authors.some(({ matchedBy }) => matchedBy === "match");
    return !isDecided && authors.length < Math.max(1, submitters.length);
  });
  const times = new Map(students.map(({ key, submittedText }) => [NO_SUBMISSION + key, submittedText]));
  return ({ isAbsent, submission, adjustments = [] }) => {
    if (!isAbsent || adjustments.some(({ kind }) => kind === "total")) return undefined;
    if (clockReadingsOf(times.get(submission) ?? "").length > 0) return 'the student has a "submitted" time';
    return stray && `an author of ${quotedList([stray.submission])} matches nobody`;
  };
}

/** A student without a copy of her own could get any of her teammates', so they need the same adjustments. */
function checkCopies({ students = [] }: GradesFile, adjustments: Adjustments): void {
  for (const row of students)
    for (const { name, matchedBy, copies = [] } of row.submissions) {
      if (matchedBy !== "teammate" || copies.every((copy) => areSame(adjustments.get(copy), adjustments.get(name))))
        continue;
      throw new UsageError(
        `${quotedList([name, ...copies].sort())} have the same files, and each could count for ${labelOfRow(row)}: give them the same adjustments, or keep only one.`,
      );
    }
}

/** Returns 0 points for the lab parts that a classmate was graded on. */
function emptyGrade(student: Absent, classmate: Grade): Grade {
  return {
    submission: absenteeName(student),
    submissionHash: "",
    notes: [NOTHING],
    labs: classmate.labs.map(emptyLab),
    students: [student],
    isAbsent: true,
    worth: classmate.worth,
  };
}

function emptyLab({ lab, points }: LabGrade): LabGrade {
  return { lab, status: "rejected", points, earned: 0, because: NOTHING, isByHand: true, problems: [], tests: [] };
}
