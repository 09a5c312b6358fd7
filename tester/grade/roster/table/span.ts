/** Parses the length of a student's extension of the deadline, as a roster gives it. */
import { keyOf } from "./columns";
import type { Column } from "./table";

const UNITS: readonly [unit: "days" | "hours", times: number, words: RegExp][] = [
  ["days", 1, /^(d|days?|tage?n?|jours?|dias?|giorn[oi]|dag|dagen)$/],
  ["hours", 1, /^(h|hrs?|hours?|std|stunden?|heures?|horas?|ore|uur)$/],
  ["days", 7, /^(w|weeks?|wochen?|semaines?|semanas?)$/],
];

/** Matches unsupported units, such as minutes or business days, in a column's name. */
export const OTHER_UNIT =
  /%|\b(percent|points|min|mins|minutes?|minuten|seconds?|months?|business|working|school|werktage)\b/i;

function unitIn(words: readonly string[]): (typeof UNITS)[number] | undefined {
  return UNITS.find(([, , pattern]) => words.some((word) => pattern.test(keyOf(word))));
}

/** Parses `3`, `+3 days` or `48 h`. A bare number uses the unit in the column's name, or else days. */
export function parseExtensionLength(text: string, { name }: Column): string | undefined {
  const [, number, word] = /^\+? ?(\d{1,3}(?:[.,]\d\d?)?) ?(\p{L}*)\.?$/u.exec(text) ?? [];
  if (number === undefined || (word === "" && OTHER_UNIT.test(name))) return undefined;
  const named = name
    .split(/\P{L}+|(?<=\p{Ll})(?=\p{Lu})/u)
    .filter((each) => each.length > 1 || /[([]h[)\]]/.test(name));
  const found = word === "" ? (unitIn(named) ?? UNITS[0]) : unitIn([word]);
  if (found === undefined) return undefined;
  const count = Number(number.replace(",", ".")) * found[1];
  // Allow only multiples of 0.5, because a value such as 9.12 is probably a date without its year.
  return Number.isInteger(count * 2) ? `${count} ${found[0]}` : undefined;
}
