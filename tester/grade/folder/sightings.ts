/** Keeps the pairs of files and time that a grade has had. A download and an export may be from different days. */
import { FixedOffsetZone } from "luxon";
import { indexBy } from "../../base/group-by";
import { hasTotal, whyOpen, type Grade, type GradesFile, type Sighting } from "../result";
import { sheetOf } from "../sheet";
import { studentKey } from "../student";
import type { StudentRow } from "../students/row";
import { readingsOf } from "../time/readings";
import { hasEarlierTime, isAgreed, isConfirmed, isOlderUpload } from "./stale-files";
import { isAmbiguousZone } from "../time/zone";

/** Returns each reading of her time on the platform's clock. A time on the instructor's roster may be a correction. */
function platformTimesOf(row: StudentRow | undefined): number[] {
  const text = row?.gradedWith?.submitted ?? (row?.roster?.participant && row.submissions.at(0)?.time?.slice(0, 16));
  // These times are only compared with each other, so it doesn't matter which zone CST means.
  const plain = (text ?? "").replace(/\(?([a-z]+)\)?/gi, (all, word: string) => (isAmbiguousZone(word) ? "" : all));
  return readingsOf(plain, FixedOffsetZone.utcInstance).map(({ moment }) => moment.startOf("minute").toMillis());
}

function hasEmptyTime(row: StudentRow | undefined): boolean {
  return row?.gradedWith?.submitted !== undefined && !/\p{Nd}/u.test(row.gradedWith.submitted);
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
  const latestOf = ({ students = [] }: Grade): number[] => {
    const all = students.map((student) => platformTimesOf(rows.get(studentKey(student))));
    return all.sort((a, b) => Math.max(0, ...b) - Math.max(0, ...a)).at(0) ?? [];
  };
  return (grade, present = grade) => {
    const { submissionHash, uploadOrder, times, labs } = grade;
    const sighting = {
      hash: submissionHash,
      uploadOrder,
      platformMs: latestOf(present),
      isUnlisted: present.students?.every((each) => hasEmptyTime(rows.get(studentKey(each)))) || undefined,
      submitted: times?.submitted,
      due: provenance?.late?.percentADay ? times?.due : undefined,
      share: labs.some(({ status }) => status === "graded") ? sheetOf({ labs }).share : undefined,
    };
    if (latestOf(grade).join() === sighting.platformMs.join()) return { grade, sighting };
    // The times of another team can't be compared.
    return { grade: { ...grade, sightings: grade.sightings?.map((each) => ({ ...each, platformMs: [] })) }, sighting };
  };
}

function inputsOf({ hash, uploadOrder, platformMs, submitted }: Sighting): string {
  return JSON.stringify([hash, uploadOrder, platformMs, submitted]);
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

function sightingsSince(now: Sighted, { grade: was, sighting: last }: Sighted): Sighting[] {
  const earlier = was.sightings ?? [];
  if (inputsOf(last) === inputsOf(now.sighting)) return earlier;
  if (was.isAbsent || now.grade.isAbsent || haveOtherOwners(was, now.grade)) return [];
  // The instructor may settle an open attempt by removing it.
  if (whyOpen(was) !== undefined) return earlier;
  if (!isConfirmed(was) || !hasTotal(was))
    return [...earlier, { ...last, hadTotal: hasTotal(was), isAgreed: isAgreed(was, last) }];
  const older = earlier.filter((each) => !hasEarlierTime(last, each) && !isOlderUpload(last, each));
  return [...older, { ...last, hadTotal: true, isAgreed: true }];
}
