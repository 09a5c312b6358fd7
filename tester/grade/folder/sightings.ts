/** Keeps the pairs of files and time that a grade has had. A download and an export may be from different days. */
import { FixedOffsetZone } from "luxon";
import { indexBy } from "../../base/group-by";
import { keysOf } from "../comparison";
import { hasTotal, isGraded, type Grade, type Sighting } from "../result";
import { sheetOf } from "../sheet";
import { studentKey } from "../student";
import type { StudentRow } from "../students/row";
import { readingsOf } from "../time/readings";
import { hasEarlierTime, isAgreed, isConfirmed, isOlderUpload } from "./stale-files";

/** Returns each reading of her time on the platform's clock. A time on the instructor's roster may be a correction. */
function platformTimesOf(row: StudentRow | undefined): number[] {
  const text = row?.gradedWith?.submitted ?? (row?.roster?.participant && row.submissions.at(0)?.time?.slice(0, 16));
  return text ? readingsOf(text, FixedOffsetZone.utcInstance).map(({ moment }) => moment.toMillis()) : [];
}

/** Returns a function that says what one grading's inputs show of a submission. A team has its latest time. */
export function sightingFinder(table: readonly StudentRow[] = []): (grade: Grade) => Sighting {
  const rows = indexBy(table, "key");
  return ({ students = [], submissionHash, uploadOrder, times, lateness, labs }) => {
    const all = students.map((student) => platformTimesOf(rows.get(studentKey(student))));
    return {
      hash: submissionHash,
      uploadOrder,
      platformMs: all.sort((a, b) => Math.max(0, ...b) - Math.max(0, ...a)).at(0) ?? [],
      submitted: times?.submitted,
      penalty: lateness?.percent ?? 0,
      share: labs.some(({ status }) => status === "graded") ? sheetOf({ labs }).share : undefined,
    };
  };
}

function inputsOf({ hash, uploadOrder, platformMs, submitted }: Sighting): string {
  return JSON.stringify([hash, uploadOrder, platformMs, submitted]);
}

interface Sighted {
  grade: Grade;
  sighting: Sighting;
}

/** Returns what came before a grade's present inputs, oldest first. */
export function sightingsBefore(now: Sighted, { grade: was, sighting: last }: Sighted): Sighting[] {
  const earlier = was.sightings ?? [];
  if (inputsOf(last) === inputsOf(now.sighting)) return earlier;
  if (was.isAbsent || now.grade.isAbsent || keysOf(was) !== keysOf(now.grade)) return [];
  // The instructor may settle an open attempt by removing it.
  if (!isGraded(was)) return earlier;
  if (!isConfirmed(was)) return [...earlier, { ...last, hadTotal: hasTotal(was), isAgreed: isAgreed(was, last) }];
  const older = earlier.filter((each) => !hasEarlierTime(last, each) && !isOlderUpload(last, each));
  return [...older, { ...last, hadTotal: true, isAgreed: true }];
}
