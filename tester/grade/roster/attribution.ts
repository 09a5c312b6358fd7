/** Adds each grade's students and lateness, from the roster and the platform. */
import { showName } from "../../submission/file-name";
import type { HandedIn } from "../intake/handed-in";
import type { LateRule } from "../time/deadline";
import type { Doubt, Grade } from "../result";
import { disputedStatus, timeChecker } from "./doubtful-times";
import type { Directory } from "./match/directory";
import { fullLabelsOf, isExact, matchInWords } from "./match/match";
import { matchOf } from "./match/owners";
import type { Enrolled, Enrollment } from "./roster";
import { type Student, studentKey, severalSubmissionsInWords } from "../student";
import { NEAR_MS } from "./table/time-column";
import { teamGradesIn, type TeamGrades } from "./team-grades";
import { Teams, type Ownership } from "./teams";
import { longestExtension, timesOf, timingOf, type Timing } from "./timing";
import { unreadRemarks, unusedCells } from "./unused-cells";
import { withCircumstances } from "../sheet";
import { indexBy } from "../../base/group-by";
import { studentOf as listed } from "../students/table";
import type { Attempt } from "../students/row";
import { inQuotes } from "./table/sheet";
import { pageFolder } from "../pages/markup";
import { attemptChecker, unlistedUploads } from "./other-attempts";
import { laterWorkFinder, otherAuthorIn } from "./doubtful-authors";

interface Double {
  student: Student;
  submissions: string[];
  /** Some of them are a teammate's. */
  isByTeam: boolean;
}

/** A class's grades with their students, and the problems found in matching them. */
export interface Attributed extends TeamGrades {
  grades: Grade[];
  /** The students who submitted nothing, or undefined without a roster. */
  absent: Student[] | undefined;
  /** Submissions that match no student on the roster. */
  strangers: string[];
  /** Students with a submission whom only the gradebook or an earlier grading knows. */
  offRoster: Student[];
  /** Each student's submissions, by her key. */
  attempts: Map<string, Attempt[]>;
  /** Submissions that have the same files as a teammate's. */
  copies: string[];
  /** Submissions that may belong to these students too, if the instructor confirms it. */
  undecided: Map<string, Student[]>;
  /** Lines that describe each inexact match. */
  guesses: string[];
  doubles: Double[];
  /** Undisputed submissions whose time is unknown, so they can't be compared with the deadline. */
  untimed: string[];
  /** Submissions whose time is so far from the deadline that the deadline's year may be wrong. */
  remote: string[];
  /** A sentence for each submission whose time on the roster contradicts the download or the gradebook. */
  disputes: string[];
  /** A sentence for each submission whose status or flag on the platform contradicts its grade. */
  statuses: string[];
  /** A sentence for each student with a late penalty whose row has a remark. */
  remarks: string[];
  /** Sentences about the roster's cells that reach no grade. */
  unused: string[];
}

/** The inputs to a grade that don't come from the tests. */
interface CourseRecords {
  late: LateRule;
  roster?: Enrollment | undefined;
  /** The weight of each lab part in the total. A part that isn't listed is worth its own points. */
  worth?: Readonly<Record<string, number>>;
  /** The hash of each submission's files. */
  hashes?: ReadonlyMap<string, string>;
}

type Owned = HandedIn & Ownership;

/** @param held the whole class, even if only one shard was graded */
export function attribute(
  grades: readonly Grade[],
  held: readonly HandedIn[],
  { late, roster, worth = {}, hashes = new Map() }: CourseRecords,
): Attributed {
  const teams = new Teams(roster, held);
  const owned = held.map((each) => ({ ...each, ...teams.ownershipOf(each) }));
  const daysLateOf = (each: Owned): number =>
    timingOf(each, each.authors, longestExtension(each.owners, late), late).lateness?.days ?? 0;
  const shares = sharesOf(owned);
  const byStudent = new Map([...shares].map(([student, own]) => [student, counting(student, own, hashes, daysLateOf)]));
  const all = owned.map((each) => {
    const students = each.owners.filter((owner) => byStudent.get(owner)!.includes(each));
    // The time of a teammate who could get any of several submissions must not make one of their authors late.
    const timed = students.filter((student) => each.authors.includes(student) || shares.get(student)!.length === 1);
    return { ...each, students, timing: timingOf(each, timed, longestExtension(each.owners, late), late) };
  });
  const byName = indexBy(all, "name");
  const submissionsOf = (student: Enrolled): typeof all =>
    byStudent.get(student)?.map(({ name }) => byName.get(name)!) ?? [];
  const studentOf = (enrolled: Enrolled): Student => listed(enrolled, submissionsOf(enrolled).length);
  const attemptsOf = (student: Enrolled): Attempt[] =>
    submissionsOf(student).map((each) => {
      const others = shares.get(student)!.filter((other) => !byStudent.get(student)!.includes(other));
      return {
        name: each.name,
        hash: hashes.get(each.name) ?? "",
        time: timesOf(each.timing, late).times?.submitted,
        matchedBy: matchedBy(student, each, roster!.directory),
        ...(others.length > 0 && { copies: others.map(({ name }) => name) }),
      };
    });
  const attempts = new Map([...byStudent.keys()].map((student) => [studentKey(student), attemptsOf(student)]));
  const namesOf = (isWanted: (each: (typeof all)[number]) => boolean): string[] =>
    all.filter(isWanted).map(({ name }) => name);
  const teamGrades = teamGradesIn(all, teams, roster);
  const checkTime = timeChecker(all, teams, roster, late);
  const laterWorkOf = laterWorkFinder(owned);
  const checkAttempt = attemptChecker(all);
  return {
    grades: grades.map((grade) => {
      const each = byName.get(grade.submission)!;
      const owners = teamGrades.withheldTeams.get(each.name) ?? otherAuthorIn(each, roster) ?? laterWorkOf(each);
      const doubted = withDoubts(grade, owners, [...checkTime(each), ...checkAttempt(each)]);
      return withStudents(withRecords(doubted, each, late, worth), each.students.map(studentOf));
    }),
    absent: roster?.students.filter((student) => !byStudent.has(student) && !student.isOffRoster).map(studentOf),
    offRoster: [...byStudent.keys()].filter(({ isOffRoster }) => isOffRoster).map(studentOf),
    attempts,
    copies: copiesIn([...attempts.values()].flat()),
    strangers: roster === undefined ? [] : namesOf(({ owners, confirmed }) => owners.length === 0 && confirmed !== ""),
    undecided: undecidedIn(all, studentOf),
    guesses: roster === undefined ? [] : guessesIn(held, roster),
    doubles: doublesIn(byStudent, studentOf),
    ...timeWarningsIn(all, late),
    ...teamGrades,
    unused: roster === undefined ? [] : unusedCells(roster, { late, teams, submissionsOf }),
  };
}

function timeWarningsIn(
  all: readonly (Owned & { timing: Timing })[],
  late: LateRule,
): Pick<Attributed, "untimed" | "remote" | "disputes" | "statuses" | "remarks"> {
  const untimed = all.filter(({ timing }) => timing.submittedAtMs === undefined && !timing.dispute);
  return {
    untimed: late.dueMs === undefined ? [] : untimed.map(({ name }) => name),
    remote: all.filter((each) => isRemote(each, late)).map(({ name }) => name),
    disputes: all.flatMap(({ name, timing }) => (timing.dispute ? `${showName(name)}: ${timing.dispute.text}.` : [])),
    statuses: [...all.flatMap((each) => disputedStatus(each, late)), ...unlistedUploads(all)],
    remarks: all.flatMap(unreadRemarks),
  };
}

function undecidedIn(all: readonly Owned[], studentOf: (each: Enrolled) => Student): Map<string, Student[]> {
  const doubtful = all.filter(({ candidates }) => candidates.length > 0);
  return new Map(doubtful.map(({ name, candidates }) => [name, candidates.map(studentOf)]));
}

function copiesIn(attempts: readonly Attempt[]): string[] {
  return [...new Set(attempts.flatMap(({ name, copies }) => (copies ? [name, ...copies] : [])))].sort();
}

function withDoubts(grade: Grade, owners: string | undefined, times: Doubt[]): Grade {
  const doubts: Doubt[] = owners === undefined ? times : [{ about: "owners", text: owners }, ...times];
  return doubts.length === 0 ? grade : { ...grade, doubts };
}

function withRecords(
  grade: Grade,
  { timing, submitters, confirmed, uploadOrder }: HandedIn & { timing: Timing },
  late: LateRule,
  worth: Readonly<Record<string, number>>,
): Grade {
  return {
    ...withCircumstances(grade, timing.lateness, worth),
    ...timesOf(timing, late),
    ...(submitters && { submitters: [...submitters] }),
    ...(uploadOrder && { uploadOrder }),
    ...(confirmed === "" && { isForNobody: true }),
    ...(timing.dispute && { timeDispute: timing.dispute.text }),
  };
}

function sharesOf(all: readonly Owned[]): Map<Enrolled, Owned[]> {
  const shares = new Map<Enrolled, Owned[]>();
  for (const each of all) for (const owner of each.owners) shares.set(owner, [...(shares.get(owner) ?? []), each]);
  return shares;
}

/**
 * If teammates hand in the same files, there is nothing to choose: authors keep their own copies, and the others get
 * the one with the fewest late days.
 */
function counting(
  student: Enrolled,
  submissions: Owned[],
  hashes: ReadonlyMap<string, string>,
  daysLateOf: (submission: Owned) => number,
): Owned[] {
  // An open submission may hold newer work than its hash shows.
  if (submissions.length === 1 || submissions.some(({ open }) => open !== undefined)) return submissions;
  if (new Set(submissions.map(({ name }) => hashes.get(name) ?? name)).size > 1) return submissions;
  const own = submissions.filter(({ authors }) => authors.includes(student));
  return own.length > 0 ? own : [...submissions].sort((a, b) => daysLateOf(a) - daysLateOf(b)).slice(0, 1);
}

function matchedBy(student: Enrolled, submission: Owned, directory: Directory<Enrolled>): Attempt["matchedBy"] {
  if (!submission.authors.includes(student)) return "teammate";
  if (submission.confirmed !== undefined) return "match";
  return isExact(matchOf(directory, submission.name, submission)) ? "id" : "guess";
}

function doublesIn(byStudent: ReadonlyMap<Enrolled, Owned[]>, studentOf: (each: Enrolled) => Student): Double[] {
  return [...byStudent]
    .filter(([, submissions]) => submissions.length > 1)
    .map(([student, submissions]) => ({
      student: studentOf(student),
      submissions: submissions.map(({ name }) => name),
      isByTeam: submissions.some(({ authors }) => !authors.includes(student)),
    }));
}

function isRemote({ submittedAtMs }: HandedIn, { dueMs }: LateRule): boolean {
  return submittedAtMs !== undefined && dueMs !== undefined && Math.abs(submittedAtMs - dueMs) > NEAR_MS;
}

/** Returns the students whom a submission is named after, if a match has taken it from them. */
export function overruledBy<T extends Enrolled>(directory: Directory<T>, submission: HandedIn): readonly T[] {
  if (submission.confirmed === undefined) return [];
  const own = matchOf(directory, submission.name, { ...submission, confirmed: undefined });
  const { owners } = matchOf(directory, submission.name, submission);
  if (own.owners.length === 0) return directory.byHandle(submission.name).filter((each) => !owners.includes(each));
  return own.owners.some((each) => owners.includes(each)) ? [] : own.owners;
}

function guessesIn(held: readonly HandedIn[], { directory }: Enrollment): string[] {
  return held.flatMap((each) => {
    const match = matchOf(directory, each.name, each);
    if (each.confirmed === undefined) return matchInWords(each.name, match, directory);
    const named = overruledBy(directory, each);
    if (named.length === 0 || match.owners.length === 0) return [];
    const owners = fullLabelsOf(match.owners);
    return `${inQuotes(each.name)} is credited to ${owners}, although it is named after ${fullLabelsOf(named)}. Send ${pageFolder("students", each.name)} to ${owners}.`;
  });
}

function withStudents(grade: Grade, students: Student[]): Grade {
  const doubles = students.filter(({ submissions }) => submissions !== undefined);
  const notes = doubles.map(severalSubmissionsInWords);
  return students.length === 0 ? grade : { ...grade, students, notes: [...notes, ...grade.notes] };
}
