/** Adds each grade's students and lateness, from the roster and the platform. */
import { latenessOf } from "./deadline";
import type { HandedIn } from "../intake/handed-in";
import { latenessInWords, type Lateness, type LateRule } from "./lateness";
import { LAB_POINTS } from "../../course/added";
import { type Grade } from "../result";
import { isExact, matchInWords, NOBODY, overruledInWords } from "./match/match";
import { matchOf } from "./match/owners";
import type { Enrolled, Roster } from "./roster";
import type { Student } from "./student";
import { NEAR_MS } from "./table/time-column";

interface Double {
  student: Student;
  submissions: string[];
}

/** A class's grades with their students, and the problems found in matching them. */
export interface Attributed {
  grades: Grade[];
  /** The students who submitted nothing, or undefined without a roster. */
  absent: Student[] | undefined;
  /** Submissions that match no student on the roster. */
  strangers: string[];
  /** Submissions that have no owner until the instructor confirms one of these students. */
  undecided: Map<string, Student[]>;
  /** Lines that describe each inexact match. */
  guesses: string[];
  doubles: Double[];
  /** Submissions whose time is unknown, so they can't be compared with the deadline. */
  untimed: string[];
  /** Submissions whose time is so far from the deadline that the deadline's year may be wrong. */
  remote: string[];
}

/** The inputs to a grade that don't come from the tests. */
export interface Course {
  late: LateRule;
  roster?: Roster | undefined;
  /** The weight of each lab part in the total. A part that isn't listed is worth its own points. */
  worth?: Readonly<Record<string, number>>;
}

interface Owned extends HandedIn {
  owners: readonly Enrolled[];
  candidates: readonly Enrolled[];
}

/** @param held the whole class, even if only one shard was graded */
export function attribute(
  grades: readonly Grade[],
  held: readonly HandedIn[],
  { late, roster, worth = {} }: Course,
): Attributed {
  const all = held.map((each) => owned(each, roster));
  const byName = new Map(all.map((each) => [each.name, each]));
  const byStudent = new Map<Enrolled, string[]>(roster?.students.map((student) => [student, []]));
  for (const { name, owners } of all) for (const owner of owners) byStudent.get(owner)!.push(name);
  const studentOf = (enrolled: Enrolled): Student => {
    const { name, id, login, section } = enrolled;
    const { length } = byStudent.get(enrolled)!;
    return { name, id, login, section, ...(length > 1 ? { submissions: length } : {}) };
  };
  const namesOf = (isWanted: (each: Owned) => boolean): string[] => all.filter(isWanted).map(({ name }) => name);
  return {
    grades: grades.map((grade) => {
      const submitted = byName.get(grade.submission)!;
      return weighed(attributed(grade, submitted.owners.map(studentOf), latenessFor(submitted, late)), worth);
    }),
    absent: roster?.students.filter((student) => byStudent.get(student)!.length === 0).map(studentOf),
    strangers: roster === undefined ? [] : namesOf(({ owners }) => owners.length === 0),
    undecided: new Map(
      all
        .filter(({ owners, candidates }) => owners.length === 0 && candidates.length > 0)
        .map(({ name, candidates }) => [name, candidates.map(studentOf)]),
    ),
    guesses: roster === undefined ? [] : guessesIn(held, roster),
    doubles: [...byStudent]
      .filter(([, submissions]) => submissions.length > 1)
      .map(([student, submissions]) => ({ student: studentOf(student), submissions })),
    untimed: late.dueMs === undefined ? [] : namesOf(({ submittedAtMs }) => submittedAtMs === undefined),
    remote: held.filter((each) => isRemote(each, late)).map(({ name }) => name),
  };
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

/** Finds a submission's students and submission time. Uses the platform's time, or else the team's latest time on the roster. */
function owned(submitted: HandedIn, roster: Roster | undefined): Owned {
  const { owners, candidates } = roster === undefined ? NOBODY : matchOf(roster.directory, submitted.name, submitted);
  const times = owners.flatMap(({ submittedAtMs }) => submittedAtMs ?? []);
  const latest = times.length === 0 ? undefined : times.reduce((a, b) => Math.max(a, b));
  return { ...submitted, owners, candidates, submittedAtMs: submitted.submittedAtMs ?? latest };
}

function attributed(grade: Grade, students: Student[], lateness: Lateness | undefined): Grade {
  const doubles = students.filter(({ submissions }) => submissions !== undefined);
  const notes = [
    ...doubles.map(
      ({ name, login, id, submissions }) =>
        `${name || login || id} has ${submissions} submissions, and gets no grade until the instructor chooses one.`,
    ),
    ...(lateness === undefined ? [] : [latenessInWords(lateness)]),
  ];
  return {
    ...grade,
    ...(students.length === 0 ? {} : { students }),
    ...(lateness === undefined ? {} : { lateness }),
    notes: [...notes, ...grade.notes],
  };
}

function weighed(grade: Grade, worth: Readonly<Record<string, number>>): Grade {
  const others = grade.labs.filter(({ lab }) => (worth[lab] ?? LAB_POINTS) !== LAB_POINTS);
  if (others.length === 0) return grade;
  return { ...grade, worth: Object.fromEntries(others.map(({ lab }) => [lab, worth[lab]])) };
}

/** A team gets the longest extension of any member. */
function latenessFor(submitted: Owned, rule: LateRule): Lateness | undefined {
  const extensions = submitted.owners.length === 0 ? [""] : submitted.owners.map(({ extension }) => extension);
  const each = extensions.map((extension) => latenessOf({ ...submitted, extension }, rule));
  if (!each.every((lateness) => lateness !== undefined)) return undefined;
  return each.sort((a, b) => (a.days ?? 0) - (b.days ?? 0))[0];
}
