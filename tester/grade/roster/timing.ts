/** Chooses the submission time and the extension that count, among those of the platform and of a team's members. */
import { counted } from "../../base/text/counted";
import type { HandedIn } from "../intake/handed-in";
import type { Grade } from "../result";
import { instantOf, inZone } from "../time/parse-date";
import { deadlineWith, extendedTo, latenessOf, type LateRule } from "../time/deadline";
import type { Times } from "./table/times";
import type { Lateness } from "../../score/corrections";

type Dated = Pick<HandedIn, "platform" | "isLate" | "submittedAtMs" | "datesMs" | "gradebookMs">;

export interface Timing extends Times {
  lateness: Lateness | undefined;
  /** Set if the download or the gradebook contradicts the time that counts. It says how late each makes it. */
  dispute: string | undefined;
}

export function daysLate({ submittedAtMs, extension }: Times, rule: LateRule): number | undefined {
  return latenessOf({ submittedAtMs, extension }, rule)?.days;
}

export function daysInWords(days: number | undefined): string {
  return days === undefined ? "on time" : `${counted(days, "day")} late`;
}

/** Returns the two times that the late days were counted from, so that a student can check them. */
export function timesOf(timing: Timing, { dueMs, zone }: LateRule): Pick<Grade, "times"> {
  const { submittedAtMs, extension } = timing;
  if (submittedAtMs === undefined || dueMs === undefined) return {};
  const due = instantOf(deadlineWith(extension, dueMs, zone), zone);
  return { times: { submitted: instantOf(submittedAtMs, zone), due } };
}

export function longestExtension(team: readonly Times[], { dueMs = 0, zone }: LateRule): string {
  const endMs = ({ extension }: Times): number => extendedTo(extension, dueMs, zone);
  return [...team].sort((a, b) => endMs(b) - endMs(a)).at(0)?.extension ?? "";
}

/**
 * The latest time on the roster counts, or else the platform's. A roster may be the platform's own export, so a time
 * that agrees with the platform's doesn't undo the correction in a teammate's row.
 */
export function timingOf(download: Dated, students: readonly Times[], extension: string, rule: LateRule): Timing {
  const { isLate, submittedAtMs: platformMs } = download;
  const daysAt = (submittedAtMs: number): number | undefined => daysLate({ submittedAtMs, extension }, rule);
  const written = students
    .flatMap(({ submittedAtMs }) => submittedAtMs ?? [])
    .filter((ms) => platformMs === undefined || daysAt(ms) !== daysAt(platformMs));
  const submittedAtMs = written.length === 0 ? platformMs : written.reduce((a, b) => Math.max(a, b));
  const times = { submittedAtMs, extension };
  return { ...times, dispute: disputeOf(download, times, rule), lateness: latenessOf({ isLate, ...times }, rule) };
}

/** Returns the times that a download suggests. Canvas gives none, but an upload without its flag met its deadline. */
function timesIn({ platform, isLate, submittedAtMs, datesMs = [] }: Dated, { dueMs, zone }: LateRule): number[] {
  if (submittedAtMs !== undefined) return [submittedAtMs];
  return platform === "Canvas" && !isLate ? [dueMs!] : datesMs.map((ms) => inZone(ms, zone));
}

/**
 * Compares the time that counts with the download's own time, with the date in its names, with its `LATE` flag, and
 * with a newer time in the gradebook. A submission without a time counts as on time.
 */
function disputeOf(download: Dated, { submittedAtMs, extension }: Times, rule: LateRule): string | undefined {
  if (rule.dueMs === undefined) return undefined;
  const wordsAt = (ms: number | undefined): string => daysInWords(daysLate({ submittedAtMs: ms, extension }, rule));
  const { isLate, submittedAtMs: platformMs, gradebookMs = 0 } = download;
  const dated = timesIn(download, rule).map(wordsAt);
  // The platform may not know of an extension or a grace period, so its flag is compared with the class's deadline.
  const said = isLate && (submittedAtMs ?? Infinity) <= rule.dueMs ? ["late"] : dated;
  const [own, newest] = [submittedAtMs, Math.max(submittedAtMs ?? 0, gradebookMs)].map(wordsAt);
  const [source, other] =
    submittedAtMs === platformMs && platformMs !== undefined
      ? ["download", "its LATE flag"]
      : ["roster", "the download"];
  const start = submittedAtMs === undefined ? "no time on the roster" : `${own} by the ${source}`;
  if (said.length > 0 && !said.includes(own)) return `${start}, ${said[0]} by ${other}`;
  return newest === own ? undefined : `${start}, ${newest} by the gradebook`;
}
