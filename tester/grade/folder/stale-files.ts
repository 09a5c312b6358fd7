/** Finds the submissions whose files may not be their students' newest attempt, as when a download is out of date. */
import { indexBy } from "../../base/group-by";
import { keysOf } from "../comparison";
import { tellSummary, type Listener } from "../listener";
import { fullLabelsOf } from "../roster/match/match";
import { isGraded, type Doubt, type Grade, type GradesFile } from "../result";
import { studentKey } from "../student";
import type { StudentRow } from "../students/row";
import { readingsOf } from "../time/readings";

const OLDER_ATTEMPT: Doubt = {
  about: "older attempt",
  text: "It is an older attempt than the one that was graded before. Download the submissions again, or confirm these files with a new row in adjustments.csv that adds 0 points.",
};
const NEWER_TIME: Doubt = {
  about: "newer time",
  text: "The platform has a newer submission time, but the files are the same. If they are the newest, confirm them and any late penalty with a new row in adjustments.csv that adds 0 points. Otherwise, download the submissions again.",
};
const SAME_FILES: Doubt = {
  about: "same files",
  text: "The platform has a newer submission time, but the files are the same.",
};

/** Returns each reading of her time on the platform's clock. A time on the instructor's roster may be a correction. */
function platformTimesOf(row: StudentRow | undefined): number[] {
  const text = row?.gradedWith?.submitted ?? (row?.roster?.participant && row.submissions.at(0)?.time?.slice(0, 16));
  return text ? readingsOf(text, undefined).map(({ moment }) => moment.toMillis()) : [];
}

/** Returns a function that says whether the platform's time has advanced without new files. */
function newerTimeFinder(
  before: readonly StudentRow[] = [],
  after: readonly StudentRow[] = [],
): (grade: Grade, was: Grade) => boolean {
  const tables = [before, after].map((rows) => indexBy(rows, "key"));
  const hasNewerTime = (key: string): boolean => {
    const [old, now] = tables.map((rows) => platformTimesOf(rows.get(key)));
    return !now.some((ms) => old.includes(ms)) && Math.max(...now) > Math.min(...old);
  };
  return (grade, was) =>
    !grade.isAbsent &&
    grade.submissionHash === was.submissionHash &&
    !(advanceOf(grade, was) > 0) &&
    // If the files came first, the time has only caught up with them.
    !was.doubts?.some(({ about }) => about === "stale time") &&
    (grade.students ?? []).map(studentKey).some(hasNewerTime);
}

/** Returns NaN if the download doesn't order the attempts. */
function advanceOf(grade: Grade, was: Grade): number {
  return (grade.uploadOrder ?? NaN) - (was.uploadOrder ?? NaN);
}

function penaltyOf({ lateness }: Grade): number {
  return lateness?.percent ?? 0;
}

function canImprove({ labs }: Grade): boolean {
  return labs.some(({ earned, points }) => earned < points);
}

/** Returns a function that compares a grade with the earlier one. A doubt ends with the attempt. */
export function staleFilesFinder(
  before?: readonly StudentRow[],
  after?: readonly StudentRow[],
): (grade: Grade, was: Grade) => Doubt[] {
  const hasNewerTime = newerTimeFinder(before, after);
  return (grade, was) => {
    const advance = advanceOf(grade, was);
    if (advance > 0 || grade.isAbsent) return [];
    if (grade.submissionHash !== was.submissionHash)
      return advance < 0 && isGraded(was) && keysOf(was) === keysOf(grade) ? [OLDER_ATTEMPT] : [];
    if (hasNewerTime(grade, was) && (penaltyOf(grade) > penaltyOf(was) || canImprove(grade))) return [NEWER_TIME];
    const standing = (was.doubts ?? []).flatMap((doubt) => {
      if (doubt.about === "newer time")
        return penaltyOf(grade) > 0 || canImprove(grade) ? doubt : doubt.isSettled ? [] : SAME_FILES;
      return doubt.about === "older attempt" || (doubt.about === "same files" && !doubt.isSettled) ? doubt : [];
    });
    return [...indexBy([...standing, ...(hasNewerTime(grade, was) ? [SAME_FILES] : [])], "about").values()];
  };
}

/** Reports the newer times that withhold nothing. */
export function tellNewerTimes({ grades }: GradesFile, listener: Listener): void {
  const names = grades.flatMap(({ doubts = [], students }) =>
    students && doubts.some(({ about, isSettled }) => about === "same files" && !isSettled)
      ? fullLabelsOf(students)
      : [],
  );
  tellSummary(
    "These students have a newer time on the platform, but the same files. Download them again, or confirm them with a new adjustment that adds 0 points:",
    names,
    listener.result,
  );
}
