/** Adds each grade's students and lateness, from the roster and the platform. */
import { showName } from "../../submission/file-name";
import type { HandedIn } from "../intake/handed-in";
import type { LateRule } from "../time/deadline";
import type { Grade } from "../result";
import { aliasesOf } from "./match/directory";
import { isExact, matchInWords, overruledInWords } from "./match/match";
import { matchOf } from "./match/owners";
import type { Enrolled, Roster } from "./roster";
import { type Student, severalSubmissionsInWords } from "../student";
import { NEAR_MS } from "./table/time-column";
import { Teams, type Ownership } from "./teams";
import { longestExtension, timesOf, timingOf } from "./timing";
import { unusedCells } from "./unused-cells";
import { withCircumstances } from "../sheet";
import { indexBy } from "../../base/group-by";

interface Double {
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
  /** Submissions that also count for teammates of their authors. */
  shared: string[];
  /** Sentences about the roster's cells that reach no grade. */
  unused: string[];
}

/** The inputs to a grade that don't come from the tests. */
interface CourseRecords {
  late: LateRule;
  roster?: Roster | undefined;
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
  const byStudent = submissionsByStudent(owned, hashes);
  const all = owned.map((each) => {
    const students = each.owners.filter((owner) => byStudent.get(owner)!.includes(each));
    return { ...each, students, timing: timingOf(each, students, longestExtension(each.owners, late), late) };
  });
  const byName = indexBy(all, "name");
  const submissionsOf = (student: Enrolled): typeof all =>
    byStudent.get(student)?.map(({ name }) => byName.get(name)!) ?? [];
  const studentOf = (enrolled: Enrolled): Student => {
    const { name, id, login, section } = enrolled;
    const { length } = submissionsOf(enrolled);
    const aliases = aliasesOf(enrolled);
    return {
      name,
      id,
      login,
      section,
      ...(aliases.length > 0 && { aliases }),
      ...(length > 1 ? { submissions: length } : {}),
    };
  };
  const namesOf = (isWanted: (each: (typeof all)[number]) => boolean): string[] =>
    all.filter(isWanted).map(({ name }) => name);
  return {
    grades: grades.map((grade) => {
      const { students, timing, submitters } = byName.get(grade.submission)!;
      const counted = { ...withCircumstances(grade, timing.lateness, worth), ...timesOf(timing, late) };
      return withStudents(
        {
          ...counted,
          ...(submitters && { submitters: [...submitters] }),
          ...(timing.dispute && { timeDispute: timing.dispute }),
        },
        students.map(studentOf),
      );
    }),
    absent: roster?.students.filter((student) => !byStudent.has(student)).map(studentOf),
    strangers: roster === undefined ? [] : namesOf(({ owners }) => owners.length === 0),
    undecided: new Map(
      all
        .filter(({ candidates }) => candidates.length > 0)
        .map(({ name, candidates }) => [name, candidates.map(studentOf)]),
    ),
    guesses: roster === undefined ? [] : guessesIn(held, roster),
    doubles: doublesIn(byStudent, studentOf),
    untimed:
      late.dueMs === undefined ? [] : namesOf(({ timing }) => timing.submittedAtMs === undefined && !timing.dispute),
    remote: held.filter((each) => isRemote(each, late)).map(({ name }) => name),
    disputes: all.flatMap(({ name, timing }) => (timing.dispute ? `${showName(name)}: ${timing.dispute}.` : [])),
    shared: namesOf(({ students, authors }) => students.length > authors.length),
    unused: roster === undefined ? [] : unusedCells(roster, { late, teams, submissionsOf }),
  };
}

/**
 * If teammates hand in the same files, there is nothing to choose: authors keep their own copies, and the others get
 * the first.
 */
function submissionsByStudent(all: readonly Owned[], hashes: ReadonlyMap<string, string>): Map<Enrolled, Owned[]> {
  const byStudent = new Map<Enrolled, Owned[]>();
  for (const each of all)
    for (const owner of each.owners) byStudent.set(owner, [...(byStudent.get(owner) ?? []), each]);
  for (const [student, submissions] of byStudent) {
    // An open submission may hold newer work than its hash shows.
    if (submissions.some(({ open }) => open !== undefined)) continue;
    if (new Set(submissions.map(({ name }) => hashes.get(name) ?? name)).size > 1) continue;
    const own = submissions.filter(({ authors }) => authors.includes(student));
    byStudent.set(student, own.length > 0 ? own : submissions.slice(0, 1));
  }
  return byStudent;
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

function guessesIn(held: readonly HandedIn[], { directory }: Roster): string[] {
  return held.flatMap((each) => {
    const match = matchOf(directory, each.name, each);
    if (each.confirmed === undefined) return matchInWords(each.name, match, { directory, option: "--match" });
    // Ignore the gradebook here, because conflicts with its ids are reported later, when the gradebook is filled in.
    const own = matchOf(directory, each.name, { ...each, confirmed: undefined, inGradebook: undefined });
    return overruledInWords(each.name, match.owners, isExact(own) ? own.owners : []);
  });
}

function withStudents(grade: Grade, students: Student[]): Grade {
  const doubles = students.filter(({ submissions }) => submissions !== undefined);
  const notes = doubles.map(severalSubmissionsInWords);
  return students.length === 0 ? grade : { ...grade, students, notes: [...notes, ...grade.notes] };
}
