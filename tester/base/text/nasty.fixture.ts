/** For tests: texts as people and programs write them at their worst. */
import fc from "fast-check";
import { anyText } from "./any-text.fixture";

/** Begins a line from inside, wherever that is looked for. */
export const FROM_INSIDE = "INSIDE";

/** What breaks formats: formulas, delimiters, markup, commands, text from right to left, control characters, half pairs. */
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

/** Any text that somebody may want to be obeyed. */
export const anyNasty: fc.Arbitrary<string> = fc
  .array(fc.oneof(fc.constantFrom(...NASTY), anyText({ maxLength: 5 })), { maxLength: 5 })
  .map((parts) => parts.join(""));

/** What of an output somebody would obey or couldn't see, in words; none for a good one. Colours of the kit's own may be there. */
export function obeyed(output: string, { isMarkup = false } = {}): string[] {
  const bare = output.replace(/\u001b\[\d+m/g, "");
  const unseen = bare.match(
    /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u00ad\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\u2800\u3164\ufeff\ufffe\uffff]/g,
  );
  const halves = /\p{Cs}/u.test(bare) ? ["half a pair"] : [];
  const commands = bare.match(/^\s*(::|##(?!#? )).*|##\w*\[.*/gm);
  const escapes = (unseen ?? []).map((each) => `U+${each.charCodeAt(0).toString(16).padStart(4, "0")}`);
  return [...escapes, ...halves, ...(isMarkup ? [] : (commands ?? []))];
}

/** The least indentation of lines that come from inside; `Infinity` where there are none. */
export function leastIndent(output: string): number {
  const bare = output.replace(/\u001b\[\d+m/g, "");
  const found = [...bare.matchAll(new RegExp(`^( *)${FROM_INSIDE}`, "gm"))];
  return Math.min(...found.map(([, blanks]) => blanks.length));
}
