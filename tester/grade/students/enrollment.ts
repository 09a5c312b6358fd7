/**
 * Builds the class as a grading sees it: each row of the table of students, with the submission time, the extension and
 * the team from the roster or the gradebook.
 */
import { Directory } from "./match/directory";
import type { Enrolled, Enrollment, RosterFacts } from "../roster/roster";
import { signatureOf } from "./join/join";
import { historyOfRow, personFinder } from "./table";
import type { StudentRow } from "./row";
import { isNoTeam } from "../roster/table/person";
import type { Times } from "../roster/table/times";

export interface ClassMember extends Enrolled {
  key: string;
  row: StudentRow;
}

export interface ClassTable extends Enrollment {
  students: readonly ClassMember[];
  directory: Directory<ClassMember>;
}

/** A student's times in the gradebook. `error` is a sentence, if the row is unreadable. */
export type ExportedTimes = Times & { error?: string };

/** The table that lists the class: the roster, or else the gradebook. */
export interface Listing extends RosterFacts {
  table: "roster" | "gradebook";
  /** Beside a roster, the gradebook's times by the signature of their rows. */
  exportedTimes?: ReadonlyMap<string, ExportedTimes> | undefined;
}

export const NO_LISTING: Listing = { table: "roster", students: [], grouping: "none" };

type Facts = Times & Pick<Enrolled, "dialect" | "team" | "formerTeam">;

/** A student who has left the class keeps the time, the extension and the team of the work that she handed in. */
function lastFactsOf({ published, submissions, extension = "" }: StudentRow): Facts {
  const none = { extension: "", dialect: "", team: "" };
  if (published?.submission === undefined || published.isWithdrawn) return none;
  const time = submissions.at(0)?.time;
  return { ...none, extension, submittedAtMs: time ? Date.parse(time) : undefined, formerTeam: published.team };
}

/**
 * Combines a student's times from the table that lists the class (`own`) with those from the gradebook beside it
 * (`exported`).
 */
function combineTimes(
  { submissions }: StudentRow,
  own: Times,
  exported: ExportedTimes = { extension: "" },
): Times & Pick<Enrolled, "exportedAtMs" | "exportError"> {
  const status = exported.status ?? own.status;
  // A reopened attempt is no new submission, so the time of the last one stands.
  const lastTime = status?.reopenedOn ? submissions.at(0)?.time : undefined;
  return {
    extension: own.extension,
    ownDueMs: own.ownDueMs === undefined ? exported.ownDueMs : Math.max(own.ownDueMs, exported.ownDueMs ?? 0),
    submittedAtMs: own.submittedAtMs,
    writtenTime: own.writtenTime ?? exported.writtenTime,
    status,
    exportedAtMs: lastTime ? Date.parse(lastTime) : exported.submittedAtMs,
    exportError: exported.error,
  };
}

export function buildClassTable(rows: readonly StudentRow[], listing: Listing): ClassTable {
  const bySignature = new Map(listing.students.map((student) => [signatureOf(student), student]));
  const listedAs = (row: StudentRow): Enrolled | undefined =>
    row.listedBy.includes(listing.table) ? bySignature.get(signatureOf(row[listing.table]!)) : undefined;
  // If the roster has no teams, a student gets her team from the gradebook. That name can then identify a submission,
  // but the team's members don't share any other submission, because `grouping` stays "none".
  const hasTeams = listing.students.some(({ team }) => !isNoTeam(team));
  const personOf = personFinder(rows);
  const students = rows.map((row): ClassMember => {
    const listed = listedAs(row);
    const gradebookPerson = row.listedBy.includes("gradebook") ? row.gradebook : undefined;
    const exported = gradebookPerson && listing.exportedTimes?.get(signatureOf(gradebookPerson));
    const own = listed ?? lastFactsOf(row);
    const team = own.team || (hasTeams ? "" : (gradebookPerson?.team ?? ""));
    const facts = {
      ...combineTimes(row, own, exported),
      problem: own.problem && `In the ${listing.table}, ${own.problem}.`,
      dialect: own.dialect,
      ...(listed?.commit && { commit: listed.commit }),
      team,
      exportedTeam: gradebookPerson?.team,
      formerTeam: own.formerTeam,
    };
    return { ...personOf(row), ...historyOfRow(row), ...facts, key: row.key, row, isOffRoster: listed === undefined };
  });
  return { students, directory: new Directory(students), grouping: hasTeams ? listing.grouping : "none" };
}
