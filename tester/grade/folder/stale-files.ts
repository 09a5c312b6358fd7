/** Finds the submissions whose files may not be their students' newest attempt, as when a download is out of date. */
import { tellSummary, type Listener } from "../listener";
import { fullLabelsOf } from "../roster/match/match";
import type { Doubt, Grade, GradesFile, Sighting } from "../result";
import { hashOf } from "../candidate/submission";

const OLDER_ATTEMPT: Doubt = {
  about: "older attempt",
  text: "It is an older attempt than one that this folder has had. Download the submissions again, or confirm these files with a new row in adjustments.csv that adds 0 points.",
};
const OLDER_TIME: Doubt = {
  about: "older time",
  text: "The export has an earlier submission time than one that this folder has had. Export it again, or confirm this time with a new row in adjustments.csv that adds 0 points.",
};
const LOST_TIME: Doubt = {
  about: "older time",
  text: "The export no longer has a submission time for it. Get a new download and a new export, or confirm these files with a new row in adjustments.csv that adds 0 points.",
};
const NEWER_TIME: Doubt = {
  about: "newer time",
  text: "The platform has a newer submission time, but the files are the same. If they are the newest, confirm them and any late penalty with a new row in adjustments.csv that adds 0 points. Otherwise, download the submissions again.",
};
const SAME_FILES: Doubt = {
  about: "same files",
  text: "The platform has a newer submission time, but the files are the same.",
};
const WORSE_FILES: Doubt = {
  about: "older attempt",
  text: "It has other files that earn less, but the platform's time is the same. Get a new download and a new export, or confirm these files with a new row in adjustments.csv that adds 0 points.",
};
const LOST_FILES: Doubt = {
  about: "older attempt",
  text: "It has no source file, but had one that earned points. Download or clone it again, or confirm it with a new row in adjustments.csv that adds 0 points.",
};
const STALE_TIME: Doubt = { about: "stale time", text: 'It has new files, but its old "submitted" time.' };

const KINDS = new Set([OLDER_ATTEMPT, OLDER_TIME, NEWER_TIME, SAME_FILES, STALE_TIME].map(({ about }) => about));

export function isOlderUpload(one: Sighting, other: Sighting): boolean {
  return (one.uploadOrder ?? Infinity) < (other.uploadOrder ?? 0);
}

function timeOf({ platformMs }: Sighting): number {
  return Math.max(0, ...platformMs);
}

type Timed = Pick<Sighting, "platformMs" | "listedMs" | "submitted">;

function hasSameTime(one: Timed, other: Timed): boolean {
  return one.platformMs.some((ms) => other.platformMs.includes(ms));
}

function hasOtherTime(one: Sighting, other: Sighting): boolean {
  return timeOf(one) > 0 && timeOf(other) > 0 && !hasSameTime(one, other);
}

export function hasEarlierTime(one: Sighting, other: Sighting): boolean {
  return hasOtherTime(one, other) && timeOf(one) < Math.min(...other.platformMs);
}

/** Whether two times may come from one cell. A spreadsheet drops seconds, and the class's zone may have changed. */
function mayBeOneTime(one: string, other: string): boolean {
  const minuteOf = (time: string): number => Math.floor(Date.parse(time) / 60_000);
  return one.slice(0, 16) === other.slice(0, 16) || minuteOf(one) === minuteOf(other);
}

/** Whether the work has a late penalty, or would have one if it had come that much later. */
function isPenalized({ submitted, due }: Sighting, laterMs = 0): boolean {
  return submitted !== undefined && due !== undefined && Date.parse(submitted) + laterMs > Date.parse(due);
}

/** Whether only the platform's time shows which of two downloads is newer. */
function isUnordered(now: Sighting): boolean {
  return now.uploadOrder === undefined && timeOf(now) > 0;
}

/** Returns undefined if the inputs fit the earlier ones, and no doubts if their conflict can't cost anything. */
type Check = (now: Sighting, earlier: readonly Sighting[]) => Doubt[] | undefined;

/** The files have gone back. */
const olderFiles: Check = (now, earlier) => {
  const counted = earlier.filter(({ hadTotal }) => hadTotal);
  const last = counted.at(-1);
  const isBack = counted.some((each) => each.hash === now.hash && each.uploadOrder === now.uploadOrder);
  // The instructor may have put them back, with their time, or to undo a resubmission that earns less.
  const isSuspect = isUnordered(now) || (now.submitted === last?.submitted && (now.share ?? 0) < (last?.share ?? 0));
  const wasReplaced = isBack && isSuspect && last!.hash !== now.hash;
  const isOlder = earlier.some((each) => isOlderUpload(now, each) && each.hash !== now.hash);
  return isOlder || wasReplaced ? [OLDER_ATTEMPT] : undefined;
};

/** The files are gone without a new upload, as after a failed clone. */
const lostFiles: Check = (now, earlier) => {
  const last = earlier.findLast(({ hadTotal }) => hadTotal);
  return now.hash === hashOf([]) && last?.share && !isOlderUpload(last, now) ? [LOST_FILES] : undefined;
};

/** The platform's time has gone back. If these files have counted at the latest time, only a penalty is at stake. */
const olderTime: Check = (now, earlier) => {
  const later = earlier.filter((each) => hasEarlierTime(now, each));
  if (later.length === 0) return undefined;
  const timeMs = Math.max(...later.map(timeOf));
  const counted = later.findLast((each) => timeOf(each) === timeMs && each.hadTotal);
  const canHidePenalty = counted?.submitted !== now.submitted && isPenalized(now, timeMs - timeOf(now));
  if (counted?.hash === now.hash && !canHidePenalty) return [];
  const isOtherAttempt = counted !== undefined && counted.hash !== now.hash && isUnordered(now);
  return [{ ...(isOtherAttempt ? OLDER_ATTEMPT : OLDER_TIME), timeMs }];
};

/** The platform's time is gone, as when a student removes her submission. */
const lostTime: Check = (now, earlier) =>
  now.isUnlisted && earlier.some((each) => timeOf(each) > 0)
    ? [LOST_TIME, ...(otherFiles(now, earlier) ?? [])]
    : undefined;

/** The time has moved on without the files. */
const newerTime: Check = (now, earlier) => {
  const own = earlier.findLast((each) => each.isAgreed && each.hash === now.hash && timeOf(each) > 0);
  if (own === undefined || isOlderUpload(own, now) || !hasOtherTime(own, now)) return undefined;
  const canCost = (own.submitted !== now.submitted && isPenalized(now)) || (now.share ?? 0) < 1;
  return [{ ...(canCost ? NEWER_TIME : SAME_FILES), timeMs: timeOf(now) }];
};

/** Returns the earlier attempt that the present time belonged to. Without a deadline, only the cells are known. */
function attemptAt(now: Timed, earlier: readonly Sighting[]): Sighting | undefined {
  const sharesTime = (each: Sighting): boolean =>
    each.submitted && now.submitted
      ? mayBeOneTime(each.submitted, now.submitted)
      : hasSameTime(each, now) || (each.listedMs ?? []).some((ms) => now.listedMs?.includes(ms));
  return earlier.findLast((each) => each.isAgreed && sharesTime(each));
}

/** The files have changed without the time. If no test ran before, the instructor may have repaired them. */
const otherFiles: Check = (now, earlier) => {
  const own = attemptAt(now, earlier);
  if (own === undefined || (own.share === undefined && !isOlderUpload(own, now))) return undefined;
  if (own.hash === now.hash) return isOlderUpload(own, now) ? [] : undefined;
  const last = earlier.findLast((each) => each.hadTotal && each.hash !== now.hash && hasSameTime(each, now));
  const isWorse = isUnordered(now) && (now.share ?? 0) < (last?.share ?? 0);
  return [...(now.submitted ? [STALE_TIME] : []), ...(isWorse ? [WORSE_FILES] : [])];
};

/** Compares a grade's present inputs with its earlier ones. The first conflict counts. */
export const conflictOf: Check = (now, earlier) =>
  olderFiles(now, earlier) ??
  lostFiles(now, earlier) ??
  olderTime(now, earlier) ??
  lostTime(now, earlier) ??
  newerTime(now, earlier) ??
  otherFiles(now, earlier);

/** Whether nothing says that a grade's files and its time are from different attempts. */
export function isAgreed({ doubts = [], sightings = [] }: Grade, own: Sighting): boolean {
  const isDisputed = doubts.some(
    ({ about, source, isSettled }) =>
      !isSettled &&
      (about === "missing work" || about === "other attempt" || source === "download" || source === "flag"),
  );
  return !isDisputed && conflictOf(own, sightings) === undefined;
}

/** Whether an adjustment has settled a conflict. */
export function isConfirmed({ doubts = [] }: Grade): boolean {
  return doubts.some(({ about, isSettled }) => isSettled && KINDS.has(about));
}

/** Whether a grade's time belonged to other files. */
export function hasOldTime({ sightings = [], times, submissionHash }: Grade): boolean {
  const own = attemptAt({ submitted: times?.submitted, platformMs: [] }, sightings);
  return own !== undefined && own.hash !== submissionHash;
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
