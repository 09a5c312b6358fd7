/**
 * Serializes values that leave a realm. If a value isn't valid JSON, the error gives the path to the offending part.
 */
import { regExpExec, getPrototypeOf, indexOf, isArray, isFinite, keys, kindOf } from "./builtins";
import { ObjectPrototype, slice, stringify } from "./builtins";
import { JSON_DEPTH_MAX } from "../../trace/json-depth";
import { misuse } from "./thrown";

const ArrayPrototype = Array.prototype;

/**
 * A fast check that doesn't track paths. If it returns false, {@link findNonJson} checks again and locates any problem.
 */
function isPlainJson(value: unknown, depth: number): boolean {
  switch (typeof value) {
    case "string":
    case "boolean":
      return true;
    case "number":
      return isFinite(value);
    case "object":
      return value === null || (depth < JSON_DEPTH_MAX && areMembersJson(value, depth + 1));
    default:
      return false;
  }
}

function areMembersJson(value: object, depth: number): boolean {
  const prototype: unknown = getPrototypeOf(value);
  if (prototype === ArrayPrototype) {
    const items = value as unknown[];
    for (let i = 0; i < items.length; i++) if (!isPlainJson(items[i], depth)) return false;
    return true;
  }
  if (prototype !== ObjectPrototype && prototype !== null && kindOf(value) !== "Object") return false;
  if ((value as { toJSON?: unknown }).toJSON !== undefined) return false;
  // This is faster than `for … in`, which also visits inherited properties.
  const names = keys(value);
  for (let i = 0; i < names.length; i++) {
    const member = (value as Record<string, unknown>)[names[i]];
    // Most members are strings or numbers, so accept those without a call. `x - x === 0` holds only for finite numbers.
    if (typeof member === "string" || (typeof member === "number" && member - member === 0)) continue;
    if (member !== undefined && !isPlainJson(member, depth)) return false;
  }
  return true;
}

const IDENTIFIER = /^[\p{L}_$][\p{L}\p{N}_$]*$/u;

/** Formats one step of a path: `.when`, or `["a b"]` if the key isn't an identifier. */
function formatPathKey(key: string): string {
  return regExpExec(IDENTIFIER, key) !== null ? "." + key : "[" + stringify(key) + "]";
}

/** Adds the indefinite article: `an Error`, `a Map`, `a Uint8Array`. */
function withArticle(noun: string): string {
  const isVowel = noun !== "" && indexOf("AEIOU", slice(noun, 0, 1)) >= 0;
  const soundsLikeYou = slice(noun, 0, 4) === "Uint" || slice(noun, 0, 3) === "Uni";
  return (isVowel && !soundsLikeYou ? "an " : "a ") + noun;
}

/** Describes why the value itself isn't JSON, or returns "" if it is fine. Its members aren't checked. */
function describeNonJson(value: unknown): string {
  switch (typeof value) {
    case "number":
      return isFinite(value) ? "" : "" + value;
    case "undefined":
      return "undefined";
    case "function":
      return "a function";
    case "symbol":
      return "a symbol";
    case "bigint":
      return "a BigInt";
    case "object": {
      if (value === null || isArray(value)) return "";
      const kind = kindOf(value);
      if (kind !== "Object") return withArticle(kind);
      return typeof (value as { toJSON?: unknown }).toJSON === "function" ? "an object with a toJSON method" : "";
    }
    default:
      return "";
  }
}

/** An object, the chain of objects that contain it, and its nesting depth. */
interface Ancestry {
  value: object;
  above: Ancestry | undefined;
  depth: number;
}

/** Describes the first part of `value` that isn't JSON, in key order: `args.entries[2].when is a Date`. */
function findNonJson(value: unknown, path: string, above: Ancestry | undefined): string | undefined {
  const problem = describeNonJson(value);
  if (problem !== "") return path + " is " + problem;
  if (typeof value !== "object" || value === null) return undefined;
  for (let at = above; at !== undefined; at = at.above) if (at.value === value) return path + " contains itself";
  const depth = above === undefined ? 0 : above.depth;
  if (depth >= JSON_DEPTH_MAX) return path + " is nested more than " + JSON_DEPTH_MAX + " levels deep";
  const ancestry: Ancestry = { value, above, depth: depth + 1 };
  const names = keys(value);
  if (isArray(value)) {
    for (let i = 0; i < value.length; i++) {
      const found = findNonJson(value[i], path + "[" + i + "]", ancestry);
      if (found !== undefined) return found;
    }
    return undefined;
  }
  for (let i = 0; i < names.length; i++) {
    const key = names[i]!;
    const member = (value as Record<string, unknown>)[key];
    if (member === undefined) continue;
    const found = findNonJson(member, path + formatPathKey(key), ancestry);
    if (found !== undefined) return found;
  }
  return undefined;
}

function shortenPath(path: string): string {
  return path.length <= 160 ? path : slice(path, 0, 80) + "…" + slice(path, -60);
}

/**
 * Serializes `value` as JSON. For the error message, `what` describes the value (`RPC argument of "Raft.x"`), and
 * `name` is the root of its path (`args`).
 *
 * @throws TypeError if JSON can't represent the value. The error is also reported as a misuse.
 */
export function toJson(value: unknown, what: string, name: string): string {
  if (!isPlainJson(value, 0)) {
    const why = findNonJson(value, name, undefined);
    if (why !== undefined) throw misuse(what + ": " + shortenPath(why) + "; only JSON values are allowed");
  }
  const text: string | undefined = stringify(value);
  if (typeof text !== "string") throw misuse(what + ": " + name + " can't be written as JSON");
  return text;
}
