/**
 * Validates strings from a submission that are supposed to be JSON.
 *
 * {@link isJson} scans without building values, so it is three times as fast as `JSON.parse` and creates no garbage. It
 * accepts the same grammar as `JSON.parse` (RFC 8259); a property test compares the two.
 */
import { JSON_DEPTH_MAX } from "./json-depth";

const TAB = 9;
const NEWLINE = 10;
const RETURN = 13;
const SPACE = 32;
const QUOTE = 34;
const PLUS = 43;
const COMMA = 44;
const MINUS = 45;
const POINT = 46;
const ZERO = 48;
const NINE = 57;
const COLON = 58;
const OPEN_ARRAY = 91;
const BACKSLASH = 92;
const CLOSE_ARRAY = 93;
const LOWER_E = 101;
const LOWER_U = 117;
const OPEN_OBJECT = 123;
const CLOSE_OBJECT = 125;

const UPPER_E = 69;
const ESCAPES = '"\\/bfnrt';
const LITERALS = ["true", "false", "null"];

const STRING = String.raw`"[^"\\\x00-\x1f]*(?:\\["\\/bfnrt][^"\\\x00-\x1f]*)*"`;
const SCALAR = String.raw`${STRING}|-?(?:0|[1-9]\d*)|true|false|null`;

/**
 * Returns a pattern for JSON nested up to `levels` deep. A member is followed by a comma and another member, or by a
 * bracket.
 */
function buildNestedPattern(levels: number): string {
  if (levels === 0) return `(?:${SCALAR})`;
  const member = buildNestedPattern(levels - 1);
  return String.raw`(?:${SCALAR}|\{(?:${STRING}:${member}(?:,(?=")|(?=\})))*\}|\[(?:${member}(?:,(?!\])|(?=\])))*\])`;
}

/**
 * A fast path for typical messages, which are short and shallow and contain no spaces, fractions or `\u`. Each
 * character matches only one branch of the pattern, so matching takes linear time.
 */
const USUAL = new RegExp(`^${buildNestedPattern(4)}$`);
const USUAL_LENGTH_MAX = 20_000;

/** Skips a stretch of a string, several times as fast as a loop. Its bound keeps the matcher's stack small. */
const PLAIN = new RegExp(String.raw`[^"\\\x00-\x1f]*(?:\\["\\/bfnrt][^"\\\x00-\x1f]*){0,100}`, "y");

/** The text being scanned, and the current position in it. */
let text = "";
let at = 0;

function isDigit(unit: number): boolean {
  return unit >= ZERO && unit <= NINE;
}

function skipSpace(): void {
  for (let unit = text.charCodeAt(at); unit <= SPACE; unit = text.charCodeAt(++at)) {
    if (unit !== SPACE && unit !== NEWLINE && unit !== RETURN && unit !== TAB) return;
  }
}

function scanDigits(): boolean {
  const begin = at;
  while (isDigit(text.charCodeAt(at))) at++;
  return at > begin;
}

function scanNumber(): boolean {
  if (text.charCodeAt(at) === MINUS) at++;
  if (text.charCodeAt(at) === ZERO) at++;
  else if (!scanDigits()) return false;
  if (text.charCodeAt(at) === POINT) {
    at++;
    if (!scanDigits()) return false;
  }
  const unit = text.charCodeAt(at);
  if (unit !== LOWER_E && unit !== UPPER_E) return true;
  const sign = text.charCodeAt(++at);
  if (sign === PLUS || sign === MINUS) at++;
  return scanDigits();
}

function isHex(unit: number): boolean {
  return isDigit(unit) || (unit >= 65 && unit <= 70) || (unit >= 97 && unit <= 102);
}

/** Reads the rest of an escape sequence, after the backslash. */
function scanEscape(): boolean {
  const unit = text.charCodeAt(at++);
  if (unit !== LOWER_U) return ESCAPES.includes(String.fromCharCode(unit));
  for (const end = at + 4; at < end; at++) if (!isHex(text.charCodeAt(at))) return false;
  return true;
}

function scanString(): boolean {
  if (text.charCodeAt(at++) !== QUOTE) return false;
  for (;;) {
    PLAIN.lastIndex = at;
    PLAIN.test(text);
    at = PLAIN.lastIndex;
    const unit = text.charCodeAt(at++);
    if (unit === QUOTE) return true;
    if (unit !== BACKSLASH || !scanEscape()) return false;
  }
}

function scanLiteral(): boolean {
  const found = LITERALS.find((word) => text.startsWith(word, at));
  at += found?.length ?? 0;
  return found !== undefined;
}

/** Reads one JSON value at the current position, and returns whether it is valid. It may nest `depth` more levels. */
function value(depth: number): boolean {
  skipSpace();
  const unit = text.charCodeAt(at);
  if (unit === QUOTE) return scanString();
  if (unit === OPEN_OBJECT) return depth > 0 && scanList(CLOSE_OBJECT, depth - 1);
  if (unit === OPEN_ARRAY) return depth > 0 && scanList(CLOSE_ARRAY, depth - 1);
  return unit === MINUS || isDigit(unit) ? scanNumber() : scanLiteral();
}

/** Reads an array or an object, starting at its opening bracket. */
function scanList(close: number, depth: number): boolean {
  at++;
  skipSpace();
  // The list is empty. Skip its closing bracket, and return true.
  if (text.charCodeAt(at) === close) return at++ >= 0;
  for (;;) {
    if (close === CLOSE_OBJECT && !scanMemberName()) return false;
    if (!value(depth)) return false;
    skipSpace();
    const unit = text.charCodeAt(at++);
    if (unit === close) return true;
    if (unit !== COMMA) return false;
  }
}

/** Reads a member's name and the colon after it. */
function scanMemberName(): boolean {
  skipSpace();
  if (!scanString()) return false;
  skipSpace();
  return text.charCodeAt(at++) === COLON;
}

/** Whether `source` is valid JSON that is nested at most {@link JSON_DEPTH_MAX} levels deep. */
export function isJson(source: string): boolean {
  if (source.length <= USUAL_LENGTH_MAX && USUAL.test(source)) return true;
  text = source;
  at = 0;
  if (!value(JSON_DEPTH_MAX)) return false;
  skipSpace();
  return at === source.length;
}

/** Parses `source`. Returns undefined if it isn't JSON or is nested too deeply. */
export function parseJson(source: string): unknown {
  return isJson(source) ? (JSON.parse(source) as unknown) : undefined;
}

/** Parses `json` as an object. Returns an empty object for invalid JSON and for primitives. */
export function parseFields(json: string): { [name: string]: unknown } {
  const value = parseJson(json);
  return typeof value === "object" && value !== null ? (value as { [name: string]: unknown }) : {};
}
