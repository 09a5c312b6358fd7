/** Chooses the submission time and the extension that count, among those of the platform and of a team's members. */
import { counted } from "../../base/text/counted";
import type { HandedIn } from "../intake/handed-in";
import type { Doubt, Grade } from "../result";
import { instantOf, inZone } from "../time/parse-date";
import { deadlineWith, extendedTo, latenessOf, type LateRule } from "../time/deadline";
import type { Times } from "./table/times";
import type { Lateness } from "../../score/corrections";

type Dated = Pick<HandedIn, "platform" | "isLate" | "submittedAtMs" | "datesMs" | "gradebookMs">;

/** An input's objection to the late days that count. `text` is a clause. */
export type Dispute = Pick<Doubt, "source" | "otherDays" | "students" | "text">;

export interface Timing extends Times {
  lateness: Lateness | undefined;
  /** Set if the download or the gradebook contradicts the time that counts. It says how late each makes it. */
  dispute: Dispute | undefined;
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
 * with the gradebook's time. A submission without a time counts as on time.
 */
function disputeOf(download: Dated, { submittedAtMs, extension }: Times, rule: LateRule): Dispute | undefined {
  if (rule.dueMs === undefined) return undefined;
  const daysAt = (ms: number | undefined): number | undefined => daysLate({ submittedAtMs: ms, extension }, rule);
  const { isLate, submittedAtMs: platformMs, gradebookMs = submittedAtMs } = download;
  const dated = timesIn(download, rule).map(daysAt);
  const [own, exported] = [submittedAtMs, gradebookMs].map(daysAt);
  const [source, other] =
    submittedAtMs === platformMs && platformMs !== undefined
      ? ["download", "its LATE flag"]
      : ["roster", "the download"];
  const start = submittedAtMs === undefined ? "no time on the roster" : `${daysInWords(own)} by the ${source}`;
  // The platform may not know of an extension or a grace period, so its flag is compared with the class's deadline.
  if (isLate && (submittedAtMs ?? Infinity) <= rule.dueMs)
    return { source: "flag", text: `${start}, late by ${other}` };
  if (dated.length > 0 && !dated.includes(own))
    return { source: "download", otherDays: dated[0], text: `${start}, ${daysInWords(dated[0])} by ${other}` };
  if (exported === own) return undefined;
  return { source: "gradebook", otherDays: exported, text: `${start}, ${daysInWords(exported)} by the gradebook` };
}
