/**
 * Estimates the size that saved data would have in gob. Size limits assume gob, but the kit's labgob writes longer
 * JSON.
 *
 * With the estimate, `maxraftstate` keeps its meaning. A save's `len(data)` and its size in a trace therefore exceed
 * `RaftStateSize`.
 */
import { utf8Bytes } from "../../base/platform/utf8";

const BASE64 = "base64:";

/** Matches a string (with its colon if it is a key), an integer, `true`, or the start of a list or a struct. */
const TOKEN = /"([^"\\]*(?:\\.[^"\\]*)*)"(:?)|(-?\d+)|true|[[{]/g;

/**
 * Matches the description of a value's Go type at the start of a line, such as `"log":"[]{Term int}",`. The description
 * has the same key as the value that follows it (inside/labgob/labgob.go).
 */
const SHAPE = /^\{?("[^"]*":)"[^"]*",(?=\1)/gm;

/** The bytes that gob uses to describe a field, in addition to its name. Gob describes each type only once. */
const FIELD_BYTES = 5;

/** Returns an estimated size for labgob's output (inside/codec/text.go), and the exact size of any other data. */
export function gobSize(text: string): number {
  if (text.startsWith(BASE64)) return Buffer.byteLength(text.slice(BASE64.length), "base64");
  if (!text.startsWith('{"') || !text.endsWith("\n}")) return utf8Bytes(text);
  const names = new Set<string>();
  let bytes = 0;
  for (const [, string, colon, number] of text.replace(SHAPE, "").matchAll(TOKEN) as Iterable<(string | undefined)[]>) {
    // A field name can't be a number, so this is a map key.
    if (colon && /^-?\d+$/.test(string!)) bytes += Math.max(1, numberBytes(Math.abs(Number(string))) - 1);
    else if (colon) names.add(string!);
    else if (string !== undefined) bytes += stringBytes(string);
    else bytes += number === undefined ? 2 : numberBytes(Math.abs(Number(number)));
  }
  for (const name of names) bytes += name.length + FIELD_BYTES;
  return bytes;
}

/** Returns the size of a quoted string. It may hold bytes, such as the output of another encoder. */
function stringBytes(quoted: string): number {
  if (!quoted.startsWith('{\\"') && !quoted.startsWith(BASE64)) return quoted === "" ? 0 : quoted.length + 2;
  return gobSize(quoted.replace(/\\(.)/g, (_, escaped: string) => (escaped === "n" ? "\n" : escaped))) + 2;
}

/**
 * Returns a number's size in gob, in bytes. Zero is omitted. Any other number takes an extra byte for the field tag,
 * and a large number takes one more for its length.
 */
function numberBytes(size: number): number {
  if (size < 64) return size === 0 ? 0 : 2;
  return 2 + Math.min(8, Math.ceil(Math.log2(2 * size + 1) / 8));
}
