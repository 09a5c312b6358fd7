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
const NEWER_FILES: Doubt = { about: "newer files", text: "The files have changed, but the platform's time hasn't." };

/** Returns each reading of her time on the platform's clock. A time on the instructor's roster may be a correction. */
function platformTimesOf(row: StudentRow | undefined): number[] {
  const text = row?.gradedWith?.submitted ?? (row?.roster?.participant && row.submissions.at(0)?.time?.slice(0, 16));
  return text ? readingsOf(text, undefined).map(({ moment }) => moment.toMillis()) : [];
}

/** Returns a function that finds a grade's time on the platform, and whether it is later than in the earlier table. */
function platformTimeFinder(
  before: readonly StudentRow[] = [],
  after: readonly StudentRow[] = [],
): (grade: Grade) => { timeMs: number; isNewer: boolean } {
  const tables = [before, after].map((rows) => indexBy(rows, "key"));
  return ({ students = [] }) => {
    const all = students.map((student) => tables.map((rows) => platformTimesOf(rows.get(studentKey(student)))));
    return {
      timeMs: Math.max(0, ...all.flatMap(([, now]) => now)),
      isNewer: all.some(([old, now]) => !now.some((ms) => old.includes(ms)) && Math.max(...now) > Math.min(...old)),
    };
  };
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
  const platformTimeOf = platformTimeFinder(before, after);
  return (grade, was) => {
    if (grade.isAbsent) return [];
    const advance = advanceOf(grade, was);
    const { timeMs, isNewer } = platformTimeOf(grade);
    if (advance > 0 || grade.submissionHash !== was.submissionHash) {
      if (advance < 0 && isGraded(was) && keysOf(was) === keysOf(grade)) return [OLDER_ATTEMPT];
      return timeMs > 0 && !isNewer ? [NEWER_FILES] : [];
    }
    const standing = (was.doubts ?? []).flatMap((doubt) => remainderOf(doubt, grade));
    if (!isNewer) return standing;
    const others = standing.filter(({ about }) => about !== "newer files");
    // If the files came first, the time has only caught up with them.
    if (others.length < standing.length) return others;
    if (penaltyOf(grade) > penaltyOf(was) || canImprove(grade)) return [{ ...NEWER_TIME, timeMs }];
    return [...indexBy([...others, { ...SAME_FILES, timeMs }], "about").values()];
  };
}

/** Returns what is left of an earlier doubt about the same files. */
function remainderOf(doubt: Doubt, grade: Grade): Doubt[] {
  const { about, isSettled } = doubt;
  if (about === "older attempt" || about === "newer files") return [doubt];
  if (about === "newer time" && (penaltyOf(grade) > 0 || canImprove(grade))) return [doubt];
  return !isSettled && (about === "newer time" || about === "same files") ? [{ ...doubt, ...SAME_FILES }] : [];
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
