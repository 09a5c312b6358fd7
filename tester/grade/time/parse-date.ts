/**
 * Parses deadlines such as `2026-12-07 23:59`, `2026-12-07T23:59+01:00` and `7 December 2026, 11:59 PM PST`.
 *
 * `12/9/2026` and `CST` each have two meanings, and `Date.parse` and natural-language parsers silently pick one. So
 * this parser splits a text into day, time and zone, and refuses any remainder. Reconsider it when every supported Node
 * has `Temporal`.
 */
import { DateTime, type Zone } from "luxon";
import type { DateOrder } from "./day";
import { deadlineOf, parseTimeReadings, TimeError, type TimeReading } from "./readings";

/** A class's conventions for dates and times. */
export interface DateLocale {
  /** The time zone for times that don't name a zone, and for counting days. The default is the machine's zone. */
  zone?: Zone | undefined;
  /** How to read an ambiguous date such as `12/9/2026` if there is no other clue. */
  dateOrder?: DateOrder | undefined;
}

/** Returns undefined if the text isn't a time or is ambiguous. */
function parseUnambiguous(text: string, { zone, dateOrder }: DateLocale): TimeReading | undefined {
  try {
    const all = parseTimeReadings(text, zone).filter(({ isShort }) => !isShort);
    const readings = all.length > 1 ? all.filter((reading) => reading.order === dateOrder) : all;
    return readings.length === 1 ? readings[0] : undefined;
  } catch (error) {
    if (error instanceof TimeError) return undefined;
    throw error;
  }
}

/** Returns milliseconds since 1970, or undefined if the text isn't a time. A date alone means the end of that day. */
export function parseMoment(text: string, locale: DateLocale = {}): number | undefined {
  const reading = parseUnambiguous(text, locale);
  return reading && deadlineOf({ ...reading, hasSeconds: true }).toMillis();
}

/** Like {@link parseMoment}, but a time without seconds means the end of that minute. */
export function parseDeadline(text: string, locale: DateLocale): number | undefined {
  const reading = parseUnambiguous(text, locale);
  return reading && deadlineOf(reading).toMillis();
}

/** Returns the time with the offset that its text gives, or undefined if the text has none. */
export function parseZoned(text: string, locale: DateLocale = {}): DateTime | undefined {
  const reading = parseUnambiguous(text, locale);
  return reading?.hasZone ? reading.moment : undefined;
}

/** Returns the moment at which a zone's clocks show what those in UTC show at `ms`. */
export function inZone(ms: number, zone?: Zone): number {
  return DateTime.fromMillis(ms, { zone: "utc" })
    .setZone(zone ?? "system", { keepLocalTime: true })
    .toMillis();
}

/** Returns the same time of day `days` days later. A day may have 23 or 25 hours. */
export function daysAfter(ms: number, days: number, zone?: Zone): number {
  return DateTime.fromMillis(ms, { zone: zone ?? "system" })
    .plus({ days })
    .toMillis();
}

export function formatIsoTime(ms: number, zone: Zone | undefined): string {
  return DateTime.fromMillis(ms, zone && { zone }).toISO({ suppressMilliseconds: true })!;
}
