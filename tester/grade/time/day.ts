/** Parses dates such as `2026-12-09`, `9.12.2026`, `12/9/26` and `Mittwoch, 9. Dezember 2026`. */
import { Info } from "luxon";
import { getOrInsert } from "../../base/get-or-insert";

export const DATE_ORDERS = ["day-first", "month-first"] as const;
export type DateOrder = (typeof DATE_ORDERS)[number];

/** One way to read a date. It may not be a valid calendar date. */
export interface Day {
  year: number;
  month: number;
  day: number;
  /** Set if this reading assumes a particular order of day and month. */
  order?: DateOrder;
  /** The year has only two digits, so it could be confused with the day. */
  isShort?: boolean;
}

/** English comes first. The month names of the other languages are loaded only when needed. */
const LANGUAGES = "en de fr es it pt nl sv da nb fi pl cs ca ru uk tr fr-CA cy haw mi ar ur hi th".split(" ");

/** Month names that Brightspace writes and that Node doesn't know. */
const OTHER_MONTHS: Readonly<Partial<Record<string, readonly string[]>>> = {
  mi: `Kohitātea Huitanguru Poutūterangi Paengawhāwhā Haratua Pipiri Hōngongoi Hereturikōkā Mahuru Whiringa-ā-nuku
    Whiringa-ā-rangi Hakihea`.split(/\s+/),
  hi: "जनवरी फरवरी मार्च अप्रैल मई जून जुलाई अगस्त सितंबर अक्टूबर नवंबर दिसंबर".split(" "),
};

/** Words between the parts of a date. */
const FILLERS = new Set("at of the de del a à alle às um om den kl klo г о в u r".split(" "));

/** Matches a word. Thai abbreviates with dots between the letters, and Portuguese and Māori have hyphens. */
const WORD = /(?:[\p{L}\p{M}]|(?<=\p{sc=Thai})\.(?=\p{sc=Thai}))+(?:-feira|-ā-\p{L}+)?/gu;

function normalizeWord(text: string): string {
  return text.toLowerCase().replace(/[.॰]$/, "");
}

interface CalendarWords {
  months: ReadonlyMap<string, number>;
  weekdays: ReadonlySet<string>;
}

const wordsByLanguage = new Map<string, CalendarWords>();

function calendarWordsOf(locale: string): CalendarWords {
  return getOrInsert(wordsByLanguage, locale, () => {
    const lengths = ["long", "short"] as const;
    const months = lengths.flatMap((length) => [
      Info.months(length, { locale }),
      Info.monthsFormat(length, { locale }),
    ]);
    const numbered = [...months, OTHER_MONTHS[locale] ?? []].flatMap((names) =>
      names.map((name, i): [string, number] => [normalizeWord(name), i + 1]),
    );
    return {
      months: new Map([...numbered, ["sept", 9]]),
      weekdays: new Set(lengths.flatMap((length) => Info.weekdays(length, { locale })).map(normalizeWord)),
    };
  });
}

/** Parses a month's name, which may follow a weekday's name. */
function parseMonth(words: readonly string[]): number | undefined {
  if (words.length > 2) return undefined;
  for (const language of LANGUAGES) {
    const { months, weekdays } = calendarWordsOf(language);
    const month = months.get(words.at(-1)!);
    if (month !== undefined && (words.length === 1 || weekdays.has(words[0]))) return month;
  }
  return undefined;
}

function isWeekday(word: string): boolean {
  return LANGUAGES.some((language) => calendarWordsOf(language).weekdays.has(word));
}

function dayOf(year: string, month: number | string, day: string): Day[] {
  if (!/^(\d\d|\d{4})$/.test(year) || day.length > 2) return [];
  const isShort = year.length === 2;
  return [{ year: Number(year) + (isShort ? 2000 : 0), month: Number(month), day: Number(day), isShort }];
}

function parseNumericDate(text: string): Day[] {
  const [, first, separator, second, third] = /^(\d+)([-/.]) ?(\d\d?)\2 ?(\d+)\.?$/.exec(text) ?? [];
  if (first === undefined) return [];
  if (first.length === 4) return dayOf(first, second, third);
  const dayFirst = dayOf(third, second, first);
  // Dates with dots always have the day first.
  if (separator === "." || Number(first) === Number(second)) return dayFirst;
  return [
    ...dayFirst.map((day): Day => ({ ...day, order: "day-first" })),
    ...dayOf(third, first, second).map((day): Day => ({ ...day, order: "month-first" })),
  ];
}

/** Returns each way to read a date: none for invalid text, and two for `12/9/2026`. */
export function parseDays(text: string): Day[] {
  const plain = text
    .normalize("NFC")
    .toLowerCase()
    .replace(/[،॰]|\bd['’]/g, " ")
    .replace(/(\d\d?) (?:thg|tháng) (\d\d?),?(?: năm)? (\d{4})/, "$3-$2-$1")
    .replace(/(\d{4}) ?[年년] ?(\d\d?) ?[月월] ?(\d\d?) ?[日일](?: ?\(?\p{Lo}+\)?)?/u, "$1-$2-$3")
    .replace(/(?<=\d)(st|nd|rd|th|er)\b/, "");
  const words = (plain.match(WORD) ?? []).filter((word) => !FILLERS.has(word));
  const numbers = plain.match(/\d+/g) ?? [];
  if (numbers.length === 3 && words.length <= 1 && words.every(isWeekday))
    return parseNumericDate(plain.replace(/^[\p{L}\s,.]+|[\p{L}\s,@-]+$/gu, ""));
  const month = numbers.length === 2 && words.length > 0 ? parseMonth(words) : undefined;
  if (month === undefined || /[^\p{L}\p{M}\d\s,./@-]/u.test(plain)) return [];
  const [one, other] = numbers as [string, string];
  return one.length === 4 ? dayOf(one, month, other) : dayOf(other, month, one);
}
