/**
 * Builds the table of students (who is who, and which points were published for each) for a grades folder of version
 * 0.8 or earlier, which has none.
 */
import * as z from "zod";
import { groupsBy, unique } from "../../../base/lists";
import { hasTotal, type Grade, type GradesFile } from "../../result";
import type { GradebookEntry } from "../../roster/gradebook-rows";
import type { ConfirmedMatches } from "../../students/match/confirmed";
import { asPerson, NO_PERSON, type Person } from "../../roster/table/person";
import { NO_SUBMISSION_PREFIX, studentKey, studentSchema, type Student } from "../../student";
import { attemptOf, withFirstMatch } from "../../students/join/first-match";
import { gradeFinder, isByHand, mergePublishedPoints, withGradesPublished } from "../../students/published";
import { isParticipant, NEW_ROW, personFrom, withKeys } from "../../students/table";
import type { Published, StudentRow } from "../../students/row";

/** The points that version 0.8 wrote into a cell, as its grading.json records them. */
export const placementSchema = z.object({
  /** The platform's number for the student, or else her login, her id or her name. */
  row: z.string(),
  submission: z.string(),
  points: z.array(z.number()),
  students: z.array(studentSchema).optional(),
  hasSetTotal: z.boolean(),
  isWithdrawn: z.boolean(),
});

type Placement = z.infer<typeof placementSchema>;

interface LastCell {
  column: string;
  text: string;
  value: number;
}

/** What an older folder knows about its students besides its grades. */
export interface OlderRecords {
  /** The roster, if it is still readable. Older grades store no further ids and logins. */
  roster: readonly Person[];
  /** The gradebook that the folder wrote last, with each student's cell. */
  written: ReadonlyMap<GradebookEntry, LastCell>;
  placements: readonly Placement[];
  matches: ConfirmedMatches;
}

const textOf = ({ name, id, login }: Student | Person): string => JSON.stringify([name, id, login]);

/** Returns the grades with a table of the students that they list. */
export function withStudentTable(file: GradesFile, roster: readonly Person[] = []): GradesFile {
  if (file.students !== undefined) return file;
  const listed = [
    ...file.grades.flatMap((grade) => (grade.students ?? []).map((student) => ({ student, grade }))),
    ...(file.absent ?? []).map((student) => ({ student, grade: undefined })),
  ];
  if (listed.length === 0) return file;
  const known = new Map(roster.map((person) => [textOf(person), asPerson(person)]));
  const keys = new Set<string>();
  const rows = groupsBy(listed, ({ student }) => textOf(student)).map((own): StudentRow => {
    const [{ student }] = own;
    // A duplicate key is left empty, so that `withKeys` assigns a unique one.
    const key = keys.has(studentKey(student)) ? "" : studentKey(student);
    keys.add(key);
    const submissions = own.flatMap(({ grade }) => (grade && !grade.isAbsent ? attemptOf(grade, "earlier") : []));
    const person = known.get(textOf(student)) ?? personFrom(student);
    return { ...NEW_ROW, key, listedBy: ["roster"], roster: person, submissions };
  });
  return { ...file, students: withGradesPublished({ ...file, students: withKeys(rows) }) };
}

/** Like {@link withStudentTable}, but the table also has the gradebook's students and the points in their cells. */
export function convertOlderGrades(
  file: GradesFile,
  { roster, written, placements, matches }: OlderRecords,
): GradesFile {
  const cells = new Map([...written].map(([{ person }, cell]) => [person, cell]));
  const listed = new Set([...cells.keys()].flatMap(oldKeysOf));
  const byRow = Map.groupBy(placements, ({ row }) => row);
  const unlisted = [...byRow].filter(([row]) => !listed.has(row)).map(([, [first]]) => entryFor(first));
  const entries = [...written.keys(), ...unlisted];
  if (entries.length === 0) return withStudentTable(file, roster);
  const { graded } = withFirstMatch(withStudentTable(file, roster), entries, matches);
  const gradeOf = gradeFinder(graded.grades);
  const students = withGradesPublished(graded).map((row): StudentRow => {
    if (row.gradebook === undefined) return row;
    const grade = gradeOf(row);
    const cell = grade && hasTotal(grade) ? cells.get(row.gradebook) : undefined;
    const own = oldKeysOf(row.gradebook).flatMap((key) => byRow.get(key) ?? []);
    return cell === undefined && own.length === 0
      ? row
      : { ...row, published: buildPublishedRecord(row, grade, cell, own) };
  });
  return { ...graded, students };
}

function buildPublishedRecord(
  row: StudentRow,
  grade: Grade | undefined,
  cell: LastCell | undefined,
  own: Placement[],
): Published {
  const state = grade && isByHand(grade) ? "by hand" : "tested";
  const last: Published["points"] = cell && !isNaN(cell.value) ? [{ value: cell.value, state }] : [];
  // Version 0.8 left the points of a lost submission in their cell.
  const activePlacement = own.find(
    ({ isWithdrawn, submission }) => !isWithdrawn && !submission.startsWith(NO_SUBMISSION_PREFIX),
  );
  return {
    submission: row.published?.submission ?? activePlacement?.submission,
    team: row.published?.team,
    cells: cell ? { [cell.column]: cell.text } : {},
    points: mergePublishedPoints(last, pointsIn(own)),
  };
}

/** Returns the keys that version 0.8 may have given to a row. It used the second if the first wasn't unique. */
function oldKeysOf({ canvasId, participant, login, id, name, handles }: Person): string[] {
  return [canvasId || participant || login || id || name, [name || handles[0], ...handles].join(" ")];
}

/** Returns a gradebook entry for a row that the last gradebook lacks, such as one of another section. */
function entryFor({ row, students = [] }: Placement): GradebookEntry {
  const known = students.length === 1 ? personFrom(students[0]) : NO_PERSON;
  const kind = /^\d+$/.test(row) && row !== known.id ? "canvasId" : isParticipant(row) ? "participant" : "login";
  const person = { ...known, id: known.id || row, [kind]: row, handles: unique([...known.handles, row]) };
  return { person, compared: person, rows: [] };
}

/** Points that were withdrawn still stand if another placement has the same. */
function pointsIn(placements: readonly Placement[]): Published["points"] {
  const all = placements.flatMap(({ points, submission, isWithdrawn, hasSetTotal }): Published["points"] => {
    const state = hasSetTotal || submission.startsWith(NO_SUBMISSION_PREFIX) ? "by hand" : "tested";
    return points.map((value) => ({ value, state: isWithdrawn ? "withdrawn" : state }));
  });
  return mergePublishedPoints(
    all.filter(({ state }) => state !== "withdrawn"),
    all,
  );
}
