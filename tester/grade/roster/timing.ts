/** Chooses the submission time and the extension that count, among those of the platform and of a team's members. */
import type { HandedIn } from "../intake/handed-in";
import type { Grade } from "../result";
import { instantOf } from "../rules";
import { deadlineWith, extendedTo, latenessOf } from "./deadline";
import type { LateRule } from "./lateness";
import type { Times } from "./table/times";
import type { Lateness } from "../../score/corrections";

export interface Timing extends Times {
  lateness: Lateness | undefined;
  /** A time on the roster has replaced the platform's. */
  isCorrected: boolean;
}

export function daysLate({ submittedAtMs, extension }: Times, rule: LateRule): number | undefined {
  return latenessOf({ submittedAtMs, extension }, rule)?.days;
}

/** Returns the two times that the late days were counted from, so that a late student can check them. */
export function lateTimesOf(timing: Timing, { dueMs, zone }: LateRule): Pick<Grade, "times"> {
  const { lateness, submittedAtMs, extension } = timing;
  if (lateness === undefined || submittedAtMs === undefined || dueMs === undefined) return {};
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
export function timingOf(
  { isLate, submittedAtMs: platformMs }: Pick<HandedIn, "isLate" | "submittedAtMs">,
  students: readonly Times[],
  extension: string,
  rule: LateRule,
): Timing {
  const daysAt = (submittedAtMs: number): number | undefined => daysLate({ submittedAtMs, extension }, rule);
  const written = students
    .flatMap(({ submittedAtMs }) => submittedAtMs ?? [])
    .filter((ms) => platformMs === undefined || daysAt(ms) !== daysAt(platformMs));
  const submittedAtMs = written.length === 0 ? platformMs : written.reduce((a, b) => Math.max(a, b));
  const isCorrected = platformMs !== undefined && submittedAtMs !== platformMs;
  return { submittedAtMs, extension, isCorrected, lateness: latenessOf({ isLate, submittedAtMs, extension }, rule) };
}
