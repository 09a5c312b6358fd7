/** Keeps the pairs of files and time that a grade has had. A download and an export may be from different days. */
import { FixedOffsetZone } from "luxon";
import { indexBy } from "../../base/group-by";
import { hasTotal, isOneOfSeveral, whyOpen, type Grade, type GradesFile, type Sighting } from "../result";
import { sheetOf } from "../sheet";
import { studentKey } from "../student";
import type { StudentRow } from "../students/row";
import { clockReadingsOf } from "../time/readings";
import { hasEarlierTime, isAgreed, isConfirmed, isOlderUpload } from "./stale-files";
import { pairGrades, sharedGradesFinder } from "../comparison";

/** Returns her time on the platform's clock. A time on the instructor's roster may be a correction. */
function platformTextOf({ gradedWith, roster, submittedText, submissions }: StudentRow): string | undefined {
  const listed = submittedText ?? submissions.at(0)?.time?.slice(0, 16);
  return gradedWith?.submitted ?? (roster?.participant ? listed : undefined);
}

/** Returns each reading of the latest of these times. */
function latestOf(texts: readonly (string | undefined)[]): number[] {
  const all = texts.map((text = "") =>
    clockReadingsOf(text, FixedOffsetZone.utcInstance).map(({ moment }) => moment.startOf("minute").toMillis()),
  );
  return all.sort((a, b) => Math.max(0, ...b) - Math.max(0, ...a)).at(0) ?? [];
}

function isEmptyTime(text: string | undefined): boolean {
  return text !== undefined && !/\p{Nd}/u.test(text);
}

type Table = Pick<GradesFile, "students" | "provenance">;

/**
 * Returns a function that says what one grading's inputs show of a submission. It has the latest time of its present
 * team, so a new member isn't mistaken for a new attempt.
 */
export function sightingFinder({ students: table = [], provenance }: Table = {}): (
  grade: Grade,
  present?: Grade,
) => Sighted {
  const rows = indexBy(table, "key");
  const rowsOf = ({ students = [] }: Grade): StudentRow[] =>
    students.flatMap((each) => rows.get(studentKey(each)) ?? []);
  return (grade, present = grade) => {
    const { submissionHash, uploadOrder, times, labs } = grade;
    const [texts, ownTexts] = [present, grade].map((each) => rowsOf(each).map(platformTextOf));
    const sighting = {
      hash: submissionHash,
      uploadOrder,
      platformMs: latestOf(texts),
      listedMs: latestOf(rowsOf(grade).map(({ submittedText }) => submittedText)),
      isUnlisted: (texts.length > 0 && texts.every(isEmptyTime)) || undefined,
      submitted: times?.submitted,
      due: provenance?.late?.percentADay ? times?.due : undefined,
      share: labs.some(({ status }) => status === "graded") ? sheetOf({ labs }).share : undefined,
    };
    if (ownTexts.join() === texts.join() || latestOf(ownTexts).join() === sighting.platformMs.join())
      return { grade, sighting };
    // The times of another team can't be compared.
    return { grade: { ...grade, sightings: grade.sightings?.map((each) => ({ ...each, platformMs: [] })) }, sighting };
  };
}

function inputsOf({ hash, uploadOrder, platformMs, submitted, listedMs }: Sighting): string {
  return JSON.stringify([hash, uploadOrder, platformMs, submitted ?? listedMs]);
}

interface Sighted {
  grade: Grade;
  sighting: Sighting;
}

/** Returns what came before a grade's present inputs, oldest first. @param earlier its other gradings, newest first */
export function sightingsBefore(now: Sighted, earlier: readonly Sighted[]): Sighting[] {
  const all = earlier.toReversed().flatMap((each) => sightingsSince(now, each));
  return all.filter((each, i) => all.findLastIndex((other) => JSON.stringify(other) === JSON.stringify(each)) === i);
}

function haveOtherOwners({ students: one }: Grade, { students: other }: Grade): boolean {
  return !!one && !!other && !one.map(studentKey).some((key) => other.map(studentKey).includes(key));
}

/** The instructor may settle such an attempt by removing it. */
function isUndecided(grade: Grade): boolean {
  return whyOpen(grade) !== undefined || isOneOfSeveral(grade);
}

/**
 * Returns a function that finds the earlier grades that a grade continues. A new submission continues those of its
 * students, unless their submissions have turned out to be someone else's.
 */
export function predecessorFinder(before: readonly Grade[], after: readonly Grade[]): (grade: Grade) => Grade[] {
  const pairs = indexBy(pairGrades(before, after), "submission");
  const kept = before.filter((was) => !was.isAbsent && !haveOtherOwners(was, pairs.get(was.submission)?.is ?? was));
  const earlierOf = sharedGradesFinder(kept);
  return (grade) => {
    const { submission, submissionHash, uploadOrder } = grade;
    const { was } = pairs.get(submission)!;
    if (was?.students !== undefined) return [was];
    const theirs = earlierOf(grade);
    // An upload that has only gained an author is still the same attempt.
    const same = theirs.find((each) => each.submissionHash === submissionHash && each.uploadOrder === uploadOrder);
    return same ? [same] : theirs.length > 0 ? [...new Set(theirs)] : [was ?? []].flat();
  };
}

function sightingsSince(now: Sighted, { grade: was, sighting: last }: Sighted): Sighting[] {
  const earlier = was.sightings ?? [];
  // An open grade is no sighting, so it must keep the last one, even if that has the same inputs.
  if (inputsOf(last) === inputsOf(now.sighting) && !isUndecided(now.grade)) return earlier;
  if (was.isAbsent || now.grade.isAbsent || haveOtherOwners(was, now.grade)) return [];
  if (isUndecided(was)) return earlier;
  if (!isConfirmed(was) || !hasTotal(was))
    return [...earlier, { ...last, hadTotal: hasTotal(was), isAgreed: isAgreed(was, last) }];
  const older = earlier.filter((each) => !hasEarlierTime(last, each) && !isOlderUpload(last, each));
  return [...older, { ...last, hadTotal: true, isAgreed: true }];
}
