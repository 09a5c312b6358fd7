/** Corrupts text in the ways that a buggy editor, a bad connection or an attacker might. */
import * as fc from "fast-check";
import { NASTY } from "../../base/text/nasty.fixture";

const UNITS = { character: /[^]/uy, token: /\w+|\s+|[^\w\s]/uy, line: /[^\n]*\n?/y } as const;

/** One edit, which replaces `cut` units (characters, tokens or lines) at a position with other text. */
export interface TextEdit {
  unit: keyof typeof UNITS;
  /** The position, in millionths of the text's length. */
  at: number;
  cut: number;
  /** The replacement: either a string, or a position in the same text from which to copy `cut` units. */
  put: string | number;
  times: number;
}

const MILLION = 1_000_000;
/**
 * The maximum number of characters that one edit adds. Without it, two large edits could exceed the engine's string
 * limit.
 */
const ADDED_MAX = 50 * MILLION;
const place = fc.nat({ max: MILLION - 1 });

/** Strings that often break parsers: extreme numbers, property names that every object has, and unmatched brackets. */
const TRICKY_TEXTS = [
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

export const anyTrickyText: fc.Arbitrary<string> = fc.constantFrom(...TRICKY_TEXTS, ...NASTY);

const anyEdit: fc.Arbitrary<TextEdit> = fc.record({
  unit: fc.constantFrom("character", "token", "token", "line"),
  at: place,
  cut: fc.nat({ max: 3 }),
  put: fc.oneof({ weight: 3, arbitrary: anyTrickyText }, { weight: 1, arbitrary: place }),
  times: fc.oneof({ weight: 40, arbitrary: fc.constant(1) }, { weight: 1, arbitrary: fc.constantFrom(300, 20_000) }),
});

export const anyEdits = fc.array(anyEdit, { maxLength: 4 });

/**
 * Returns the offset at which the character, token or line at `share` starts. `share` is in millionths of the text's
 * length.
 */
function startOf(text: string, unit: TextEdit["unit"], share: number): number {
  let at = Math.floor((share * text.length) / MILLION);
  if (unit === "line") return text.lastIndexOf("\n", at - 1) + 1;
  while (unit === "token" && /^\w\w/.test(text.slice(at - 1, at + 1))) at--;
  return at;
}

function endOf(text: string, unit: TextEdit["unit"], begin: number, count: number): number {
  const one = UNITS[unit];
  let at = begin;
  for (let i = 0; i < count && at < text.length; i++) {
    one.lastIndex = at;
    at += one.exec(text)?.[0].length ?? 1;
  }
  return at;
}

export function mangle(text: string, edits: readonly TextEdit[]): string {
  return edits.reduce((before, { unit, at, cut, put, times }) => {
    const begin = startOf(before, unit, at);
    let replacement = put;
    if (typeof replacement === "number") {
      const from = startOf(before, unit, replacement);
      replacement = before.slice(from, endOf(before, unit, from, Math.max(1, cut)));
    }
    return (
      before.slice(0, begin) +
      replacement.repeat(Math.min(times, Math.ceil(ADDED_MAX / (replacement.length + 1)))) +
      before.slice(endOf(before, unit, begin, cut))
    );
  }, text);
}
