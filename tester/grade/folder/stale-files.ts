/** Finds the submissions whose files may not be their students' newest attempt, as when a download is out of date. */
import { indexBy } from "../../base/group-by";
import { keysOf } from "../comparison";
import { tellSummary, type Listener } from "../listener";
import { fullLabelsOf } from "../roster/match/match";
import { hasTotal, isGraded, openDoubtsOf, type Doubt, type Grade, type GradesFile } from "../result";
import { studentKey } from "../student";
import type { StudentRow } from "../students/row";
import { readingsOf } from "../time/readings";

const OLDER_ATTEMPT: Doubt = {
  about: "older attempt",
  text: "It is an older attempt than the one that was graded before. Download the submissions again, or confirm these files with a new row in adjustments.csv that adds 0 points.",
};
const OLDER_TIME: Doubt = {
  about: "older time",
  text: "The export has an earlier submission time than the one that was graded. Export it again, or confirm this time with a new row in adjustments.csv that adds 0 points.",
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
  /** The same in the earlier table. */
  lastMs: number;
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
      lastMs: Math.max(0, ...all.flatMap(([old]) => old)),
      isNewer: all.some(([old, now]) => !now.some((ms) => old.includes(ms)) && Math.max(...now) > Math.min(...old)),
      wasReplaced: students.some((each) =>
        tables[0].get(studentKey(each))?.published?.replaced?.includes(submissionHash),
      ),
      isOlder: all.some(([old, now]) => old.length > 0 && now.length > 0 && Math.max(...now) < Math.min(...old)),
    };
  };
}

/** Returns NaN if the download doesn't order the attempts. */
function advanceOf(grade: Grade, was: Pick<Grade, "uploadOrder">): number {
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

function doubtsAboutOtherFiles(grade: Grade, was: Grade, history: History): Doubt[] {
  const { timeMs, lastMs, isNewer, isOlder, wasReplaced } = history;
  // A withheld attempt is no baseline, so its doubt keeps the time and the order of the graded one.
  const graded = openDoubtsOf(was).find(({ about }) => about === "older attempt" || about === "older time");
  const newest = graded ?? { timeMs: lastMs, uploadOrder: was.uploadOrder };
  const advance = advanceOf(grade, newest);
  const wentBack = isNaN(advance) ? isOlder || (wasReplaced && timeMs > 0) : advance < 0;
  if (wentBack && isGraded(was) && keysOf(was) === keysOf(grade)) return [{ ...newest, ...OLDER_ATTEMPT }];
  if (graded !== undefined) return isBehind(graded, timeMs) ? [{ ...graded, ...OLDER_TIME }] : [];
  return isNewer ? [] : newerFiles(was, timeMs);
}

/** If no test ran, the instructor was asked to repair the files, and no time will follow them. */
function newerFiles(was: Grade, timeMs: number): Doubt[] {
  return timeMs > 0 && !awaitsFiles(was) && was.labs.some(({ status }) => status === "graded") ? [NEWER_FILES] : [];
}

function isBehind({ timeMs: gradedMs = 0 }: Doubt, timeMs: number): boolean {
  return timeMs > 0 && timeMs < gradedMs;
}

function doubtsAboutSameFiles(grade: Grade, was: Grade, { timeMs, lastMs, isNewer, isOlder }: History): Doubt[] {
  const behind = was.doubts?.find(({ about }) => about === "older time");
  if (behind !== undefined && timeMs <= behind.timeMs!) return isBehind(behind, timeMs) ? [behind] : [];
  if (isOlder && penaltyOf(grade) < penaltyOf(was) && hasTotal(was)) return [{ ...OLDER_TIME, timeMs: lastMs }];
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
  if (about === "older attempt" || (about === "newer files" && !isSettled)) return [doubt];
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
