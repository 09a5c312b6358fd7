/**
 * Compares two gradings of a class, and lists the students whose grade or files differ, each with short clauses that
 * say why, such as "new files". It works on pairs of standings: `was` is what the earlier grading gave a student, and
 * `is` is what the current one gives her. A cell is her entry in one column of the gradebook.
 *
 * Each student appears once. The list doesn't guess what the instructor intended, so she can judge whether a change is
 * a mistake or a decision.
 *
 * This folder's code is a pure function, and decides nothing. Its tests play generated semesters. Without a slip,
 * nothing may stop. With one, every student whose grade changes must be listed.
 */
import { isDeepStrictEqual } from "node:util";
import { unique, without } from "../../base/lists";
import { counted } from "../../base/text/counted";
import { areSameAdjustments } from "../students/adjustments/adjustments-file";
import { parseGradebookNumber } from "../formats/gradebook-column";
import type { Remark } from "../formats/gradebook";
import { pageNameOf, type Grade, type GradesFile } from "../result";
import { sheetOf } from "../sheet";
import { studentKey } from "../student";
import { findCommonGuesses, findNewGuesses, SHARED_MIN } from "./guesses";
import { describeChangedInputs, describeUnusualInputs, hasNewFiles, describeTeamChanges, whyNoTotal } from "./inputs";
import { findSlips } from "./slips";
import { pairStandings, type Pair, type Standing } from "./standing";

export interface Change {
  /** The student, or the submission if it belongs to nobody. */
  who: string;
  /** The name of the page that has the student's grade. */
  submission?: string | undefined;
  /** Undefined stands for no grade. */
  before?: number | undefined;
  after?: number | undefined;
  /** Clauses that name the inputs that have changed. */
  inputs: string[];
  /** Clauses about likely mistakes in the inputs, guessed matches, and the student's cell in the gradebook. */
  notes: string[];
}

export interface ChangeList {
  /** True if there is no earlier grading. */
  isFirst: boolean;
  heading: string;
  /** Sentences about the whole class. */
  shared: string[];
  /** The students whose total changed come first. */
  changes: Change[];
  /**
   * The changes of a total that a student's own page may show. Each has all its clauses, even those that the whole
   * class shares. A change is left out if the submission's owners changed too.
   */
  newTotals?: Change[] | undefined;
}

interface ListOptions {
  /** The notes on each student's cells in the gradebook, by the student's key. */
  remarks?: ReadonlyMap<string, readonly Remark[]> | undefined;
  /** How many tests of a lab part may explain a change. */
  testsMax?: number;
}

/** Lists what changed since `before`. For a first grading, it lists the students whose grade is unusual in some way. */
export function buildChangeList(
  before: GradesFile | undefined,
  after: GradesFile,
  options: ListOptions = {},
): ChangeList {
  const pairs = pairStandings(before, after).filter(({ was, is }) => [was, is].some(isOfInterest));
  // A guess is an uncertain match of a student to a submission or a gradebook row. One that most students share is
  // stated once for the class.
  const commonGuesses = findCommonGuesses(pairs);
  const all = pairs.flatMap((pair) => {
    const individualGuesses = findNewGuesses(pair).filter(({ kind }) => !commonGuesses.has(kind));
    const change = before === undefined ? describeFirstGrade(pair.is!, options) : describeChange(pair, after, options);
    const notes = [...individualGuesses.map(({ text }) => text), ...change.notes];
    return change.isWorthListing || individualGuesses.length > 0
      ? { ...identityOf(pair), inputs: change.inputs, notes }
      : [];
  });
  // Students whose total changed come first, and each group is sorted by name.
  const sortKeyOf = (each: Change): string =>
    `${Number(before && each.before === each.after)} ${each.who.toLowerCase()}`;
  all.sort((a, b) => (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1));
  const gradedCount = pairs.filter(({ is }) => is?.grade).length;
  const { common, changes } = extractCommonClauses(all, gradedCount);
  const isFirst = before === undefined;
  return {
    isFirst,
    heading: isFirst ? "First grading" : describeHeading(pairs, changes),
    shared: [...commonGuesses.values(), ...common.map((clause) => `For everyone with a grade: ${clause}.`)],
    changes: isFirst ? changes.filter(({ inputs, notes }) => inputs.length + notes.length > 0) : changes,
    newTotals: pairs
      .filter((pair) => hasOwnNewTotal(pair) && !isReassigned(pair, after))
      .map((pair) => ({ ...identityOf(pair), inputs: describeChange(pair, after, options).inputs, notes: [] })),
  };
}

/** Leaves out the students of other sections. */
function isOfInterest(standing: Standing | undefined): boolean {
  return standing !== undefined && (standing.isEnrolled || !!standing.grade || !!standing.row?.published);
}

function describeHeading(pairs: readonly Pair[], changes: readonly Change[]): string {
  const count = pairs.filter(hasNewTotal).length;
  const all = pairs.filter(({ was, is }) => (was?.points ?? is?.points) !== undefined).length;
  return count === 0
    ? `No ${changes.length === 0 ? "grade" : "total"} changes`
    : `${count} of ${counted(all, "grade")} ${count === 1 ? "changes" : "change"}`;
}

/**
 * Whether the total changed. A new maximum counts too, because a gradebook receives the total as a share of the
 * maximum.
 */
function hasNewTotal({ was, is }: Pair): boolean {
  return was?.points !== is?.points || (!!is?.points && sheetOf(was!.grade!).points !== sheetOf(is.grade!).points);
}

/** Whether the points changed while the submission's authors stayed the same. */
function hasOwnNewTotal({ was, is }: Pair): boolean {
  const [old, now] = [was, is].map((each) => each?.grade?.students?.map(studentKey).join());
  return was?.points !== undefined && is?.points !== undefined && was.points !== is.points && old === now;
}

/** Whether the student's earlier submission has turned out not to be hers. Its total was then somebody else's. */
function isReassigned({ was, is }: Pair, { grades }: GradesFile): boolean {
  const old = was?.grade?.submission;
  return old !== is?.grade?.submission && grades.some(({ submission }) => submission === old);
}

function identityOf({ was, is }: Pair): Omit<Change, "inputs" | "notes"> {
  return {
    who: (is ?? was)!.label,
    submission: is?.grade && pageNameOf(is.grade),
    before: was?.points,
    after: is?.points,
  };
}

type Clauses = Pick<Change, "inputs" | "notes"> & { isWorthListing: boolean };

function remarksOf({ row }: Standing, { remarks }: ListOptions): readonly Remark[] {
  return (row && remarks?.get(row.key)) ?? [];
}

function collectNotes(pair: Pair, options: ListOptions): string[] {
  return [...findSlips(pair), ...remarksOf(pair.is!, options).map(({ text }) => text)];
}

function describeFirstGrade(is: Standing, options: ListOptions): Clauses {
  const missingReasons = is.points === undefined ? [whyNoTotal(is)] : is.grade?.isAbsent ? ["no submission"] : [];
  return {
    inputs: [...missingReasons, ...describeUnusualInputs(is)],
    notes: collectNotes({ is }, options),
    isWorthListing: true,
  };
}

/** How many tests of a lab part explain a changed total by default. */
const TESTS_SHOWN = 3;

function whyGone({ grade }: Standing, { provenance }: GradesFile): string {
  return provenance?.submissions.some(({ name }) => name === grade?.submission)
    ? "now in another shard"
    : "no longer in the class";
}

/**
 * Explains how a student's grade differs from the earlier grading, and decides whether the difference deserves a line
 * in the list.
 */
function describeChange(pair: Pair, after: GradesFile, options: ListOptions): Clauses {
  const { was, is } = pair;
  if (is === undefined) return { inputs: [whyGone(was!, after)], notes: [], isWorthListing: hasNewTotal(pair) };
  const old = was?.grade;
  const now = is.grade;
  const cells = hasNewTotal(pair) ? [] : describeCellChanges(was, is);
  const remarks = remarksOf(is, options);
  const hasNewCells = !isDeepStrictEqual(cellStateOf(was), cellStateOf(is));
  const isWorthListing = [
    hasNewTotal(pair),
    hasNewFiles(old, now),
    hasNewCircumstances(old, now),
    !areSameAdjustments(old?.adjustments, now?.adjustments),
    is.isEnrolled && now === undefined && (!was?.isEnrolled || whyNoTotal(was) !== whyNoTotal(is)),
    findSlips(pair).length > 0,
    cells.length > 0,
    remarks.some(({ isUrgent }) => isUrgent || hasNewCells),
  ].includes(true);
  if (!isWorthListing) return { inputs: [], notes: [], isWorthListing };
  const inputs = [...describeChangedInputs(was, is, options.testsMax ?? TESTS_SHOWN), ...cells];
  return { inputs, notes: collectNotes(pair, options), isWorthListing };
}

/** Whether the late days or the team changed. A student's page shows both, even if the total stays the same. */
function hasNewCircumstances(was: Grade | undefined, is: Grade | undefined): boolean {
  return !!was && !!is && (was.lateness?.days !== is.lateness?.days || describeTeamChanges(was, is).length > 0);
}

/**
 * Returns what is compared to tell whether a student's gradebook cells changed: their contents, the columns that are
 * excused or locked, and whether the gradebook lists her.
 */
function cellStateOf(standing: Standing | undefined): unknown {
  const { published, closedColumns, listedBy = [] } = standing?.row ?? {};
  return [Object.entries(published?.cells ?? {}), closedColumns, listedBy.includes("gradebook")];
}

/** A cell can change without the total, as when its column gets another maximum, or an excusal ends. */
function describeCellChanges(was: Standing | undefined, { row }: Standing): string[] {
  const old = new Map(Object.entries(was?.row?.published?.cells ?? {}));
  const isReopened = (column: string): boolean =>
    !!was?.row?.closedColumns?.includes(column) &&
    !!row?.listedBy.includes("gradebook") &&
    !row.closedColumns?.includes(column);
  return Object.entries(row?.published?.cells ?? {}).flatMap(([column, text]) => {
    if (isReopened(column)) return `"${column}": now ${text}, and no longer excused or locked`;
    const before = old.get(column) ?? text;
    // A platform exports 30 as 30.00.
    return before === text || parseGradebookNumber(before) === parseGradebookNumber(text)
      ? []
      : `"${column}": ${before || "empty"} → ${text || "empty"}`;
  });
}

/** Finds the clauses that apply to everyone with a grade, and removes them from the individual changes. */
function extractCommonClauses(all: readonly Change[], gradedCount: number): { common: string[]; changes: Change[] } {
  const lines = all
    .filter(({ submission }) => submission !== undefined)
    .map(({ inputs, notes }) => [...inputs, ...notes]);
  const isWholeClass = lines.length === gradedCount && gradedCount >= SHARED_MIN;
  const common = isWholeClass ? unique(lines[0]).filter((clause) => lines.every((line) => line.includes(clause))) : [];
  const withoutCommon = (clauses: readonly string[]): string[] => without(clauses, common);
  const changes = all.map((each) =>
    each.submission === undefined
      ? each
      : { ...each, inputs: withoutCommon(each.inputs), notes: withoutCommon(each.notes) },
  );
  return { common, changes };
}
