/** Accounts for a roster's cells: each one that is filled either reaches a grade, or is listed with the reason. */
import { few } from "../../base/text/few";
import { groupBy } from "../../base/group-by";
import type { LateRule } from "../time/deadline";
import { fullLabelOf } from "./match/match";
import type { Enrolled, RosterFacts } from "./roster";
import { isNoTeam } from "./table/person";
import { inQuotes } from "./table/sheet";
import type { Ownership, Teams } from "./teams";
import { daysLate, type Timing } from "./timing";

type TimedSubmission = Ownership & { timing: Timing };

interface Books {
  late: LateRule;
  teams: Teams;
  submissionsOf: (student: Enrolled) => readonly TimedSubmission[];
}

interface RosterField {
  isFilled: (student: Enrolled) => boolean;
  /** Returns why the cell has no effect on the student's one submission, or undefined if it counts. */
  whyUnused: (student: Enrolled, submission: TimedSubmission, books: Books) => string | undefined;
}

const NO_DEADLINE = "there is no deadline (--due)";

const FIELDS: Readonly<Record<string, RosterField>> = {
  extension: {
    isFilled: ({ extension }) => extension !== "" && !extension.startsWith("0 "),
    whyUnused({ extension }, { timing }, { late }) {
      if (late.dueMs === undefined) return NO_DEADLINE;
      if (timing.submittedAtMs === undefined) return "the submission time is unknown";
      return daysLate({ ...timing, extension }, late) === timing.lateness?.days ? undefined : "a teammate's is longer";
    },
  },
  submitted: {
    isFilled: ({ submittedAtMs }) => submittedAtMs !== undefined,
    whyUnused: ({ submittedAtMs }, { timing }, { late }) =>
      daysLate({ ...timing, submittedAtMs }, late) === timing.lateness?.days ? undefined : "a teammate's time counts",
  },
  team: {
    isFilled: ({ team }) => !isNoTeam(team),
    whyUnused(student, { owners }, { teams }) {
      if (teams.teamsOf([student])[0].every((member) => owners.includes(member))) return undefined;
      return teams.areShared ? "the submission has authors from several teams" : "the students submit separately";
    },
  },
  dialect: {
    isFilled: ({ dialect }) => dialect !== "",
    whyUnused: ({ dialect }, { owners }) =>
      owners.find((owner) => owner.dialect !== "")?.dialect === dialect ? undefined : "a teammate's dialect counts",
  },
};

const NAMES_SHOWN = 5;

/** Returns one sentence for each column and reason. */
export function unusedCells({ students, unreadTimes }: RosterFacts, books: Books): string[] {
  const whyUnread = books.late.dueMs === undefined ? NO_DEADLINE : "the column is for another lab part";
  return [
    ...Object.entries(FIELDS).flatMap(([name, field]) =>
      sentencesFor(name, students.filter(field.isFilled), (student) => reasonFor(student, field, books)),
    ),
    ...unreadTimes.flatMap(({ name, cells }) => {
      const filled = students.filter((_, i) => cells[i] !== "");
      return sentencesFor(name, filled, () => whyUnread);
    }),
  ];
}

function reasonFor(student: Enrolled, field: RosterField, books: Books): string | undefined {
  const [submission, other] = books.submissionsOf(student);
  if (submission === undefined) return "no submission is matched to the student";
  if (other === undefined) return field.whyUnused(student, submission, books);
  // Her team may be why she has several.
  return field === FIELDS.team ? undefined : "the student has several submissions";
}

function sentencesFor(
  column: string,
  filled: readonly Enrolled[],
  why: (student: Enrolled) => string | undefined,
): string[] {
  return [...groupBy(filled, why)].flatMap(([reason, students]) => {
    const names = few(students.map(fullLabelOf), NAMES_SHOWN).join("; ");
    return reason === undefined ? [] : `${inQuotes(column)}, because ${reason}: ${names}.`;
  });
}

/** A remark may be the reason to waive a late penalty, which only the instructor can tell. */
export function unreadRemarks({ owners, timing }: TimedSubmission): string[] {
  const remarked = timing.lateness?.percent ? owners.filter(({ remarks }) => remarks) : [];
  return remarked.map((each) => `${fullLabelOf(each)}: ${few(each.remarks!, NAMES_SHOWN).join(", ")}.`);
}
