/** Splits a string into date, time and zone, and returns every point in time that it could mean. */
import { DateTime, type Zone } from "luxon";
import { parseDays, type Day } from "./day";
import { isZone, parseZone } from "./zone";

export interface TimeReading extends Pick<Day, "order" | "isShort"> {
  /** For a date without a time, this is the start of the day. */
  moment: DateTime;
  hasTime: boolean;
  hasSeconds: boolean;
  hasZone: boolean;
}

/** `23:59`, `23:59:30.5`, `11:59 pm`, `11 PM`, `23h59`, `23:59 Uhr`. */
const CLOCK =
  /(?:^|(?<=\d)T|[ ,])(\d\d?)(?:[:h.](\d\d)(?:[:.](\d\d)(?:[.,]\d+)?)?(?![\d/]|\.\d)|(?= ?[ap]\.? ?m\b))(?: ?([ap])\.? ?m\b\.?| (?:Uhr|h)\b)?/gi;

/** Matches a possible time zone. An offset may be followed by the zone's name. */
const ZONE = /^ ?(?:((?:UTC|GMT)? ?[+-]\d\d?(?::?\d\d)?)(?: ?[([].*[)\]]| [A-Z]{3,4}\b)?|\(?([A-Z][\w/+-]*)\)?)/i;

/** Excel's serial dates count days from `start`. Only numbers that fall in this century are accepted as dates. */
const SERIAL = { start: DateTime.utc(1899, 12, 30), min: 36_526, max: 73_050 };

const TEXT_CHARS_MAX = 120;

/** Rewrites Excel serial dates, Unix timestamps and ISO's basic format in the usual notation. */
function toUsualNotation(text: string): string {
  const usual = "yyyy-MM-dd HH:mm:ss";
  const days = /^\d{5}([.,]\d+)?$/.test(text) ? Number(text.replace(",", ".")) : 0;
  if (days >= SERIAL.min && days <= SERIAL.max)
    return SERIAL.start.plus({ seconds: Math.round(days * 86_400) }).toFormat(text.length === 5 ? "yyyy-MM-dd" : usual);
  if (/^1\d{9}(\d{3})?$/.test(text))
    return `${DateTime.fromSeconds(Number(text.slice(0, 10)), { zone: "utc" }).toFormat(usual)} Z`;
  return text
    .replace(/^(20\d\d)(\d\d)(\d\d)(?=$|[T ])/, "$1-$2-$3")
    .replace(/^([\d-]{10})T(\d\d)(\d\d)(\d\d)?(?!\d)/, (_, day, h, m, s) => `${day}T${h}:${m}${s ? `:${s}` : ""}`);
}

interface TimeParts {
  day: string;
  clock?: { hour: number; minute: number; second?: number };
  zone?: string;
}

function withoutClock(text: string): TimeParts {
  const [, day = text, zone = ""] = /^(.+) \(?([^\s()]+)\)?$/.exec(text) ?? [];
  return isZone(zone) ? { day, zone } : { day: text };
}

/** Returns undefined for an impossible time, such as 13:00 AM. */
function splitTime(text: string): TimeParts | undefined {
  // Don't accept a dotted time such as `9.12` at the start of the text, where it could be the beginning of a date.
  const found = [...text.matchAll(CLOCK)].filter(({ 0: all, index }) => index > 0 || !/^\d+\./.test(all)).at(-1);
  if (found === undefined) return withoutClock(text);
  const [all, hours, minute = "0", second, half] = found;
  if (half !== undefined && Number(hours) > 12) return undefined;
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0);
  const clock = { hour, minute: Number(minute), ...(second && { second: Number(second) }) };
  const before = text.slice(0, found.index);
  const after = text.slice(found.index + all.length);
  const [taken = "", offset, name] = ZONE.exec(after) ?? [];
  const zone = (offset ?? name ?? "").trim();
  if (!isZone(zone)) return { day: `${before} ${after}`.trim(), clock };
  return { day: `${before} ${after.slice(taken.length)}`.trim(), clock, zone };
}

/** Thrown if a string isn't a valid time. The message completes a sentence that starts by quoting the string. */
export class TimeError extends Error {
  override readonly name = "TimeError";
}

/**
 * Returns the interpretations of a time: none for invalid text, and two if day and month can be swapped.
 *
 * @param classZone the class's time zone; defaults to the machine's
 * @param defaultZone the zone to use if the text has none
 * @throws TimeError if the zone's name is ambiguous
 */
export function parseTimeReadings(text: string, classZone?: Zone, defaultZone = classZone): TimeReading[] {
  const plain = text.normalize("NFKC").replace(/\s+/g, " ").replace(/[−–]/g, "-").trim();
  const parts = plain.length > TEXT_CHARS_MAX ? undefined : splitTime(toUsualNotation(plain));
  if (parts === undefined) return [];
  const zone = parts.zone === undefined ? (defaultZone ?? "system") : parseZone(parts.zone, classZone);
  if (zone === undefined)
    throw new TimeError(`has the ambiguous time zone ${parts.zone}: write its offset, such as -06:00`);
  return parseDays(parts.day).flatMap(({ year, month, day, ...how }) => {
    const moment = DateTime.fromObject({ year, month, day, ...parts.clock }, { zone });
    const hasZone = parts.zone !== undefined;
    const hasSeconds = parts.clock?.second !== undefined;
    return moment.isValid ? [{ ...how, moment, hasTime: parts.clock !== undefined, hasSeconds, hasZone }] : [];
  });
}

/** Returns the last second of a deadline: `23:59` includes that whole minute, and a date includes the whole day. */
export function deadlineOf({ moment, hasTime, hasSeconds }: TimeReading): DateTime {
  if (!hasTime) return moment.endOf("day").startOf("second");
  return hasSeconds ? moment : moment.plus({ seconds: 59 });
}
