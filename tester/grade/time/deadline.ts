/** The late rule: a student's individual deadline, and how many days late a submission is. */
import { DateTime, type Zone } from "luxon";
import { daysAfter, parseMoment, type DateLocale } from "./parse-date";
import type { Lateness } from "../../score/corrections";
import * as z from "zod";
import { DATE_ORDERS } from "./day";

/** The late rule, as grades.json stores it. */
export const lateRuleSchema = z.strictObject({
  /** Milliseconds since 1970, within the range that a Date can hold. */
  dueMs: z.number().min(-8.64e15).max(8.64e15).optional(),
  /** The penalty for each day or part of a day, as a percentage of the points earned. */
  percentADay: z.number(),
  /** A submission counts as this much earlier than it was. */
  graceMinutes: z.int().nonnegative().optional(),
  dateOrder: z.enum(DATE_ORDERS).optional(),
});

export type LateRule = z.infer<typeof lateRuleSchema> & DateLocale;

/** Names the month and the zone, so that a misread date stands out. */
export function timeInWords(ms: number, zone: Zone | string = "system"): string {
  return DateTime.fromMillis(ms, { zone, locale: "en" }).toFormat("d MMMM yyyy, HH:mm:ss ZZ (z)");
}

export function lateInWords({ dueMs, percentADay, graceMinutes, zone }: LateRule = { percentADay: 0 }): string {
  if (dueMs === undefined) return "no deadline";
  const penalty = percentADay === 0 ? "no late penalty" : `a penalty of ${percentADay}% a day`;
  return `due ${timeInWords(dueMs, zone ?? "utc")}, with ${penalty}${graceMinutes ? ` and ${graceMinutes} minutes of grace` : ""}`;
}

/** Platforms disagree on whether a deadline includes its last minute, so that much doesn't count. */
export function isSameDeadline(oneMs: number, otherMs: number): boolean {
  return Math.abs(oneMs - otherMs) <= MINUTE_MS;
}

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

/**
 * Returns the deadline after an extension.
 *
 * @param extension from the roster: days, hours, a time, or ""
 */
export function extendDeadline(extension: string, dueMs: number, zone?: Zone): number {
  if (extension === "") return dueMs;
  const [, count, unit] = /^([\d.]+) (days|hours)$/.exec(extension) ?? [];
  if (unit === "hours") return dueMs + Number(count) * HOUR_MS;
  if (unit === "days") return daysAfter(dueMs, Math.floor(Number(count)), zone) + (Number(count) % 1) * 24 * HOUR_MS;
  const moment = parseMoment(extension, { zone });
  if (moment === undefined) throw new Error(`The roster's checks missed the invalid extension "${extension}"`);
  return moment;
}

/** What sets a student's deadline apart from the class's. */
export interface OwnDeadline {
  extension: string;
  /** Her deadline on the platform. */
  ownDueMs?: number | undefined;
}

/** Returns a student's deadline: the platform's for her, or else the class's, and then her extension. */
export function deadlineOf({ extension, ownDueMs }: OwnDeadline, { dueMs = 0, zone }: Partial<LateRule>): number {
  const beforeExtensionMs = ownDueMs ?? dueMs;
  // An extension never makes a deadline earlier.
  return Math.max(beforeExtensionMs, extendDeadline(extension, beforeExtensionMs, zone));
}

interface HandIn extends OwnDeadline {
  /** The platform marked the submission as late. */
  isLate?: boolean;
  submittedAtMs?: number | undefined;
}

/** Returns undefined if the submission was on time. */
export function latenessOf({ isLate, submittedAtMs, ...own }: HandIn, rule: LateRule): Lateness | undefined {
  if (submittedAtMs === undefined || rule.dueMs === undefined) return isLate ? { percent: 0 } : undefined;
  const deadline = deadlineOf(own, rule);
  const countedMs = submittedAtMs - (rule.graceMinutes ?? 0) * MINUTE_MS;
  // Start from a low estimate and count up in calendar days, because a day may have 23 or 25 hours.
  let days = Math.max(0, Math.floor((countedMs - deadline) / (24 * HOUR_MS)) - 1);
  while (daysAfter(deadline, days, rule.zone) < countedMs) days++;
  return days === 0 ? undefined : { days, percent: Math.min(100, days * rule.percentADay) };
}
