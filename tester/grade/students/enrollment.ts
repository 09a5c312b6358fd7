/** The table of students during a grading, with the times and teams that decide a grade. */
import { listUnder } from "../listener";
import { Directory } from "../roster/match/directory";
import { fullLabelOf, fullLabelsOf } from "../roster/match/match";
import type { Enrolled, Enrollment, RosterFacts } from "../roster/roster";
import { few } from "../../base/text/few";
import { signatureOf } from "./join";
import { pastOfRow, personFinder } from "./table";
import type { ExportedFacts, StudentRow } from "./row";
import { isNoTeam } from "../roster/table/person";
import type { Times } from "../roster/table/times";
import { type OtherReading } from "../roster/table/other-readings";

export interface Member extends Enrolled {
  key: string;
  row: StudentRow;
}

export interface ClassTable extends Enrollment {
  students: readonly Member[];
  directory: Directory<Member>;
}

/** The table that lists the class: the roster, or else the gradebook. */
export interface Listing extends RosterFacts {
  table: "roster" | "gradebook";
  /** Beside a roster, the gradebook's times by the signature of their rows. */
  exportedTimes?: ReadonlyMap<string, Times>;
  /** Beside a roster, finds the texts in her row of the gradebook. */
  factsOf?: (row: StudentRow) => ExportedFacts | undefined;
}

export const NO_LISTING: Listing = { table: "roster", students: [], grouping: "none", unreadTimes: [] };

const NO_FACTS: Times & Pick<Enrolled, "dialect" | "team"> = { extension: "", dialect: "", team: "" };

export function classTableOf(rows: readonly StudentRow[], listing: Listing): ClassTable {
  const places = new Map(listing.students.map((student, i) => [signatureOf(student), i]));
  const placeOf = (row: StudentRow): number | undefined =>
    row.listedBy.includes(listing.table) ? places.get(signatureOf(row[listing.table]!)) : undefined;
  // If the roster has no teams, the gradebook's may name a submission, but their members share no other.
  const hasTeams = listing.students.some(({ team }) => !isNoTeam(team));
  const personOf = personFinder(rows);
  const students = rows.map((row): Member => {
    const place = placeOf(row);
    const listed = place === undefined ? undefined : listing.students[place];
    const { extension, submittedAtMs, submittedText, otherReadings, remarks, platformLateMs, dialect, status, team } =
      listed ?? NO_FACTS;
    const exportedTeam = row.listedBy.includes("gradebook") ? row.gradebook!.team : undefined;
    const exported = hasTeams ? "" : (exportedTeam ?? "");
    const exportedExtension = exportedExtensionOf(row, listing);
    const granted = extension || (exportedExtension ?? "");
    const facts = {
      extension: granted,
      submittedAtMs,
      submittedText,
      otherReadings: [...(otherReadings ?? []), ...(extension === "" ? otherExportedExtensionsOf(row, listing) : [])],
      remarks,
      platformLateMs,
      status: exportedTimesOf(row, listing)?.status ?? status,
      dialect,
      team: team || exported,
      exportedTeam,
      exportedExtension,
    };
    return { ...personOf(row), ...pastOfRow(row), ...facts, key: row.key, row, isOffRoster: listed === undefined };
  });
  const unreadTimes = listing.unreadTimes.map(({ name, cells }) => ({
    name,
    cells: rows.map(placeOf).map((place) => (place === undefined ? "" : cells[place])),
  }));
  return { students, directory: new Directory(students), grouping: hasTeams ? listing.grouping : "none", unreadTimes };
}

function exportedExtensionOf(row: StudentRow, listing: Listing): string | undefined {
  return exportedTimesOf(row, listing)?.extension || (listing.factsOf?.(row)?.extension === "" ? "" : undefined);
}

function otherExportedExtensionsOf(row: StudentRow, listing: Listing): OtherReading[] {
  return exportedTimesOf(row, listing)?.otherReadings?.map(({ source, extension }) => ({ source, extension })) ?? [];
}

export function exportedTimesOf({ listedBy, gradebook }: StudentRow, { exportedTimes }: Listing): Times | undefined {
  return listedBy.includes("gradebook") ? exportedTimes?.get(signatureOf(gradebook!)) : undefined;
}

/** Returns a sentence for each extension of the gradebook that the roster overrides. */
export function overriddenExtensionsIn({ students }: ClassTable): string[] {
  return students.flatMap((student) => {
    const exported = student.exportedExtension;
    if (!exported || exported === student.extension) return [];
    return `The roster's extension for ${fullLabelOf(student)} (${student.extension}) overrides the gradebook's (${exported}).`;
  });
}

/** Names the students whose extension the platform may have taken back, since its place in the export is empty. */
export function unconfirmedExtensionsIn({ students }: ClassTable): string[] {
  const found = students.filter(({ extension, exportedExtension }) => extension !== "" && exportedExtension === "");
  const names = found.map(fullLabelOf).join("; ");
  return listUnder("The roster's extension counts for these students, although the gradebook has none", names);
}

const NAMES_SHOWN = 10;

/** Returns sentences about the logins that have changed hands, and the students who have left. */
export function changesIn({ students, directory }: ClassTable): string[] {
  const moved = students.flatMap((student) =>
    student.row.formerLogins.flatMap((login) => {
      const others = directory.byHandle(login).filter((other) => other !== student);
      return others.length === 0
        ? []
        : `"${login}" was the login of ${fullLabelOf(student)}, but also means ${fullLabelsOf(others)}.`;
    }),
  );
  const left = students.filter(({ row }) => row.listedBy.length === 0 && !row.published?.isWithdrawn);
  const names = few(left.map(fullLabelOf), NAMES_SHOWN).join("; ");
  return [...moved, ...listUnder("These students have a published grade, but are no longer in your tables", names)];
}
