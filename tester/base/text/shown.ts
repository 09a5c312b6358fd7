/**
 * Escapes untrusted text for printing: a submission's output, errors, file names, keys and method names, and user
 * input.
 *
 * Unescaped, such text could clear a terminal, issue a command to a CI server, or reverse the surrounding words with
 * right-to-left marks. All printing functions accept only the type {@link Shown}, so printing unescaped text is a type
 * error.
 *
 * Invisible characters become JSON escapes (`\u001b`), so escaped JSON still parses to the same value.
 *
 * Unicode's properties decide which characters are invisible. strip-ansi and Node's `stripVTControlCharacters` remove
 * terminal codes, which hides the attempt. jsesc escapes either every non-ASCII letter or no direction mark.
 *
 * Text is escaped where it enters, because at the terminal it would be too late to tell which line breaks are ours.
 */

declare const shownBrand: unique symbol;

/** A string that is safe to print. It has no invisible characters and no CI commands. */
export type Shown = string & { readonly [shownBrand]: true };

/** Matches invisible characters: controls, direction marks, joiners, fillers, tags, lone surrogates and private use. */
const INVISIBLE =
  /[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\p{Noncharacter_Code_Point}\u2800]/gu;
/** Like `INVISIBLE`, but allows newlines. */
const INVISIBLE_EXCEPT_NEWLINE = new RegExp(`(?!\\n)${INVISIBLE.source}`, INVISIBLE.flags);
/** The fast path: text made only of these characters needs no escaping. */
const PLAIN = /^[ -"$-9;-~]*$/;

/** The characters for which JSON has a short escape. */
const SHORT = /[\b\f\n\r\t]/;

function escapeCharacter(character: string): string {
  if (SHORT.test(character)) return JSON.stringify(character).slice(1, -1);
  return Array.from({ length: character.length }, (_, i) => escapeCodeUnit(character.charCodeAt(i))).join("");
}

function escapeCodeUnit(code: number): string {
  return `\\u${code.toString(16).padStart(4, "0")}`;
}

/**
 * Matches the start of a CI command. GitHub's runner recognizes `::` at the start of a line, even if indented, and
 * `##[` anywhere (ActionCommand.cs). Azure recognizes `##[` and `##vso[`, and TeamCity `##teamcity[`.
 */
const CI_COMMAND = /^([^\S\n]*):(?=:)|^([^\S\n]*)#(?=#)|#(?=#\w*\[)/gm;

function escapeCiCommands(text: string): string {
  return text.replace(
    CI_COMMAND,
    (found) => `${found.slice(0, -1)}${escapeCodeUnit(found.charCodeAt(found.length - 1))}`,
  );
}

/**
 * The indentation of continuation lines. The kit's own lines never use this indentation, so untrusted text can't pose
 * as one.
 */
export const HANGING = 8;
const INDENT = " ".repeat(HANGING);
/** Matches the start of a nonempty line that is indented by less than {@link HANGING}. */
const UNDERINDENTED_LINE = new RegExp(`\\n(?!${INDENT}|\\n|$)`, "g");

/** Escapes text that may span lines, and indents all lines but the first. It is idempotent. */
export function shown(text: string): Shown {
  if (PLAIN.test(text)) return text as Shown;
  return shownLines(text.replace(/\r\n/g, "\n")).replace(UNDERINDENTED_LINE, `\n${INDENT}`) as Shown;
}

/** Escapes text that must stay on one line, such as a name, a title or a table cell. */
export function shownLine(text: string): Shown {
  if (PLAIN.test(text)) return text as Shown;
  return escapeCiCommands(text.replace(INVISIBLE, escapeCharacter)) as Shown;
}

/** Escapes the kit's own stored text, without changing its indentation. */
export function shownLines(text: string): Shown {
  return escapeCiCommands(text.replace(INVISIBLE_EXCEPT_NEWLINE, escapeCharacter)) as Shown;
}

/** Truncates text to `max` characters, including an ellipsis. */
export function cutShown(text: Shown, max: number): Shown {
  if (text.length <= max) return text;
  // Don't split a surrogate pair.
  return `${text.slice(0, max - 1).replace(/[\uD800-\uDBFF]$/, "")}…` as Shown;
}

/** Splits text into lines, and removes the indentation of continuation lines. */
export function splitShown(text: Shown): Shown[] {
  return text.split(`\n`).map((each, i) => (i === 0 ? each : each.replace(INDENT, "")) as Shown);
}

/** A value that may be interpolated into a {@link line}: escaped text, a number, or a string literal type. */
type Printable<T> = T extends number | Shown
  ? T
  : // The `Record` test rejects `string` and template literal types, and accepts plain literals.
    T extends string
    ? Record<never, never> extends Record<T, 1>
      ? never
      : T
    : never;

type AllPrintable<T extends readonly (string | number)[]> = { [K in keyof T]: Printable<T[K]> };

/** A template tag that combines the kit's own words with escaped values. */
export function line<T extends readonly (string | number)[]>(
  literals: TemplateStringsArray,
  ...values: T & AllPrintable<T>
): Shown {
  let text = literals[0];
  values.forEach((value, i) => (text += String(value) + literals[i + 1]));
  return text as Shown;
}

/** Applies a function that changes only the text's appearance, such as a terminal color. */
export function applyStyle(text: Shown, style: (text: string) => string): Shown {
  return style(text) as Shown;
}

/** Left-aligns text in the given width. */
export function padded(text: Shown | number, width: number): Shown {
  return String(text).padEnd(width) as Shown;
}

/** Right-aligns text in the given width. */
export function alignRight(text: Shown | number, width: number): Shown {
  return String(text).padStart(width) as Shown;
}

export function trimEnd(text: Shown): Shown {
  return text.trimEnd() as Shown;
}

export function formatFixed(value: number, digits: number): Shown {
  return value.toFixed(digits) as Shown;
}

export function joinShown(
  texts: readonly Shown[],
  between: "" | " " | "  " | " | " | "; " | "," | ", " | "\n" | " and ",
): Shown {
  return texts.join(between) as Shown;
}

/** Formats a list as `a`, `a and b`, or `a, b and c`. */
export function listed<T extends string>(texts: readonly T[]): T extends Shown ? Shown : string {
  return [texts.slice(0, -1).join(", "), texts.at(-1)].filter(Boolean).join(" and ") as Shown;
}

/** Joins lines. It escapes CI commands again, because concatenating safe pieces can form one. */
export function paragraph(lines: readonly Shown[]): Shown {
  return escapeCiCommands(lines.join("\n")) as Shown;
}
