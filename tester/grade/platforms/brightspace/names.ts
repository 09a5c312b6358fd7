/**
 * Parses the names in a download from Brightspace: `40213-9001 - Ada Lovelace - Dec 7, 2026 912 PM`, maybe followed by
 * a file's name. The dates, such as `7 déc. 2026 21 h 12` and `2026년 12월 7일 오후 912`, have no time zone and follow the
 * locale of whoever downloads. Their formats are those of D2L's library BrightspaceUI/intl.
 */
import { groupsBy } from "../../../base/lists";
import { withoutArchiveEnding } from "../../../submission/file-name";
import type { Upload } from "../platform";
import { DATE_ORDERS, parseDays, type DateOrder, type Day } from "../../time/day";

const BEFORE_NOON = "am fm öö sa ص पूर्वाह्न 午前 오전 上午 凌晨 清晨 早上".split(" ");
const AFTER_NOON = "pm em ös ch م अपराह्न 午後 오후 下午 中午 傍晚 晚上".split(" ");

/** Matches a time without its dots and spaces. A file's name can't have a colon, so it is dropped or replaced. */
const CLOCK = /^(?:г|kl|at|à|um|om)?(\D*)(\d\d?)[:_h-]?([0-5]\d)(?:[:_-]?([0-5]\d))?(?:น|uhr|uur)?(\D*)$/;

const DAY_SECONDS = 86_400;
/** Thai counts the years of the Buddhist era, in which 2026 is 2569. */
const BUDDHIST_ERA = { offsetYears: 543, fromYear: 2500 };

interface WrittenTime {
  /** Each way to read the date. */
  days: readonly Day[];
  /** The time of day, if it can be read. */
  seconds: number | undefined;
}

function parseTimeOfDay(text: string): number | undefined {
  const [, before, hour, minute, second = "0", after] = CLOCK.exec(text.toLowerCase().replace(/[\s.,،]/g, "")) ?? [];
  if (hour === undefined) return undefined;
  const dayPeriod = before + after;
  const isKnown =
    dayPeriod === "" ? Number(hour) < 24 : Number(hour) <= 12 && [...BEFORE_NOON, ...AFTER_NOON].includes(dayPeriod);
  const hours = dayPeriod === "" ? Number(hour) : (Number(hour) % 12) + (AFTER_NOON.includes(dayPeriod) ? 12 : 0);
  return isKnown ? 3_600 * hours + 60 * Number(minute) + Number(second) : undefined;
}

/** Replaces Arabic, Persian, Devanagari and Thai digits, and removes the marks for the direction of writing. */
function withPlainDigits(text: string): string {
  return text
    .normalize("NFC")
    .replace(/\p{Cf}/gu, "")
    .replace(/\s/g, " ")
    .replace(/[٠-٩۰-۹๐-๙]/g, (digit) => String(digit.charCodeAt(0) % 16))
    .replace(/[०-९]/g, (digit) => String(digit.charCodeAt(0) - "०".charCodeAt(0)));
}

/** Returns undefined unless the text starts with a date. */
function parseWrittenTime(written: string): WrittenTime | undefined {
  const text = withPlainDigits(written);
  for (const { index, 0: number } of text.matchAll(/\d+[日일]?/g)) {
    const end = index + number.length;
    const days = parseDays(text.slice(0, end).replaceAll("_", "/")).filter(
      ({ month, day, isShort }) => !isShort && month <= 12 && day <= 31,
    );
    if (days.length > 0) return { days, seconds: parseTimeOfDay(text.slice(end)) };
  }
  return undefined;
}

function dayStartOf(time: WrittenTime | undefined, dateOrder: DateOrder): number {
  const found = time?.days.find(({ order = dateOrder }) => order === dateOrder);
  if (found === undefined) return NaN;
  const year = found.year - (found.year >= BUDDHIST_ERA.fromYear ? BUDDHIST_ERA.offsetYears : 0);
  return Date.UTC(year, found.month - 1, found.day) / 1_000;
}

/** Returns each way to read a time, as if it were in UTC. Without a time of day, these are the ends of the day. */
function datesOf(time: WrittenTime | undefined, dateOrders: readonly DateOrder[]): number[] {
  const seconds = time?.seconds === undefined ? [0, DAY_SECONDS - 1] : [time.seconds];
  const all = dateOrders.flatMap((order) => seconds.map((each) => 1_000 * (dayStartOf(time, order) + each)));
  return all.filter(Number.isFinite);
}

/** Returns the orders of day and month in which all of a download's dates are valid, or both if there is none. */
function dateOrdersOf(times: readonly (WrittenTime | undefined)[]): readonly DateOrder[] {
  const fitting = DATE_ORDERS.filter((order) =>
    times.every((time) => time === undefined || dayStartOf(time, order) > 0),
  );
  return fitting.length > 0 ? fitting : DATE_ORDERS;
}

/**
 * Returns a number for each attempt of one student, which is greater for a newer attempt. All attempts of a day are
 * tied if one's time of day is unknown. The number is NaN if the day is unknown, or if the result depends on the order
 * of day and month.
 */
function rankAttempts(times: readonly (WrittenTime | undefined)[], dateOrders: readonly DateOrder[]): number[] {
  const [one, other = one] = dateOrders.map((dateOrder) => {
    const days = times.map((time) => dayStartOf(time, dateOrder));
    const daysWithoutTime = new Set(days.filter((_, i) => times[i]?.seconds === undefined));
    return days.map((day, i) => day + (daysWithoutTime.has(day) ? 0 : times[i]!.seconds!));
  });
  const agrees = one.every((_, i) => one.every((_, j) => one[i] < one[j] === other[i] < other[j]));
  return agrees ? one : one.map(() => NaN);
}

interface BrightspaceName {
  name: string;
  owner: string;
  author: string;
  attempt: string;
  file: string;
  time: WrittenTime | undefined;
}

/** Whether a text has a year and another number, like a date in a language that we can't read. */
function mayBeDate(text: string): boolean {
  return /\d{4}\D+\d|\d\D+\d{4}/.test(withPlainDigits(text));
}

/** The author's name and the file's name may contain the separator too, so the date divides them. */
function parseName(name: string): BrightspaceName[] {
  const [start, number] = /^(\d+-\d+) - /.exec(name) ?? [];
  if (start === undefined) return [];
  const fields = [...name.slice(start.length).matchAll(/ ?- (.+?)(?= ?- |$)/gs)].map(({ index, 0: whole, 1: text }) => {
    const end = start.length + index + whole.length;
    const author = name.slice(start.length, start.length + index);
    const attempt = name.slice(0, end);
    const file = name.slice(end).replace(/^ ?- /, "");
    return { text, author, attempt, file, time: parseWrittenTime(withoutArchiveEnding(text)) };
  });
  const date = fields.find(({ time }) => time !== undefined) ?? fields.find(({ text }) => mayBeDate(text));
  return date === undefined ? [] : [{ ...date, name, owner: `${number} - ${date.author}` }];
}

export function parseBrightspaceNames(names: readonly string[]): [string, Upload][] {
  const all = names.flatMap(parseName);
  const timesOf = (parts: readonly BrightspaceName[]): BrightspaceName["time"][] => parts.map(({ time }) => time);
  const dateOrders = dateOrdersOf(timesOf(all));
  return groupsBy(all, ({ owner }) => owner).flatMap((own) => {
    const orders = rankAttempts(timesOf(own), dateOrders);
    return own.map(({ name, owner, author, attempt, file, time }, i): [string, Upload] => {
      return [
        name,
        {
          owner,
          author,
          attempt,
          file,
          order: orders[i],
          datesMs: datesOf(time, dateOrders),
          isLate: false,
          isText: false,
        },
      ];
    });
  });
}
