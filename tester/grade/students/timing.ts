/** Chooses the submission time and the extension that count, among those of the platform and of a team's members. */
import { unique } from "../../base/lists";
import { counted } from "../../base/text/counted";
import type { HandedIn } from "../intake/handed-in";
import type { Grade } from "../result";
import { formatIsoTime, inZone } from "../time/parse-date";
import { deadlineOf, latenessOf, type LateRule, type OwnDeadline } from "../time/deadline";
import type { Enrolled } from "../roster/roster";
import type { Ownership } from "./teams";
import type { SubmissionStatus } from "../platforms/platform";
import type { Times } from "../roster/table/times";
import type { Lateness } from "../../score/corrections";

/** If two fetches are at most this far apart, the earlier one counts whatever the later one would cost. */
const GAP_MAX_MS = 2 * 3_600_000;

export interface Timing extends Times {
  lateness: Lateness | undefined;
  /** Whether the download's flag or date, or an author's status, says that the work is late. */
  isFlagged: boolean;
  /** When a fetch first saw the files, if the time that counts is that of the fetch before it. */
  seenAtMs?: number | undefined;
  /** Whether those fetches are far apart, and give different penalties. */
  isInGap?: boolean;
  /** Whether it is late, or would be by the later fetch. */
  mayBeLate: boolean;
  /** A clause, if the download or a platform's table gives other late days than the time that counts. */
  dispute: string | undefined;
  /** A sentence for each unreadable row that the grade depends on. */
  problems: string[];
}

function daysLate(times: Times, rule: LateRule): number | undefined {
  return latenessOf(times, rule)?.days;
}

export function daysInWords(days: number | undefined): string {
  return days === undefined ? "on time" : `${counted(days, "day")} late`;
}

/** Returns the two times that the late days were counted from, so that a student can check them. */
export function timesOf(timing: Timing, { dueMs, zone }: LateRule): Pick<Grade, "times"> {
  const { submittedAtMs, seenAtMs } = timing;
  if (submittedAtMs === undefined || dueMs === undefined) return {};
  const due = formatIsoTime(deadlineOf(timing, { dueMs, zone }), zone);
  const seen = seenAtMs !== undefined && { seen: formatIsoTime(seenAtMs, zone) };
  return { times: { submitted: formatIsoTime(submittedAtMs, zone), due, ...seen } };
}

/** A team takes its members' latest deadline. */
function latestDeadline(team: readonly OwnDeadline[], rule: Partial<LateRule>): OwnDeadline {
  const { extension = "", ownDueMs } = team.toSorted((a, b) => deadlineOf(b, rule) - deadlineOf(a, rule)).at(0) ?? {};
  return { extension, ownDueMs };
}

/**
 * A push lies between two fetches, and the earlier one counts. If there was none, only a later one by the deadline says
 * anything. A time on the roster replaces them, unless it is that of another attempt.
 */
function resolvePushTiming(submission: HandedIn & Ownership, timed: readonly Enrolled[], rule: LateRule): Timing {
  const { submittedAtMs: afterMs, seenAtMs, earlierUntilMs = -Infinity, newerAfterMs = Infinity, owners } = submission;
  const deadline = latestDeadline(owners, rule);
  const at = (submittedAtMs: number | undefined): Lateness | undefined =>
    latenessOf({ submittedAtMs, ...deadline }, rule);
  const rosterMs = latestOf(
    timed.flatMap(({ submittedAtMs }) => submittedAtMs ?? []).filter((ms) => ms > earlierUntilMs && ms <= newerAfterMs),
  );
  const [earliestMs, latestMs] = rosterMs === undefined ? [afterMs, seenAtMs ?? afterMs] : [rosterMs, rosterMs];
  const submittedAtMs = earliestMs ?? (at(latestMs) ? undefined : latestMs);
  const isFarApart = latestMs! - (earliestMs ?? -Infinity) > GAP_MAX_MS;
  const isDisputed = rosterMs! > seenAtMs! || rosterMs! < afterMs!;
  return {
    ...deadline,
    submittedAtMs,
    seenAtMs: submittedAtMs === latestMs ? undefined : latestMs,
    isInGap: isFarApart && at(latestMs)?.percent !== at(earliestMs)?.percent,
    mayBeLate: at(latestMs) !== undefined,
    lateness: at(submittedAtMs),
    isFlagged: false,
    dispute: isDisputed ? `counts as ${daysInWords(at(rosterMs)?.days)}, but the fetches contradict that` : undefined,
    problems: unique(owners.flatMap(({ problem }) => problem ?? [])),
  };
}

/**
 * Chooses the time that counts: the latest one on the roster, or else the download's, or else the gradebook's.
 *
 * A time on the roster is ignored if it gives the same late days as the download's. The roster may be the platform's
 * own export, and such a time must not undo a correction in a teammate's row.
 *
 * @param timed the students whose times count
 */
export function resolveTiming(submission: HandedIn & Ownership, timed: readonly Enrolled[], rule: LateRule): Timing {
  // The tables' times and flags are those of the newest upload, so an earlier one has only its own time too.
  if ((submission.seenAtMs ?? submission.newerAfterMs) !== undefined) return resolvePushTiming(submission, timed, rule);
  const { submittedAtMs: platformMs, datesMs = [], authors, owners } = submission;
  const deadline = latestDeadline(owners, rule);
  const daysAt = (submittedAtMs: number): number | undefined => daysLate({ submittedAtMs, ...deadline }, rule);
  const rosterTimesMs = timed
    .flatMap(({ submittedAtMs }) => submittedAtMs ?? [])
    .filter((ms) => platformMs === undefined || daysAt(ms) !== daysAt(platformMs));
  const exportedMs = latestOf(timed.flatMap(({ exportedAtMs }) => exportedAtMs ?? []));
  const times = { submittedAtMs: latestOf(rosterTimesMs) ?? platformMs ?? exportedMs, ...deadline };
  // A date in a file's name has no time zone. It can show that the work is late, but it isn't exact enough to compute a
  // penalty from.
  const isDatedLate = rule.percentADay > 0 && datesMs.some((ms) => daysAt(inZone(ms, rule.zone)) !== undefined);
  const waitsForTime = isDatedLate && times.submittedAtMs === undefined;
  const isLate = submission.isLate || waitsForTime;
  const isFlagged = isLate || authors.some(({ status }) => status?.isLate);
  const statuses = timed.flatMap(({ status }) => status ?? []);
  const dispute = waitsForTime ? undefined : findTimeDispute({ ...submission, statuses, exportedMs }, times, rule);
  const lateness = latenessOf({ isLate, ...times }, rule);
  // An unreadable row in the gradebook matters only if there is a penalty, and the work is late or has no time. The row
  // might then have the time or an extension.
  const dependsOnGradebookTimes = rule.percentADay > 0 && (times.submittedAtMs === undefined || lateness);
  const problems = [
    ...owners.flatMap(
      (each) => each.problem ?? ((dependsOnGradebookTimes && !each.isOffRoster && each.exportError) || []),
    ),
    ...(rule.percentADay > 0 ? findCommitMismatch(submission, timed) : []),
  ];
  return { ...times, isFlagged, mayBeLate: !!lateness?.days, dispute, lateness, problems: unique(problems) };
}

/** Returns a sentence if the roster's time is that of other files. A student may have pushed again since. */
function findCommitMismatch({ commit: head }: HandedIn, timed: readonly Enrolled[]): string[] {
  const listed = timed.flatMap(({ commit }) => commit ?? []);
  if (head === undefined || listed.length === 0 || listed.some((each) => head.startsWith(each))) return [];
  const [found, expected] = [head, listed[0]].map((commit) => commit.slice(0, 7));
  return [
    `The roster has the time of commit ${expected}, but the folder has commit ${found}. Run "git checkout ${expected}" there. Or correct the time in that row, and clear the cells that name the commit.`,
  ];
}

function latestOf(timesMs: readonly number[]): number | undefined {
  return timesMs.length === 0 ? undefined : Math.max(...timesMs);
}

/** Returns the times that a download suggests. If it flags all late work, an upload without a flag met its deadline. */
function timesIn({ platform, isLate, submittedAtMs, datesMs = [] }: HandedIn, { dueMs, zone }: LateRule): number[] {
  if (submittedAtMs !== undefined) return [submittedAtMs];
  return platform?.names?.flagsLateWork && !isLate ? [dueMs!] : datesMs.map((ms) => inZone(ms, zone));
}

/** Compares the time that counts with the platform's flag, the download's time or date, and the gradebook's time. */
function findTimeDispute(
  platform: HandedIn & { statuses: SubmissionStatus[]; exportedMs: number | undefined },
  { submittedAtMs, ...deadline }: Times,
  rule: LateRule,
): string | undefined {
  if (rule.dueMs === undefined) return undefined;
  const daysAt = (ms: number | undefined): number | undefined => daysLate({ submittedAtMs: ms, ...deadline }, rule);
  const { isLate, statuses, exportedMs = submittedAtMs } = platform;
  const downloadDays = timesIn(platform, rule).map(daysAt);
  const [countedDays, gradebookDays] = [submittedAtMs, exportedMs].map(daysAt);
  const messageStart = `counts as ${daysInWords(countedDays)}, but`;
  if (downloadDays.length > 0 && !downloadDays.includes(countedDays))
    return `${messageStart} is ${daysInWords(downloadDays[0])} by the download`;
  if (gradebookDays !== countedDays) return `${messageStart} is ${daysInWords(gradebookDays)} by the gradebook`;
  if (submittedAtMs === undefined) return undefined;
  // A download's flag is as old as the upload, so it is compared only with the class's deadline.
  return isLate && submittedAtMs <= rule.dueMs
    ? `${messageStart} the platform flags it as late`
    : statusDispute(countedDays, statuses);
}

/** Compares the late days that count with those of the platform. In a team, one member's status must agree. */
export function statusDispute(
  countedDays: number | undefined,
  statuses: readonly SubmissionStatus[],
): string | undefined {
  const clearStatuses = statuses.filter(({ isLate, days, reopenedOn }) => !reopenedOn && (isLate || days === 0));
  // A status without a number of days only says "late", which agrees with any late days.
  if (
    clearStatuses.length === 0 ||
    clearStatuses.some(({ days }) => (days === undefined ? countedDays : days === (countedDays ?? 0)))
  )
    return undefined;
  const [{ days }] = clearStatuses;
  const platformVerdict = days === undefined ? "flags it as late" : `shows it as ${daysInWords(days || undefined)}`;
  return `counts as ${daysInWords(countedDays)}, but the platform ${platformVerdict}`;
}
