/**
 * Parses date strings. The built-in parser depends on the host's time zone, so this one follows V8's grammar
 * (src/date/dateparser-inl.h) with UTC as the local zone.
 */
import { regExpExec, floor, indexOf, NumberBuiltin, slice, uncurry } from "../builtins";

const { UTC } = Date;
const lowerCaseOf = uncurry<(text: string) => string>(String.prototype.toLowerCase);

/** The ISO 8601 format. Other text may follow a date, but nothing may follow a time. */
const ISO_DAY = /^(\d{4}|(?!-0{6})[+-]\d{6})(?!\d)(?:-(0[1-9]|1[0-2])(?!\d)(?:-(0[1-9]|[12]\d|3[01])(?!\d)|-)?|-)?/;
const ISO_TIME = /^t(\d\d):([0-5]\d)(?::([0-5]\d)(?:\.(\d+))?)?(?:z|([+-])([01]\d|2[0-3]):?([0-5]\d))?$/;

/** A number, a word, or one other character. */
const TOKEN = /^(?:(\d+)|((?:(?!\s)[A-\uffff])+)|[^])/;
const AFTER_TIME = /^(?:$|[\s+-]|z(?!(?!\s)[A-\uffff]))/;
const ZONE = /^(?:z|utc?|gmt|([ecmp])([sd])t)$/;
const MONTHS = " jan feb mar apr may jun jul aug sep oct nov dec";

/** The remaining input, and the parts of the date parsed so far. A missing part is -1. */
class DateReader {
  /** The numbers of the calendar date, in the order in which they appear. */
  first = 1;
  second = 1;
  third = 1;
  numbers = 0;
  namedMonth = -1;
  isIso = false;
  /** The time of day, and how many of its four parts have been parsed. */
  timeMs = 0;
  hour = 0;
  timeParts = 0;
  /** 0 after "am", 12 after "pm", and -1 if there was neither. */
  halfDayHours = -1;
  zoneSign = 1;
  zoneHours = -1;
  zoneMinutes = -1;
  hasNumber = false;
  isValid = true;

  constructor(public rest: string) {}

  take(pattern: RegExp): RegExpExecArray | null {
    const found = regExpExec(pattern, this.rest);
    if (found !== null) this.rest = slice(this.rest, found[0].length);
    return found;
  }

  skip(sign: string): boolean {
    if (slice(this.rest, 0, 1) !== sign) return false;
    this.rest = slice(this.rest, 1);
    return true;
  }

  addToDay(n: number): void {
    if (this.numbers === 0) this.first = n;
    else if (this.numbers === 1) this.second = n;
    else this.third = n;
    if (++this.numbers > 3) this.isValid = false;
  }

  addToTime(n: number): void {
    if (this.timeParts === 0) this.hour = n;
    else if (this.canAddToTime(n))
      this.timeMs += n * (this.timeParts === 1 ? 60_000 : this.timeParts === 2 ? 1_000 : 1);
    else this.isValid = false;
    this.timeParts++;
  }

  canAddToTime(n: number): boolean {
    return this.timeParts > 0 && this.timeParts < 4 && n < (this.timeParts === 3 ? 1_000 : 60);
  }

  setZone(sign: string | undefined, hours: number, minutes: number): void {
    this.zoneSign = sign === "-" ? -1 : 1;
    this.zoneHours = hours;
    this.zoneMinutes = minutes;
  }
}

const DIGITS = /^\d+/;

const numberOf = (digits = "0"): number => NumberBuiltin(digits);
const fractionMs = (digits = ""): number => NumberBuiltin(slice(digits + "000", 0, 3));

/** Reads an ISO 8601 date, and its time, if the text starts with one. Anything that remains is left for `readToken`. */
function readIso(reader: DateReader): void {
  const day = reader.take(ISO_DAY);
  if (day === null) return;
  for (let i = 1; i <= 3; i++) if (day[i] !== undefined) reader.addToDay(numberOf(day[i]));
  reader.hasNumber = true;
  if (slice(day[0], -1) === "-") return;
  const time = reader.take(ISO_TIME);
  reader.isIso = reader.rest === "";
  if (time === null) return;
  for (let i = 1; i <= 3; i++) reader.addToTime(numberOf(time[i]));
  reader.addToTime(fractionMs(time[4]));
  reader.setZone(time[5], numberOf(time[6]), numberOf(time[7]));
}

/**
 * Places a number that has just been read. The cases, in order: a part of the time before a colon ("10:"), a part
 * before a fraction ("30.5"), the minutes of a zone ("+01:30"), the last part of the time, and otherwise a part of the
 * calendar date.
 */
function readNumber(reader: DateReader, n: number): void {
  reader.hasNumber = true;
  if (reader.skip(":")) {
    const isDouble = reader.skip(":");
    if (isDouble && reader.timeParts > 0) reader.isValid = false;
    reader.addToTime(n);
    if (isDouble) reader.addToTime(0);
    else reader.skip(".");
  } else if (reader.skip(".") && reader.canAddToTime(n)) {
    reader.addToTime(n);
    const fraction = reader.take(DIGITS);
    if (fraction === null) reader.isValid = false;
    else if (reader.timeParts < 4) reader.addToTime(fractionMs(fraction[0]));
    reader.timeParts = 4;
  } else if (reader.zoneHours >= 0 && reader.zoneMinutes < 0 && n < 60) {
    reader.zoneMinutes = n;
  } else if (reader.canAddToTime(n)) {
    reader.addToTime(n);
    reader.timeParts = 4;
    if (regExpExec(AFTER_TIME, reader.rest) === null) reader.isValid = false;
  } else {
    reader.addToDay(n);
    reader.skip("-");
  }
}

/** Reads a word. Unknown words, such as the name of a weekday, are allowed only before the first number. */
function readWord(reader: DateReader, word: string): void {
  const month = word.length < 3 ? -1 : indexOf(MONTHS, " " + slice(word, 0, 3));
  const zone = regExpExec(ZONE, word);
  if ((word === "am" || word === "pm") && reader.timeParts > 0) {
    reader.halfDayHours = word === "am" ? 0 : 12;
  } else if (month >= 0) {
    reader.namedMonth = month / 4 + 1;
    reader.skip("-");
  } else if (zone !== null && reader.hasNumber) {
    // UTC has offset 0. The US zones EST, CST, MST and PST are 5 to 8 hours behind it, and one hour less in daylight
    // time.
    reader.setZone("-", zone[1] === undefined ? 0 : indexOf("ecmp", zone[1]) + (zone[2] === "s" ? 5 : 4), 0);
  } else if (reader.hasNumber || regExpExec(DIGITS, reader.rest) !== null) {
    reader.isValid = false;
  }
}

/** Reads a zone offset after its sign, such as "+1", "+0130" or the hours of "+01:30". */
function readOffset(reader: DateReader, sign: string): void {
  const digits = reader.take(DIGITS)?.[0] ?? "";
  const n = numberOf(digits);
  if (slice(reader.rest, 0, 1) === ":") reader.setZone(sign, n, -1);
  else if (digits.length === 0 || digits.length > 4) reader.isValid = false;
  else if (digits.length <= 2) reader.setZone(sign, n, 0);
  else reader.setZone(sign, floor(n / 100), n % 100);
}

function readToken(reader: DateReader): void {
  const found = reader.take(TOKEN)!;
  const token = found[0];
  const isSign = token === "+" || token === "-";
  const isUtc = reader.zoneHours === 0 && reader.zoneMinutes === 0;
  if (found[1] !== undefined) readNumber(reader, numberOf(token));
  else if (found[2] !== undefined) readWord(reader, token);
  else if (isSign && (isUtc || reader.timeParts > 0)) readOffset(reader, token);
  else if ((isSign || token === ")") && reader.hasNumber) reader.isValid = false;
  else if (token === "(") skipComment(reader);
}

/** Skips a comment in parentheses, which may be nested. */
function skipComment(reader: DateReader): void {
  for (let depth = 1; depth > 0 && reader.rest !== "";) {
    const token = reader.take(TOKEN)![0];
    depth += token === "(" ? 1 : token === ")" ? -1 : 0;
  }
}

/** Returns midnight on the parsed date. The order is month, day, year, unless the first number can only be a year. */
function dayMs({ first, second, third, namedMonth, isIso }: DateReader): number {
  if (isIso) return midnightMs(first, second, third);
  const isYearFirst = first < 1 || first > 31;
  if (namedMonth > 0)
    return isYearFirst
      ? midnightMs(fullYear(first), namedMonth, second)
      : midnightMs(fullYear(second), namedMonth, first);
  return isYearFirst ? midnightMs(fullYear(first), second, third) : midnightMs(fullYear(third), first, second);
}

function fullYear(year: number): number {
  return year < 0 || year > 99 ? year : year + (year < 50 ? 2000 : 1900);
}

function midnightMs(year: number, month: number, day: number): number {
  if (month < 1 || month > 12 || day < 1 || day > 31) return NaN;
  // Date.UTC would add 1900 to a two-digit year. The calendar repeats every 400 years (146,097 days).
  return year >= 0 && year < 100 ? UTC(year + 400, month - 1, day) - 146_097 * 86_400_000 : UTC(year, month - 1, day);
}

function timeOfDayMs({ hour, timeMs, halfDayHours }: DateReader): number {
  if (halfDayHours >= 0) return hour > 12 ? NaN : ((hour % 12) + halfDayHours) * 3_600_000 + timeMs;
  return hour < 24 || (hour === 24 && timeMs === 0) ? hour * 3_600_000 + timeMs : NaN;
}

/** Returns the milliseconds since 1970, or NaN if the string isn't a valid date. */
export function parseDate(text: string): number {
  const reader = new DateReader(lowerCaseOf(text));
  readIso(reader);
  while (reader.isValid && reader.rest !== "") readToken(reader);
  if (!reader.isValid || reader.numbers === 0) return NaN;
  const { zoneSign, zoneHours, zoneMinutes } = reader;
  const offsetMinutes = zoneHours < 0 ? 0 : zoneSign * (zoneHours * 60 + (zoneMinutes < 0 ? 0 : zoneMinutes));
  const ms = dayMs(reader) + timeOfDayMs(reader) - offsetMinutes * 60_000;
  return ms < -8.64e15 || ms > 8.64e15 ? NaN : ms;
}
