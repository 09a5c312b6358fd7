/** Keeps track of what each student was given, and stops a command that would take it away by accident. */
import { groupBy, indexBy } from "../../base/group-by";
import { few } from "../../base/text/few";
import { shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { hasSetTotal, isHandGraded } from "../hand-graded";
import { hasTotal, ungradedIn, type Grade, type GradesFile } from "../result";
import { shellWord } from "../roster/match/match";
import { inQuotes } from "../roster/table/sheet";
import { NO_SUBMISSION } from "../student";
import { labelOfRow, personOf, rowsBySubmission } from "./table";
import type { Attempt, Published, StudentRow } from "./row";

export const UNPUBLISHED: Published = { cells: {}, points: [] };

/** Returns a function that finds the grade of a student's only submission, or the one that an adjustment gave her. */
export function gradeFinder(grades: readonly Grade[]): (row: StudentRow) => Grade | undefined {
  const byName = indexBy(grades, "submission");
  return ({ key, submissions, isWaiting }) =>
    submissions.length > 1 || isWaiting ? undefined : byName.get(submissions.at(0)?.name ?? NO_SUBMISSION + key);
}

/** Returns the students whose work the download lacks, and about whom the instructor has decided nothing. */
export function missingIn({ grades, students = [] }: GradesFile): StudentRow[] {
  const gradeOf = gradeFinder(grades);
  return students.filter((row) => row.isMissing && !gradeOf(row) && !row.published?.isWithdrawn);
}

export interface Decisions {
  /** All submissions of the class. */
  names: ReadonlySet<string>;
  /** Whether the instructor has just said whose this submission is. */
  isDecided: (submission: string) => boolean;
  /** Returns the student or the team that a match would name to confirm this submission's owners. */
  wordFor: (submission: string) => string;
  /** Whether a submission comes from another account of the platform than an earlier one. */
  isOtherAccount?: (submission: string, earlier: string) => boolean;
  /** A last sentence for the error. */
  advice?: string;
}

/** A new attempt may have a new name, so a student who has one loses nothing if the old name is gone. */
function hasLost({ published, submissions, listedBy }: StudentRow, { names, isOtherAccount }: Decisions): boolean {
  const { submission, isWithdrawn, team, mayBeTeammates } = published ?? UNPUBLISHED;
  if (submission === undefined || isWithdrawn) return false;
  const own = submissions.find(({ name }) => name === submission);
  if (own !== undefined && (own.matchedBy !== "teammate" || own.copies === undefined)) return false;
  // Each of a team's copies has its author's time, so it matters whose it is.
  if (own !== undefined || submissions.some(({ copies }) => copies?.includes(submission))) return !mayBeTeammates;
  const mayBeNamesakes = ({ name, matchedBy }: Attempt): boolean =>
    matchedBy === "guess" && team === undefined && isOtherAccount?.(name, submission) === true;
  return names.has(submission) || (submissions.every(mayBeNamesakes) && listedBy.length > 0);
}

/**
 * Returns a function that finds who has taken over the published submission of a student whom no table lists now. It
 * goes by the name, or by the files if they put points into her cell.
 */
function heirFinder(rows: readonly StudentRow[]): (row: StudentRow) => readonly StudentRow[] {
  const byName = rowsBySubmission(rows);
  const byHash = groupBy(rows, ({ submissions }) => submissions.at(0)?.hash);
  return ({ listedBy, submissions, published = UNPUBLISHED }) => {
    const { submission, hash, isWithdrawn, points } = published;
    if (listedBy.length > 0 || submissions.length > 0 || submission === undefined || isWithdrawn) return [];
    const hasPoints = hash && points.some(({ value, state }) => value > 0 && state !== "withdrawn");
    const heirs = byName.get(submission) ?? (hasPoints ? byHash.get(hash) : undefined) ?? [];
    // Her teammates had it already.
    const isShared = heirs.some(
      (heir) =>
        heir.published?.submission === heir.submissions[0].name &&
        (heir.published.submission === submission || heir.published.hash === hash),
    );
    return isShared ? [] : heirs;
  };
}

const LOSSES_SHOWN = 10;

/**
 * Withdraws the points of each student whose submission the instructor has given to someone else, or to nobody.
 *
 * @throws UsageError if a student has lost the submission of her published grade in any other way
 */
export function withLossesSettled(rows: readonly StudentRow[], decisions: Decisions): StudentRow[] {
  const owners = rowsBySubmission(rows);
  const heirsOf = heirFinder(rows);
  const lost = new Set(rows.filter((row) => hasLost(row, decisions) || heirsOf(row).length > 0));
  const isDecided = ({ published }: StudentRow): boolean => decisions.isDecided(published!.submission!);
  const unsettled = [...lost].filter((row) => !isDecided(row));
  const lines = unsettled
    .filter((row) => row.listedBy.length > 0 || heirsOf(row).length > 0)
    .map((row) => lossOf(row, owners, heirsOf(row), decisions));
  if (lines.length === 0) return rows.map((row) => (lost.has(row) && isDecided(row) ? withdrawn(row) : row));
  throw new UsageError(
    [
      "No grade was changed, because a student with a published grade would lose that submission:",
      ...few(lines, LOSSES_SHOWN).map((line) => `  ${shownLine(line)}`),
      decisions.advice ??
        "If that is a mistake, put the submission back, correct your tables, or add --match SUBMISSION=LOGIN.",
    ].join("\n"),
  );
}

function lossOf(
  row: StudentRow,
  owners: ReadonlyMap<string, StudentRow[]>,
  heirs: readonly StudentRow[],
  { names, wordFor }: Decisions,
): string {
  const submission = row.published!.submission!;
  const next = row.submissions.at(0)?.name;
  if (next !== undefined && !names.has(submission))
    return `${labelOfRow(row)}: ${inQuotes(submission)} is gone, and ${inQuotes(next)} is from another account. If both are this student's, add --match ${shellWord(`${next}=${wordFor(next)}`)}`;
  const others =
    owners
      .get(submission)
      ?.filter((each) => each !== row)
      .map(labelOfRow)
      .join(" and ") ?? "nobody";
  const gone =
    heirs.length === 0 ? "is gone" : `is gone, and its files now count for ${heirs.map(labelOfRow).join(" and ")}`;
  const fate = names.has(submission) ? `now belongs to ${others}` : gone;
  const match = shellWord(`${submission}=${owners.has(submission) ? wordFor(submission) : ""}`);
  return `${labelOfRow(row)}: ${inQuotes(submission)} ${fate}. To withdraw that grade, add --match ${match}`;
}

function withdrawn(row: StudentRow): StudentRow {
  const published = row.published!;
  const points = published.points.map(({ value }) => ({ value, state: "withdrawn" as const }));
  return { ...row, published: { ...published, isWithdrawn: true, points } };
}

/** Whether a grade exists only because of an adjustment. */
export function isByHand({ isAbsent, labs }: Grade): boolean {
  return isAbsent === true || labs.some(isHandGraded);
}

/**
 * Records the submission of each student who has a grade, and withdraws the points of each adjustment that is gone.
 *
 * @param before the folder's last grades
 */
export function withGradesPublished(file: GradesFile, before: readonly Grade[] = []): StudentRow[] {
  const gradeOf = gradeFinder(file.grades);
  const earlierOf = gradeFinder(before);
  const isWholeClass = ungradedIn(file).length === 0;
  return (file.students ?? []).map((row) => {
    const grade = gradeOf(row);
    const { cells, points } = row.published ?? UNPUBLISHED;
    if (grade !== undefined && hasTotal(grade)) {
      const { submission, submissionHash: hash } = grade;
      const team = personOf(row).team || undefined;
      if (grade.isAbsent) return row;
      return {
        ...row,
        published: {
          submission,
          hash,
          team,
          mayBeTeammates: mayBeByTeammate(row.submissions[0], grade),
          cells,
          points,
        },
      };
    }
    if (isInOtherShard(row, grade)) return followingAttempt(row);
    // Another shard may have her adjustment.
    const isKnown = grade !== undefined || isWholeClass || earlierOf(row) !== undefined;
    return isKnown && row.submissions.length < 2 && !(grade && hasSetTotal(grade)) ? withoutHandGrade(row) : row;
  });
}

/** @param grade what {@link gradeFinder} finds for her */
export function isInOtherShard({ submissions, isWaiting }: StudentRow, grade: Grade | undefined): boolean {
  return grade === undefined && submissions.length === 1 && !isWaiting;
}

/** A new attempt takes the place of the published one, even if another shard grades it. */
function followingAttempt(row: StudentRow): StudentRow {
  const { published, submissions } = row;
  if (published?.submission === undefined || published.isWithdrawn) return row;
  const [attempt] = submissions;
  return {
    ...row,
    published: { ...published, submission: attempt.name, hash: attempt.hash, mayBeTeammates: mayBeByTeammate(attempt) },
  };
}

/** Older versions didn't record authors, but a grade's only student must be one. */
function mayBeByTeammate({ matchedBy }: Attempt, grade?: Grade): true | undefined {
  return (matchedBy === "earlier" ? grade?.students?.length !== 1 : matchedBy === "teammate") || undefined;
}

function withoutHandGrade(row: StudentRow): StudentRow {
  const { published } = row;
  if (published === undefined) return row;
  const points = published.points.map((each) =>
    each.state === "by hand" ? { ...each, state: "withdrawn" as const } : each,
  );
  return { ...row, published: { ...published, points } };
}

/** Returns the points of both lists, in order. For a value that both have, the first list's state counts. */
export function pointsOfBoth(first: Published["points"], second: Published["points"]): Published["points"] {
  return [...indexBy([...second, ...first], "value").values()].sort((a, b) => a.value - b.value);
}
