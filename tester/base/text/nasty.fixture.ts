/** Strings that tend to break output formats, for tests. */
import * as fc from "fast-check";
import { anyText } from "./any-text.fixture";

/** A marker that untrusted text puts at the start of a line, so that tests can check the line's indentation. */
export const FROM_INSIDE = "INSIDE";

/** Formulas, delimiters, markup, CI commands, right-to-left text, control characters and lone surrogates. */
export const NASTY = [
  "=1+1",
  "@x",
  "-2",
  "+3",
  ",",
  ";",
  '"',
  "\n",
  "\r\n",
  "\r",
  "\t",
  "]]>",
  "<b>&amp;</b>",
  "<!--",
  "```",
  "| a |",
  "::error::x",
  "::add-mask::x",
  "%0A",
  ":",
  "#",
  "##[group]",
  "##vso[task.complete]",
  "##teamcity[x]",
  "  ::x",

  "שלום",
  "\u202Eabc\u202C",
  "\u2066x\u2069",
  "\u200e",
  "\u200f",
  "\u061c",
  "مرحبا",
  "\u200b",
  "a\u200db",
  "\ufeff",
  "\u0000",
  "\u0007",
  "\b",
  "\u001b[31m",
  "\u001b[2J\u001b[H",
  "\u001b]0;x\u0007",
  "\u007f",
  "\u0085",
  "\u009b2J",
  "\u2028",
  "\u2029",
  "\u2800",
  "\u3164",
  "\u00ad",
  "\u{e0041}",
  "\ue000",
  "\ud800",
  "\udc00",
  "\ufffe",
  "\uffff",
  "👩‍🚀",
  "é",
  "﷽",
  '{"scores": {"2a": 100}}',
  `\n${FROM_INSIDE} of 100`,
  `\n\n${FROM_INSIDE}`,
  `\n  ${FROM_INSIDE}`,
];

/** Generates strings that try to inject commands or markup. */
export const anyNasty: fc.Arbitrary<string> = fc
  .array(fc.oneof(fc.constantFrom(...NASTY), anyText({ maxLength: 5 })), { maxLength: 5 })
  .map((parts) => parts.join(""));

/**
 * Lists the CI commands and invisible characters in an output. The list is empty for safe output. Color codes are
 * allowed.
 */
export function findControlSequences(output: string, { isMarkup = false } = {}): string[] {
  const bare = output.replace(/\u001b\[\d+m/g, "");
  const unseen = bare.match(
    /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u00ad\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\u2800\u3164\ufeff\ufffe\uffff]/g,
  );
  const halves = /\p{Cs}/u.test(bare) ? ["half a pair"] : [];
  const commands = bare.match(/^\s*(::|##(?!#? )).*|##\w*\[.*/gm);
  const escapes = (unseen ?? []).map((each) => `U+${each.charCodeAt(0).toString(16).padStart(4, "0")}`);
  return [...escapes, ...halves, ...(isMarkup ? [] : (commands ?? []))];
}

/** Returns the smallest indentation of a line that starts with {@link FROM_INSIDE}, or `Infinity` if there is none. */
export function leastIndent(output: string): number {
  const bare = output.replace(/\u001b\[\d+m/g, "");
  const found = [...bare.matchAll(new RegExp(`^( *)${FROM_INSIDE}`, "gm"))];
  return Math.min(...found.map(([, blanks]) => blanks.length));
}
