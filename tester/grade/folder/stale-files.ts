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

interface History {
  /** A grade's time on the platform, or 0 if it is unknown. */
  timeMs: number;
  /** How that time compares with the earlier table's. */
  isNewer: boolean;
  isOlder: boolean;
  /** Whether the same files had a grade, which other files have replaced since. */
  wasReplaced: boolean;
}

function historyFinder(
  before: readonly StudentRow[] = [],
  after: readonly StudentRow[] = [],
): (grade: Grade) => History {
  const tables = [before, after].map((rows) => indexBy(rows, "key"));
  return ({ students = [], submissionHash }) => {
    const all = students.map((student) => tables.map((rows) => platformTimesOf(rows.get(studentKey(student)))));
    return {
      timeMs: Math.max(0, ...all.flatMap(([, now]) => now)),
      isNewer: all.some(([old, now]) => !now.some((ms) => old.includes(ms)) && Math.max(...now) > Math.min(...old)),
      wasReplaced: students.some((each) =>
        tables[0].get(studentKey(each))?.published?.replaced?.includes(submissionHash),
      ),
      isOlder: all.some(([old, now]) => old.length > 0 && now.length > 0 && Math.max(...now) < Math.min(...old)),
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
  const historyOf = historyFinder(before, after);
  return (grade, was) => {
    if (grade.isAbsent) return [];
    const isOther = advanceOf(grade, was) > 0 || grade.submissionHash !== was.submissionHash;
    return (isOther ? doubtsAboutOtherFiles : doubtsAboutSameFiles)(grade, was, historyOf(grade));
  };
}

function doubtsAboutOtherFiles(grade: Grade, was: Grade, { timeMs, isNewer, isOlder, wasReplaced }: History): Doubt[] {
  const advance = advanceOf(grade, was);
  const isUnannounced = timeMs > 0 && !isNewer && !awaitsFiles(was);
  const wentBack = isNaN(advance) ? isOlder || (wasReplaced && isUnannounced) : advance < 0;
  if (wentBack && isGraded(was) && keysOf(was) === keysOf(grade)) return [OLDER_ATTEMPT];
  return isUnannounced ? [NEWER_FILES] : [];
}

function doubtsAboutSameFiles(grade: Grade, was: Grade, { timeMs, isNewer }: History): Doubt[] {
  const standing = (was.doubts ?? []).flatMap((doubt) => remainderOf(doubt, grade));
  if (!isNewer) return standing;
  const others = standing.filter(({ about }) => about !== "newer files");
  // If the files came first, the time has only caught up with them.
  if (others.length < standing.length) return others;
  if (penaltyOf(grade) > penaltyOf(was) || canImprove(grade)) return [{ ...NEWER_TIME, timeMs }];
  return [...indexBy([...others, { ...SAME_FILES, timeMs }], "about").values()];
}

/** Whether the platform's time has run ahead of a grade's files, so that new ones only catch up with it. */
export function awaitsFiles({ doubts = [] }: Grade): boolean {
  return doubts.some(
    ({ about, isSettled }) =>
      !isSettled && ["newer time", "same files", "missing work", "older attempt"].includes(about),
  );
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
