/**
 * Attributes a class's grades to students: adds each grade's authors and lateness, from the roster and the platform,
 * and collects the problems in matching them, such as a student with several submissions.
 *
 * A submission's `authors` are the students whom its name or a --match identifies. Its `owners` are the authors and
 * their teammates. Its `students` are the owners for whom it counts, since teammates may each have handed in a copy.
 * `confirmed` is the instructor's --match for it, and is "" if that gives it to nobody.
 */
import { unique, without } from "../../base/lists";
import type { HandedIn } from "../intake/handed-in";
import { type LateRule, deadlineOf } from "../time/deadline";
import type { Grade } from "../result";
import type { Caution } from "../listener";
import { latenessDoubt, type UnknownLateness } from "./missing-time";
import type { Directory } from "./match/directory";
import { matchInWords } from "./match/match";
import { matchSubmission } from "./match/owners";
import type { Enrolled, Enrollment } from "../roster/roster";
import { type Student, studentKey, severalSubmissionsInWords } from "../student";
import { Teams, type Ownership } from "./teams";
import { timesOf, resolveTiming, type Timing } from "./timing";
import { withLatenessAndWeights, hasAllPoints } from "../sheet";
import { indexBy } from "../../base/index-by";
import { studentOf as listed } from "./table";
import type { Attempt } from "./row";

/** A student who has more than one submission. */
interface SeveralSubmissions {
  student: Student;
  submissions: string[];
  /** Some of them are a teammate's. */
  isByTeam: boolean;
}

/** A class's grades with their students, and the problems found in matching them. */
export interface Attributed {
  grades: Grade[];
  /** The students who submitted nothing, or undefined without a roster. */
  absent: Student[] | undefined;
  /** Submissions that match no student on the roster. */
  strangers: string[];
  /** Set if some of them have only a student's name, and the tables have no names. */
  lacksNames: boolean;
  /** Students with a submission whom only the gradebook lists. */
  offRoster: Student[];
  /** Each student's submissions, by the student's key. */
  attempts: Map<string, Attempt[]>;
  /** The teams in which a member has a submission that doesn't name that member. */
  sharingTeams: string[];
  /** A warning for each submission that may belong to further students, if the instructor confirms it. */
  undecided: Map<string, Caution>;
  doubles: SeveralSubmissions[];
  /** The submissions that count as on time only because nothing says when they were made. */
  untimed: string[];
  /** The percentage that each submission loses for lateness. */
  penalties: Map<string, number>;
  /** Returns the time and the lateness of any attempt of a submission, with and without the roster's extensions. */
  timingsOf: (attempt: HandedIn) => [Timing, Timing];
}

/** The inputs to a grade that don't come from the tests. */
interface CourseRecords {
  late: LateRule;
  roster?: Enrollment | undefined;
  /** The weight of each lab part in the total. A part that isn't listed is worth its own points. */
  worth?: Readonly<Record<string, number>>;
  /** The hash of each submission's files. */
  hashes?: ReadonlyMap<string, string>;
  /** The submissions whose penalty depends on a time zone that nobody has stated. */
  zoneDependent?: ReadonlySet<string> | undefined;
  /** The submissions whose files the instructor has vouched for as punctual. */
  vouched?: ReadonlySet<string>;
  /** By submission, the attempt that counts, if two were tested. */
  counted?: ReadonlyMap<string, HandedIn> | undefined;
}

type OwnedSubmission = HandedIn & Ownership;

type TimedSubmission = OwnedSubmission & { timing: Timing };

/** Returns the doubts that withhold a grade because its time is unusable or missing, or what ends them. */
function findTimeDoubts(
  each: TimedSubmission,
  { labs }: Grade,
  records: CourseRecords,
  hasAnyTimes: boolean,
): Pick<Grade, "doubts" | "isOnTime"> {
  const { problems } = each.timing;
  if (problems.length > 0) return { doubts: problems.map((text) => ({ about: "row", text })) };
  // Newer work can't be better than full points.
  const mayHaveBetter = isOutdated(each, records.late) && each.open === undefined && !hasAllPoints({ labs });
  const unknown = mayHaveBetter ? "repository" : whyLatenessIsUnknown(each, records, hasAnyTimes);
  if (unknown !== undefined) return { doubts: [latenessDoubt(unknown)] };
  return records.vouched?.has(each.name) && (isUntimed(each) || isInGap(each)) ? { isOnTime: true } : {};
}

/** Whether her repository's last fetch has failed, or was before a deadline that has passed since. */
function isOutdated({ fetchedAtMs = Infinity, timing }: TimedSubmission, late: LateRule): boolean {
  const dueMs = deadlineOf(timing, late);
  // oxlint-disable-next-line raftlab/deterministic -- a deadline passes in real time
  return fetchedAtMs === 0 || (fetchedAtMs < dueMs && dueMs < Date.now());
}

function isInGap({ timing, hasUndatedRival = false }: TimedSubmission): boolean {
  return timing.isInGap || hasUndatedRival;
}

function whyLatenessIsUnknown(
  each: TimedSubmission,
  { late, roster, zoneDependent, vouched }: CourseRecords,
  hasAnyTimes: boolean,
): UnknownLateness | undefined {
  const { name, owners, timing } = each;
  const isInClass = roster === undefined || owners.some(({ isOffRoster }) => !isOffRoster);
  if (!isInClass || late.percentADay === 0) return undefined;
  if (timing.isFlagged && timing.submittedAtMs === undefined) return "flag";
  if (isInGap(each) && !vouched?.has(name)) return "gap";
  if (zoneDependent?.has(name)) return "zone";
  return hasAnyTimes || vouched?.has(name) || each.open !== undefined ? undefined : "no times";
}

/** A roster may have times only for the late students. */
function hasTimeOrStatus({ submittedAtMs, status }: Enrolled): boolean {
  return submittedAtMs !== undefined || status?.hasSubmitted === true;
}

/** Whether an input has a time, a date or a flag for this submission, or would have a flag if it were late. */
function showsLateness({ platform, datesMs, seenAtMs, timing }: TimedSubmission): boolean {
  const { submittedAtMs = seenAtMs, isFlagged, problems } = timing;
  return (
    submittedAtMs !== undefined ||
    isFlagged ||
    problems.length > 0 ||
    !!datesMs?.length ||
    !!platform?.names?.flagsLateWork
  );
}

/**
 * Adds the students and the lateness to the grades.
 *
 * @param handedIn the whole class, even if only one shard was graded
 */
export function attributeGrades(
  grades: readonly Grade[],
  handedIn: readonly HandedIn[],
  records: CourseRecords,
): Attributed {
  const { late, roster, worth = {}, hashes = new Map<string, string>(), vouched } = records;
  const teams = new Teams(roster, handedIn);
  const owned = handedIn.map((each) => ({ ...each, ...teams.ownershipOf(each) }));
  const daysLateOf = (each: OwnedSubmission): number => resolveTiming(each, each.authors, late).lateness?.days ?? 0;
  const byOwner = groupByOwner(owned);
  const countedFor = new Map(
    [...byOwner].map(([student, own]) => [student, selectCountingSubmissions(student, own, hashes, daysLateOf)]),
  );
  const attributed = owned.map((each) => {
    const students = each.owners.filter((owner) => countedFor.get(owner)!.includes(each));
    // The time of a teammate who could get any of several submissions must not make one of their authors late.
    const timed = students.filter((student) => each.authors.includes(student) || byOwner.get(student)!.length === 1);
    return { ...each, students, timed, timing: resolveTiming(each, timed, late) };
  });
  const byName = indexBy(attributed, "name");
  const asAttempt = (attempt: HandedIn, changes: Partial<Enrolled> = {}): (typeof attributed)[number] => {
    const each = { ...byName.get(attempt.name)!, ...attempt };
    const owners = each.owners.map((owner) => ({ ...owner, ...changes }));
    return { ...each, timing: resolveTiming({ ...each, owners }, each.timed, late) };
  };
  const submissionsOf = (student: Enrolled): typeof attributed =>
    countedFor.get(student)?.map(({ name }) => byName.get(name)!) ?? [];
  const studentOf = (enrolled: Enrolled): Student => listed(enrolled, submissionsOf(enrolled).length);
  const attemptsOf = (student: Enrolled): Attempt[] => {
    const copies = byOwner.get(student)!.filter((other) => !countedFor.get(student)!.includes(other));
    return submissionsOf(student).map((each) => describeAttempt(student, each, copies, records));
  };
  const attempts = new Map([...countedFor.keys()].map((student) => [studentKey(student), attemptsOf(student)]));
  const namesOf = (matches: (each: (typeof attributed)[number]) => boolean): string[] =>
    attributed.filter(matches).map(({ name }) => name);
  const hasAnyTimes = attributed.some(showsLateness) || !!roster?.students.some(hasTimeOrStatus);
  const untimed = namesOf((each) => isUntimed(each) && !vouched?.has(each.name));
  const teammates = attributed.flatMap(({ students, authors }) => without(students, authors));
  return {
    grades: grades.map((grade) => {
      const counted = records.counted?.get(grade.submission);
      const each = counted ? asAttempt(counted) : byName.get(grade.submission)!;
      const timed = withStudents(withSubmissionFacts(grade, each, late, worth), each.students.map(studentOf));
      return { ...timed, ...findTimeDoubts(each, grade, records, hasAnyTimes) };
    }),
    absent: roster?.students.filter((student) => !countedFor.has(student) && !student.isOffRoster).map(studentOf),
    offRoster: [...countedFor.keys()]
      .filter((each) => each.isOffRoster && each.exportedTeam !== undefined)
      .map(studentOf),
    attempts,
    sharingTeams: unique(teammates.map(({ team }) => team)).sort(),
    strangers: roster === undefined ? [] : namesOf(({ owners, confirmed }) => owners.length === 0 && confirmed !== ""),
    lacksNames: roster?.students.every(({ name }) => name === "") === true && attributed.some(isUnmatchedFullName),
    undecided: roster === undefined ? new Map<string, Caution>() : findUndecidedMatches(attributed, roster),
    doubles: findSeveralSubmissions(countedFor, studentOf),
    untimed: late.dueMs === undefined || (late.percentADay > 0 && !hasAnyTimes) ? [] : untimed,
    penalties: new Map(attributed.map(({ name, timing }) => [name, timing.lateness?.percent ?? 0])),
    timingsOf: (attempt) => [asAttempt(attempt).timing, asAttempt(attempt, { extension: "" }).timing],
  };
}

function describeAttempt(
  student: Enrolled,
  submission: TimedSubmission,
  copies: readonly OwnedSubmission[],
  { hashes, late, roster }: CourseRecords,
): Attempt {
  return {
    name: submission.name,
    hash: hashes?.get(submission.name) ?? "",
    time: timesOf(submission.timing, late).times?.submitted,
    ...describeMatch(student, submission, roster!.directory),
    ...(copies.length > 0 && { copies: copies.map(({ name }) => name) }),
  };
}

/** Whether nothing says when the submission was made. If a platform flags each late upload, the others need no time. */
function isUntimed({ platform, timing, open }: TimedSubmission): boolean {
  if (open !== undefined || timing.isInGap) return false;
  const { submittedAtMs, isFlagged, dispute, problems } = timing;
  return (
    submittedAtMs === undefined && !platform?.names?.flagsLateWork && !isFlagged && !dispute && problems.length === 0
  );
}

function isUnmatchedFullName({ name, author = name, owners, confirmed }: OwnedSubmission): boolean {
  return owners.length === 0 && confirmed === undefined && /\p{L},? \p{L}/u.test(author);
}

function findUndecidedMatches(all: readonly OwnedSubmission[], { directory }: Enrollment): Map<string, Caution> {
  const matches = all.map((each) => ({ name: each.name, match: matchSubmission(directory, each.name, each) }));
  const undecided = matches.filter(({ match }) => match.candidates.length > 0);
  return new Map(undecided.map(({ name, match }) => [name, matchInWords(name, match, directory)]));
}

function withSubmissionFacts(
  grade: Grade,
  { timing, submitters, confirmed, uploadOrder, commit }: HandedIn & { timing: Timing },
  late: LateRule,
  worth: Readonly<Record<string, number>>,
): Grade {
  return {
    ...withLatenessAndWeights(grade, timing.lateness, worth),
    ...timesOf(timing, late),
    ...(commit && { commit }),
    ...(submitters && { submitters: [...submitters] }),
    ...(uploadOrder && { uploadOrder }),
    ...(confirmed === "" && { isForNobody: true }),
    ...(timing.dispute && { timeDispute: timing.dispute }),
  };
}

function groupByOwner(all: readonly OwnedSubmission[]): Map<Enrolled, OwnedSubmission[]> {
  const byOwner = new Map<Enrolled, OwnedSubmission[]>();
  for (const each of all) for (const owner of each.owners) byOwner.set(owner, [...(byOwner.get(owner) ?? []), each]);
  return byOwner;
}

/**
 * Returns the submissions that count for a student. If teammates hand in the same files, there is nothing to choose:
 * authors keep their own copies, and the others get the one with the fewest late days.
 */
function selectCountingSubmissions(
  student: Enrolled,
  submissions: OwnedSubmission[],
  hashes: ReadonlyMap<string, string>,
  daysLateOf: (submission: OwnedSubmission) => number,
): OwnedSubmission[] {
  // An open submission may hold newer work than its hash shows.
  if (submissions.length === 1 || submissions.some(({ open }) => open !== undefined)) return submissions;
  if (new Set(submissions.map(({ name }) => hashes.get(name) ?? name)).size > 1) return submissions;
  const own = submissions.filter(({ authors }) => authors.includes(student));
  return own.length > 0 ? own : submissions.toSorted((a, b) => daysLateOf(a) - daysLateOf(b)).slice(0, 1);
}

/**
 * Returns how a student came to own a submission: by an id, a guess, the instructor's --match, or through a teammate.
 */
function describeMatch(
  student: Enrolled,
  submission: OwnedSubmission,
  directory: Directory<Enrolled>,
): Pick<Attempt, "matchedBy" | "guessedBecause"> {
  const { reasons, candidates } = matchSubmission(directory, submission.name, submission);
  // If there are candidates, the reasons are about them and not about this student.
  const guess = reasons.length > 0 && candidates.length === 0 && { guessedBecause: reasons.join(", and ") };
  if (!submission.authors.includes(student)) return { matchedBy: "teammate", ...guess };
  return { matchedBy: submission.confirmed !== undefined ? "match" : guess ? "guess" : "id", ...guess };
}

function findSeveralSubmissions(
  byStudent: ReadonlyMap<Enrolled, OwnedSubmission[]>,
  studentOf: (each: Enrolled) => Student,
): SeveralSubmissions[] {
  return [...byStudent]
    .filter(([, submissions]) => submissions.length > 1)
    .map(([student, submissions]) => ({
      student: studentOf(student),
      submissions: submissions.map(({ name }) => name),
      isByTeam: submissions.some(({ authors }) => !authors.includes(student)),
    }));
}

function withStudents(grade: Grade, students: Student[]): Grade {
  const doubles = students.filter(({ submissions }) => submissions !== undefined);
  const notes = doubles.map(severalSubmissionsInWords);
  return students.length === 0 ? grade : { ...grade, students, notes: [...notes, ...grade.notes] };
}
