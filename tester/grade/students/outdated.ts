/**
 * Finds the students whose stored grade a new export contradicts. Only a command with the class folder can apply a new
 * time or a new team, so any other leaves these students out of the file to import.
 */
import { labNames } from "../../course/registry";
import type { Grade } from "../result";
import type { Gradebook, GradebookEntry } from "../roster/gradebook-rows";
import { fullLabelOf } from "../roster/match/match";
import { LabNames } from "../roster/table/lab-columns";
import { statusExtensions } from "../roster/table/status-column";
import type { Column } from "../roster/table/table";
import type { Times } from "../roster/table/times";
import { daysLate, longestExtension } from "../roster/timing";
import type { LateRule } from "../time/deadline";
import { signatureOf } from "./join";
import { gradeFinder } from "./published";
import { personOf, rowsBySubmission } from "./table";
import type { ExportedFacts, StudentRow } from "./row";

const WORDS = { submitted: "submission time", extension: "extension", deadline: "due date", team: "team" };
const FACTS = ["submitted", "extension", "deadline", "team"] as const;

/** Returns a function that finds the texts in a student's row. They aren't parsed, because that needs a deadline. */
export function factsFinder(
  { table, entries }: Gradebook,
  graded: readonly string[],
): (row: StudentRow) => ExportedFacts | undefined {
  const names = new LabNames({ graded, all: labNames() });
  const [submitted, extension, deadline] = FACTS.map((fact) => names.gradedColumnsOf(table, fact));
  const statuses = statusExtensions(
    table,
    entries.map(({ rows }) => rows[0]),
  );
  const factsOf = ({ rows: [row], person }: GradebookEntry, status: string | undefined): ExportedFacts => {
    const textIn = (columns: readonly Column[], more?: string): string | undefined =>
      columns.length === 0 ? more : columns.map((column) => table.peek(row, column)).join("") + (more ?? "");
    return {
      submitted: textIn(submitted),
      extension: textIn(extension, status),
      deadline: textIn(deadline),
      team: table.columnsOf("team").length === 0 ? undefined : person.team,
    };
  };
  const facts = new Map(entries.map((entry, i) => [signatureOf(entry.person), factsOf(entry, statuses.at(i))]));
  return ({ listedBy, gradebook }) => (listedBy.includes("gradebook") ? facts.get(signatureOf(gradebook!)) : undefined);
}

export interface NewExport {
  factsOf: (row: StudentRow) => ExportedFacts | undefined;
  /** Its parsed times, by the signature of their rows. */
  times: ReadonlyMap<string, Times>;
  late: LateRule;
}

/** Sets `outdated` in exactly the rows that the export contradicts, and in those of their teammates. */
export function withOutdated(rows: readonly StudentRow[], grades: readonly Grade[], exported: NewExport): StudentRow[] {
  const gradeOf = gradeFinder(grades);
  const changes = new Map(rows.map((row) => [row, changeIn(row, gradeOf(row), exported)]));
  const owners = rowsBySubmission(rows);
  const whyOutdated = (row: StudentRow): string | undefined => {
    if (changes.get(row) !== undefined) return `has another ${changes.get(row)} in the export than the grade used`;
    const mate = row.submissions.flatMap(({ name }) => owners.get(name)!).find((each) => changes.get(each));
    return mate && `shares a grade with ${fullLabelOf(personOf(mate))}, whose ${changes.get(mate)} has changed`;
  };
  return rows.map((row) => ({ ...row, outdated: whyOutdated(row) }));
}

/** Returns the name of the fact that has changed. A roster outranks the export's teams. */
function changeIn(row: StudentRow, grade: Grade | undefined, exported: NewExport): string | undefined {
  const now = exported.factsOf(row);
  if (now === undefined) return undefined;
  const was = row.gradedWith ?? {};
  const listed = FACTS.filter(
    (fact) => now[fact] !== undefined && (fact !== "team" || !row.listedBy.includes("roster")),
  );
  const changed = listed.find((fact) => was[fact] !== undefined && was[fact] !== now[fact]);
  if (changed !== undefined) return WORDS[changed];
  const isUnchecked = listed.some((fact) => was[fact] === undefined);
  const times = exported.times.get(signatureOf(row.gradebook!));
  return isUnchecked && grade && times && givesOtherDays(times, grade, exported.late) ? "time or extension" : undefined;
}

/** Checks the times that the grading didn't see. The later time and the longer extension count. */
function givesOtherDays(exported: Times, { times, lateness, isAbsent }: Grade, late: LateRule): boolean {
  const known = [exported.submittedAtMs, times && Date.parse(times.submitted)].filter((ms) => ms !== undefined);
  if (known.length === 0 || isAbsent || late.percentADay === 0) return false;
  const extension = longestExtension([exported, { extension: times?.due ?? "" }], late);
  return daysLate({ submittedAtMs: Math.max(...known), extension }, late) !== lateness?.days;
}
