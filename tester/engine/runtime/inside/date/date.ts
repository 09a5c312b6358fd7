/**
 * Implements `Date` and `performance` on the virtual clock. They use UTC and en-US, regardless of the host's settings.
 */
import {
  apply,
  construct,
  defineProperty,
  regExpExec,
  get,
  install,
  isFinite,
  realm,
  StringBuiltin,
  timeOf,
  trunc,
  uncurry,
} from "../builtins";
import { bootTimeMs, dateNowMs, sinceBootMs } from "../clock";
import { parseDate } from "./date-text";

const RealDate = Date;
const { UTC } = Date;
const TO_PRIMITIVE = Symbol.toPrimitive;
const toUTCString = uncurry<(date: Date) => string>(Date.prototype.toUTCString);
const yearOf = uncurry<(date: Date) => number>(Date.prototype.getUTCFullYear);
const setYearOf = uncurry<(date: Date, year: number) => number>(Date.prototype.setUTCFullYear);

/** Returns the time value of `new Date(year, month, …)`, with UTC as the local zone. */
function utcOf(parts: unknown[]): number {
  return apply(UTC, RealDate, parts) as number;
}

function isObject(value: unknown): value is object {
  return typeof value === "function" || (typeof value === "object" && value !== null);
}

/**
 * Converts the argument of `new Date(value)` to a primitive, as the built-in does. A resulting string must go to our
 * parser.
 */
function toPrimitive(value: unknown): unknown {
  if (!isObject(value)) return value;
  try {
    return timeOf(value);
  } catch {
    const own: unknown = get(value, TO_PRIMITIVE);
    const converted: unknown =
      typeof own === "function"
        ? apply(own, value, ["default"])
        : apply(get(value, "valueOf") as () => unknown, value, []);
    return isObject(converted) ? StringBuiltin(value) : converted;
  }
}

/** The replacement for `Date`. Like the built-in, it returns a string if it is called without `new`. */
function VirtualDate(this: unknown, ...args: unknown[]): unknown {
  if (new.target === undefined) return formatDateTime(new RealDate(dateNowMs()));
  const given = args.length === 0 ? [dateNowMs()] : args.length === 1 ? args : [utcOf(args)];
  const value = toPrimitive(given[0]);
  return construct(RealDate, [typeof value === "string" ? parseDate(value) : value], new.target);
}

/** Parts of a date that the built-in reads and writes in local time. */
const PARTS = ["Date", "Day", "FullYear", "Hours", "Milliseconds", "Minutes", "Month", "Seconds"];

function installUtcParts(prototype: Record<string, unknown>): void {
  for (const part of PARTS) {
    prototype["get" + part] = prototype["getUTC" + part];
    const set = prototype["setUTC" + part];
    if (set !== undefined) prototype["set" + part] = set;
  }
  prototype["getTimezoneOffset"] = function getTimezoneOffset(this: Date): number {
    return isFinite(timeOf(this)) ? 0 : NaN;
  };
  prototype["getYear"] = function getYear(this: Date): number {
    return yearOf(this) - 1900;
  };
  prototype["setYear"] = function setYear(this: Date, given: number): number {
    const year = trunc(given);
    return setYearOf(this, year >= 0 && year < 100 ? 1900 + year : year);
  };
}

const UTC_TEXT = /^(\w+), (\d+) (\w+) (-?\d+) (.*) GMT$/;

/** The two halves of `toString`'s result, such as `Wed Jan 01 2020` and `00:00:00 GMT+0000 (…)`. */
interface DateHalves {
  day: string;
  time: string;
}

const ZONE = "GMT+0000 (Coordinated Universal Time)";
const INVALID = "Invalid Date";

/** Returns undefined for an invalid date. @throws TypeError if the value isn't a Date */
function formatHalves(date: Date): DateHalves | undefined {
  const ms = timeOf(date);
  if (ms !== ms) return undefined;
  const found = regExpExec(UTC_TEXT, toUTCString(date))!;
  return { day: `${found[1]} ${found[3]} ${found[2]} ${found[4]}`, time: `${found[5]} ${ZONE}` };
}

function formatDateTime(date: Date): string {
  const texts = formatHalves(date);
  return texts === undefined ? INVALID : texts.day + " " + texts.time;
}

function installUtcTexts(prototype: Record<string, unknown>): void {
  const { toString, toDateString, toTimeString } = {
    toString(this: Date): string {
      return formatDateTime(this);
    },
    toDateString(this: Date): string {
      return formatHalves(this)?.day ?? INVALID;
    },
    toTimeString(this: Date): string {
      return formatHalves(this)?.time ?? INVALID;
    },
  };
  prototype["toString"] = toString;
  prototype["toDateString"] = toDateString;
  prototype["toTimeString"] = toTimeString;
}

export function installDate(): void {
  const prototype = RealDate.prototype as unknown as Record<string, unknown>;
  installUtcParts(prototype);
  installUtcTexts(prototype);
  install(VirtualDate, "now", dateNowMs);
  install(VirtualDate, "parse", (text: string) => parseDate(`${text}`));
  install(VirtualDate, "UTC", UTC);
  defineProperty(VirtualDate, "name", { value: "Date", configurable: true });
  defineProperty(VirtualDate, "length", { value: 7, configurable: true });
  defineProperty(VirtualDate, "prototype", { writable: false, value: RealDate.prototype });
  prototype["constructor"] = VirtualDate;
  realm.Date = VirtualDate as unknown as DateConstructor;
  install(realm, "performance", {
    now: sinceBootMs,
    get timeOrigin() {
      return bootTimeMs();
    },
  });
}
