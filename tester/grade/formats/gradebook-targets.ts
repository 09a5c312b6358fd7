/**
 * Chooses the columns of an exported gradebook to fill in. Each gets the graded lab parts that its header names, such
 * as `Lab 2A`. If there are several, this also divides a student's adjustments among them.
 */
import { unique, without } from "../../base/lists";
import { sumBy } from "../../base/sum";
import { electiveLabs, labNames } from "../../course/registry";
import { parseCanvasAssignment, keyOf } from "../roster/table/columns";
import { LabNames } from "../roster/table/lab-columns";
import { collapseRanges } from "../roster/table/lab-series";
import { inQuotes, TableError } from "../roster/table/sheet";
import { quotedList, type Column, type Table } from "../roster/table/table";
import type { Gradebook } from "../roster/gradebook-rows";
import type { Grade } from "../result";
import { sheetOf, type GradeSheet } from "../sheet";
import { whyColumnTakesNoGrades } from "./gradebook-column";
import { normalizeTitle, withJoinedParts } from "./gradebook-title";
import { hasSuffix } from "../platforms/platforms";

/** A column to fill in, and the lab parts whose points it gets. */
export interface Target {
  column: Column;
  parts: readonly string[];
  /** Sentences for the instructor, if the header doesn't name exactly these parts. */
  notes: string[];
}

function labNamesFor(graded: readonly string[]): LabNames {
  return new LabNames({ graded, all: unique([...graded, ...labNames()]) });
}

/** Returns the lab parts that a header names. `Lab 2` names all parts of that lab. */
export function partsNamedBy(column: Pick<Column, "name">, graded: readonly string[]): string[] {
  return labNamesFor(graded).partsNamedBy({ name: normalizeTitle(column, graded) });
}

/**
 * Whether this course uses the lab part. An elective lab counts only if a part of it is graded, because the course may
 * use its number for something else.
 */
function isInUse(lab: string, graded: readonly string[]): boolean {
  return !electiveLabs().includes(lab) || graded.some((part) => parseInt(part) === parseInt(lab));
}

function labsInWords(parts: readonly string[]): string {
  return `Lab ${parts.join(", ").toUpperCase()}`;
}

function namesOf(columns: readonly Column[]): string {
  return quotedList(columns.map(({ name }) => name).filter(Boolean));
}

/** An export has a column for each assignment, or else a single one for the grade. */
function candidatesIn(table: Table): readonly Column[] {
  const assignments = table.columns.filter(({ name }) => parseCanvasAssignment(name) !== undefined);
  return assignments.length > 0 ? assignments : table.columnsOf("grade");
}

/** Returns the column that the instructor named, or else the only assignment. @throws TableError */
export function findSingleColumn(table: Table, requestedColumn: string | undefined): Column | undefined {
  const candidates = candidatesIn(table);
  if (requestedColumn === undefined) return candidates.length === 1 ? candidates[0] : undefined;
  const namesFor = ({ name }: Column): string[] => [name, ...(parseCanvasAssignment(name) ?? [])];
  const exact = candidates.filter((column) => namesFor(column).includes(requestedColumn.trim()));
  const near = candidates.filter((column) => namesFor(column).some((name) => keyOf(name) === keyOf(requestedColumn)));
  const chosen = exact.length > 0 ? exact : near;
  if (chosen.length === 1) return chosen[0];
  return candidates.some(({ name }) => parseCanvasAssignment(name)) ? undefined : table.columnNamed(requestedColumn);
}

/** Matches a title that is a lab's. `Quiz 2A` is another assignment. */
const LAB_TITLE = /^(.*(\blab|raft)|\W*\d)/i;

const PART_LETTER = /\d[a-z](?![a-z])/i;

/**
 * Reads an assignment's title like a column's header.
 *
 * @returns the lab parts of the course that it names, whether it names each by its letter, whether it names more than
 *   one part, lab or range, and whether it can mean nothing else. `Lab 2: Elections` may be only a part of Lab 2
 */
export function readTitle(
  name: string,
  inUse: readonly string[],
): { parts: string[]; isByLetter: boolean; namesSeveral: boolean; isClear: boolean } {
  const title = normalizeTitle({ name }, inUse);
  const parts = partsNamedBy({ name }, inUse).filter((lab) => isInUse(lab, inUse));
  const isByLetter = PART_LETTER.test(title);
  const isWholeLab = !/\bparts?\b/i.test(title) && !hasExtraWords({ name }, inUse);
  const named = labNamesFor(inUse).namedBy({ name: collapseRanges(withJoinedParts({ name }, inUse)) });
  const isLab = (key: string): boolean => /^\d+[a-f]?$/.test(key) || parts.some((lab) => keyOf(lab) === key);
  const namesSeveral = new Set(named.filter(isLab)).size > 1;
  const isClear = parts.length > 0 && !namesSeveral && (isByLetter ? LAB_TITLE.test(title) : isWholeLab);
  return { parts, isByLetter, namesSeveral, isClear };
}

/** Returns a column for each graded lab part, or none unless each has exactly one. */
function columnsByPart(columns: readonly Column[], graded: readonly string[]): Column[] {
  const names = labNamesFor(graded);
  const labColumns = columns.flatMap((column) => {
    const parts = partsNamedBy(column, graded);
    const isLab = names.meaningOf(column) === undefined && LAB_TITLE.test(normalizeTitle(column, graded));
    return isLab && parts.length > 0 && parts.every((part) => graded.includes(part)) ? [{ column, parts }] : [];
  });
  const isClear = graded.every((part) => labColumns.filter(({ parts }) => parts.includes(part)).length === 1);
  return isClear ? labColumns.map(({ column }) => column) : [];
}

/**
 * Returns the columns to fill in.
 *
 * @param requestedColumn the value of --gradebook-column
 * @throws TableError
 */
export function chooseTargetColumns(
  { table, student }: Gradebook,
  graded: readonly string[],
  requestedColumn: string | undefined,
): Target[] {
  const single = findSingleColumn(table, requestedColumn);
  const objection = single && whyColumnTakesNoGrades(single, student);
  if (objection !== undefined)
    throw new TableError(`its column ${inQuotes(single!.name)} ${objection}: choose another column to fill in`);
  if (single !== undefined) return [targetForSingleColumn(single, graded, requestedColumn !== undefined)];
  const allowed = table.columns.filter((column) => whyColumnTakesNoGrades(column, student) === undefined);
  const columnListsByLikelihood = [candidatesIn(table), allowed.filter(hasSuffix), allowed];
  const likely = columnListsByLikelihood.find(({ length }) => length > 0) ?? [];
  const found = requestedColumn === undefined ? columnsByPart(likely, graded) : [];
  if (found.length > 0) return found.map((column) => targetForNamedParts(column, graded));
  const list = namesOf(likely);
  if (list === "") throw new TableError("it has no column for grades: create the assignment, and export it again");
  const problem = `it doesn't have exactly one assignment${requestedColumn === undefined ? "" : ` named ${inQuotes(requestedColumn)}`}`;
  throw new TableError(`${problem}: use --gradebook-column to choose one of ${list}`);
}

function targetForNamedParts(column: Column, graded: readonly string[]): Target {
  const parts = partsNamedBy(column, graded);
  return { column, parts, notes: hasExtraWords(column, graded) ? [askToCheckColumn(column, parts)] : [] };
}

/** Matches the words that don't make a title another assignment's. Brightspace appends `Points Grade`. */
const PLAIN_WORDS = /\b(raft|labs?|parts?|and)\b|\bPoints Grade\s*$/gi;

/** Whether a title says more than the names of lab parts. `Lab 2A design doc` may be another assignment. */
function hasExtraWords(column: Pick<Column, "name">, graded: readonly string[]): boolean {
  const rest = labNamesFor(graded).withoutLabs(normalizeTitle(column, graded));
  return /[\p{L}\d]/u.test(rest.replace(PLAIN_WORDS, ""));
}

function askToCheckColumn({ name }: Column, parts: readonly string[]): string {
  return `These grades are for ${labsInWords(parts)}. Check that ${inQuotes(name)} is the right column before you import them.`;
}

/**
 * Decides which lab parts go into the one column that gets grades. A course may renumber its labs, so a column that
 * names none of the graded parts gets them all. If it names another lab part, the instructor must confirm it with
 * --gradebook-column.
 *
 * @param isChosen whether --gradebook-column names this column
 * @throws TableError
 */
function targetForSingleColumn(column: Column, graded: readonly string[], isChosen: boolean): Target {
  const name = inQuotes(column.name);
  const named = partsNamedBy(column, graded);
  const parts = graded.filter((part) => named.includes(part));
  const checkNote = askToCheckColumn(column, graded);
  const title = normalizeTitle(column, graded);
  const namesLetter = PART_LETTER.test(title);
  // A title such as `Raft Part 1` is for only some of the graded parts, but doesn't say which.
  if (!isChosen && graded.length > 1 && /\bparts?\b/i.test(title) && !namesLetter)
    throw new TableError(
      `its column ${name} doesn't say which of ${labsInWords(graded)} it is for: grade only those parts with --labs, and confirm the column with --gradebook-column`,
    );
  // The title names graded parts, so the column gets those. Ask for a check if it also names other parts, or has other
  // words.
  if (parts.length > 0) {
    const isGuess = named.length > parts.length || (!isChosen && hasExtraWords(column, graded));
    return { column, parts, notes: [...describeUnplacedParts(column, parts, graded), ...(isGuess ? [checkNote] : [])] };
  }
  // The title names only lab parts that aren't being graded, such as `Lab 3A` when 2A is.
  if (named.some((lab) => isInUse(lab, graded)) && namesLetter && !isChosen)
    throw new TableError(
      `its column ${name} is for ${labsInWords(named)}, but these grades are for ${labsInWords(graded)}: correct --labs, or confirm the column with --gradebook-column`,
    );
  return {
    column,
    parts: graded,
    notes: graded.length > 0 && mayBeOtherAssignment(column, graded, isChosen) ? [checkNote] : [],
  };
}

/** Whether a column that names no graded part may be another assignment's, such as `Lab 7` or `Midterm`. */
function mayBeOtherAssignment(column: Column, graded: readonly string[], isChosen: boolean): boolean {
  const isGuess = !isChosen && column.meaning !== "grade" && hasExtraWords(column, graded);
  return isGuess || labNamesFor(graded).namesAssignment({ ...column, name: normalizeTitle(column, graded) });
}

function describeUnplacedParts({ name }: Column, parts: readonly string[], graded: readonly string[]): string[] {
  const rest = without(graded, parts);
  if (rest.length === 0) return [];
  return [`${inQuotes(name)} gets only ${labsInWords(parts)}. No column gets ${labsInWords(rest)}.`];
}

/**
 * A manual change to a student's points. `excused` lists the lab parts from which she is excused, which get no share of
 * it.
 */
type Adjustment = NonNullable<Grade["adjustments"]>[number] & { excused?: readonly string[] };

/** Returns the lab parts that share an adjustment: the one that it names, or else all that aren't excused. */
function partsSharing({ kind, lab: named, excused = [] }: Adjustment, { labs }: Grade): string[] {
  const all = labs.map(({ lab }) => lab);
  const choices = [all.filter((lab) => lab === named), all.filter((lab) => kind === "add" && !excused.includes(lab))];
  return choices.find(({ length }) => length > 0) ?? all;
}

function pointsOf(grade: Grade, parts: readonly string[]): number {
  return sheetOf({ ...grade, labs: grade.labs.filter(({ lab }) => parts.includes(lab)) }).points;
}

/** Gives a shared bonus to the lab parts that aren't excused. A deduction stays, so an excusal lowers no cell. */
export function withoutExcusedShare(grade: Grade, excused: readonly string[]): Grade {
  const shared = (grade.adjustments ?? []).filter(({ lab }) => lab === undefined);
  if (sumBy(shared, ({ points }) => points) <= 0) return grade;
  return { ...grade, adjustments: grade.adjustments?.map((each): Adjustment => ({ ...each, excused })) };
}

/**
 * Returns the grade reduced to some lab parts. An adjustment is divided among the parts in proportion to their maximum
 * points.
 */
function gradeForParts(grade: Grade, parts: readonly string[]): Grade {
  const adjustments = grade.adjustments?.flatMap((each) => {
    const sharing = partsSharing(each, grade);
    const requestedParts = sharing.filter((lab) => parts.includes(lab));
    if (requestedParts.length === sharing.length) return each;
    if (requestedParts.length === 0) return [];
    return { ...each, points: each.points * (pointsOf(grade, requestedParts) / (pointsOf(grade, sharing) || 1)) };
  });
  return { ...grade, labs: grade.labs.filter(({ lab }) => parts.includes(lab)), adjustments };
}

/** Returns the points of some lab parts after their share of the adjustments. They may be negative. */
function balanceOf(grade: Grade, parts: readonly string[]): number {
  const { adjustments = [], ...own } = gradeForParts(grade, parts);
  const { share, points } = sheetOf(own);
  const earned = adjustments.some(({ kind }) => kind === "total") ? 0 : share * points;
  return earned + sumBy(adjustments, (each) => each.points);
}

const OVERFLOW_REASON = "A lab part can't go below 0, so the others bear the rest of its deduction.";

/** Returns the score sheet of some lab parts. If a deduction exceeds a part's points, the others bear the rest. */
export function sheetForParts(grade: Grade, parts: readonly string[]): GradeSheet {
  const own = gradeForParts(grade, parts);
  if (own.labs.length === grade.labs.length || own.labs.length === 0) return sheetOf(grade);
  const balances = grade.labs.map(({ lab }) => ({ lab, points: balanceOf(grade, [lab]) }));
  if (balances.every(({ points }) => points >= 0)) return sheetOf(own);
  // Some part is below 0. Shrink every positive part by the same factor, so that the columns still add up to the total,
  // and record the difference as one more adjustment.
  const positiveBalances = balances.filter(({ points }) => points > 0);
  const sumPoints = (all: typeof positiveBalances): number => sumBy(all, ({ points }) => points);
  const remainingShare = Math.max(0, sumPoints(balances)) / (sumPoints(positiveBalances) || 1);
  const points =
    remainingShare * sumPoints(positiveBalances.filter(({ lab }) => parts.includes(lab))) - balanceOf(grade, parts);
  return sheetOf({ ...own, adjustments: [...own.adjustments!, { kind: "add", points, reason: OVERFLOW_REASON }] });
}
