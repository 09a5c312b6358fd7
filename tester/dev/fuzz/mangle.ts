/** Changes of texts: what a broken editor, a bad line or somebody with bad intentions makes of a good one. */
import fc from "fast-check";
import { NASTY } from "../../base/text/nasty.fixture";

/** Of what the text is made for one change. */
const UNITS = { character: /[^]/uy, token: /\w+|\s+|[^\w\s]/uy, line: /[^\n]*\n?/y } as const;

/** One change: at a place, so many units go, and others come. */
export interface Edit {
  unit: keyof typeof UNITS;
  /** In millionths of the text. */
  at: number;
  cut: number;
  /** What comes: a text, or as many units as went, from another place of the same text. */
  put: string | number;
  times: number;
}

const MILLION = 1_000_000;
/** Most characters that one change adds: two large ones in a row would make a text that no engine can hold. */
const ADDED_MAX = 50 * MILLION;
const place = fc.nat({ max: MILLION - 1 });

/** What readers stumble over: numbers at the ends of ranges, names that every object has, brackets without partners. */
const STUMBLES = [
  "",
  "0",
  "-1",
  "-0",
  "1.5",
  "1e999",
  "4294967296",
  "9007199254740993",
  "NaN",
  "null",
  "true",
  "{}",
  "[]",
  '""',

  '"__proto__"',
  '"constructor"',
  "toString",
  "[",
  "(",
  "{",
  "}",
  ")",
  "]",
  "\\",
  "'",
  "`",
  "/*",
  "//",
  "${",
  "..",
  "/",
];

/** One text that stops readers. */
export const anyStumble: fc.Arbitrary<string> = fc.constantFrom(...STUMBLES, ...NASTY);

const anyEdit: fc.Arbitrary<Edit> = fc.record({
  unit: fc.constantFrom("character", "token", "token", "line"),
  at: place,
  cut: fc.nat({ max: 3 }),
  put: fc.oneof({ weight: 3, arbitrary: anyStumble }, { weight: 1, arbitrary: place }),
  times: fc.oneof({ weight: 40, arbitrary: fc.constant(1) }, { weight: 1, arbitrary: fc.constantFrom(300, 20_000) }),
});

/** A few changes, and sometimes none. */
export const anyEdits = fc.array(anyEdit, { maxLength: 4 });

/** Where the unit begins that has the character at this share of the text. */
function beginOf(text: string, unit: Edit["unit"], share: number): number {
  let at = Math.floor((share * text.length) / MILLION);
  if (unit === "line") return text.lastIndexOf("\n", at - 1) + 1;
  while (unit === "token" && /^\w\w/.test(text.slice(at - 1, at + 1))) at--;
  return at;
}

function endOf(text: string, unit: Edit["unit"], begin: number, count: number): number {
  const one = UNITS[unit];
  let at = begin;
  for (let i = 0; i < count && at < text.length; i++) {
    one.lastIndex = at;
    at += one.exec(text)?.[0].length ?? 1;
  }
  return at;
}

/** The text after these changes, one after the other. */
export function mangled(text: string, edits: readonly Edit[]): string {
  return edits.reduce((before, { unit, at, cut, put, times }) => {
    const begin = beginOf(before, unit, at);
    let come = put;
    if (typeof come === "number") {
      const from = beginOf(before, unit, come);
      come = before.slice(from, endOf(before, unit, from, Math.max(1, cut)));
    }
    return (
      before.slice(0, begin) +
      come.repeat(Math.min(times, Math.ceil(ADDED_MAX / (come.length + 1)))) +
      before.slice(endOf(before, unit, begin, cut))
    );
  }, text);
}
