/** Finds numbers, strings and lists in JSON whose structure the submission chose. */
import { getOrInsert } from "../../../base/get-or-insert";
import { maxBy } from "../../search-lists";

/** A list in a JSON value: an array, or an object whose keys are numbers. */
export interface List {
  /** The property names from the root, joined by dots. The root's path is `""`. */
  path: string;
  /** Whether each item has an explicit numeric key, as in an object or a Map, rather than a position in an array. */
  isKeyed: boolean;
  /** Each item with its position, which is its array index or its key. */
  items: readonly (readonly [position: number, item: unknown])[];
}

/** The maximum nesting depth at which we look for lists and fields. */
const DEPTH_MAX = 3;
const WHOLE_NUMBER = /^\d+$/;

export type Fields = { readonly [name: string]: unknown };

export function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function isInteger(value: unknown): value is number {
  return typeof value === "number" && Number.isInteger(value);
}

function joinPath(path: string, name: string): string {
  return path === "" ? name : `${path}.${name}`;
}

/** Whether an array looks like a serialized Map: `[[1, entry], [2, entry]]`. */
function isPairs(array: readonly unknown[]): array is readonly [number, object][] {
  const isPair = (item: unknown) =>
    Array.isArray(item) && item.length === 2 && isInteger(item[0]) && typeof item[1] === "object";
  return array.length > 0 && array.every(isPair);
}

function listAt(path: string, value: object): List | undefined {
  if (Array.isArray(value)) {
    const array = value as unknown[];
    if (isPairs(array)) return { path, isKeyed: true, items: array };
    return { path, isKeyed: false, items: array.map((item, position) => [position, item] as const) };
  }
  const keys = Object.keys(value);
  if (keys.length === 0 || !keys.every((key) => WHOLE_NUMBER.test(key))) return undefined;
  return { path, isKeyed: true, items: keys.map((key) => [Number(key), (value as Fields)[key]] as const) };
}

/** Returns the outermost lists in a value. A list that is nested in another list isn't included. */
export function listsIn(value: unknown, path = "", depth = DEPTH_MAX): List[] {
  if (typeof value !== "object" || value === null) return [];
  const own = isTuple(value) ? undefined : listAt(path, value);
  if (own !== undefined) return [own];
  if (depth === 0) return [];
  return Object.entries(value).flatMap(([name, member]) => listsIn(member, joinPath(path, name), depth - 1));
}

const TUPLE_MAX = 8;

/** Whether an array is a tuple, whose positions have different meanings, rather than a list of entries. */
function isTuple(value: unknown): value is readonly unknown[] {
  return Array.isArray(value) && value.length <= TUPLE_MAX && value.some((member) => typeof member !== "object");
}

/** Returns the numbers, strings, booleans and nulls in a value, by path. It skips those inside lists. */
export function scalarsIn(
  value: unknown,
  path = "",
  depth = DEPTH_MAX,
  found = new Map<string, unknown>(),
): typeof found {
  if (typeof value !== "object" || value === null) found.set(path, value);
  else if (depth > 0 && (isTuple(value) || listAt(path, value) === undefined)) {
    for (const [name, member] of Object.entries(value)) scalarsIn(member, joinPath(path, name), depth - 1, found);
  }
  return found;
}

export function scalarPaths(samples: readonly { root: unknown }[]): string[] {
  return [...new Set(samples.flatMap(({ root }) => [...scalarsIn(root).keys()]))];
}

export function valueAt(root: unknown, path: string): unknown {
  let value = root;
  for (const name of path === "" ? [] : path.split(".")) {
    value = typeof value === "object" && value !== null ? (value as Fields)[name] : undefined;
  }
  return value;
}

export function listUnder(root: unknown, path: string): List | undefined {
  const value = valueAt(root, path);
  if (isObject(value) && Object.keys(value).length === 0) return { path, isKeyed: true, items: [] };
  return typeof value === "object" && value !== null ? listAt(path, value) : undefined;
}

/**
 * Like {@link listUnder}, but for messages, where `[1, command]` is an entry with term 1 rather than a pair from a Map.
 */
export function messageListAt(root: unknown, path: string): List | undefined {
  const value = valueAt(root, path);
  if (!Array.isArray(value)) return listUnder(root, path);
  return { path, isKeyed: false, items: value.map((item: unknown, position) => [position, item] as const) };
}

export function nameAt(path: string): string {
  return path.slice(path.lastIndexOf(".") + 1);
}

/** Returns the most frequent value and the fraction of items that have it, or undefined for an empty list. */
export function mostCommon<T>(values: readonly T[]): { value: T; share: number } | undefined {
  const groups = Map.groupBy(values, (value) => value).values();
  const largest = maxBy(groups, (group) => group.length);
  return largest && { value: largest[0], share: largest.length / values.length };
}

/** Whether the items don't all have the same value. */
export function varies<T>(items: readonly T[], valueOf: (item: T) => unknown): boolean {
  return new Set(items.map(valueOf)).size > 1;
}

/** Whether a value is constant for each owner, and differs between owners, as a server's ID does. */
export function isId(pairs: readonly (readonly [owner: number, value: unknown])[]): boolean {
  const values = new Map(pairs);
  const isConstant = pairs.every(([owner, value]) => values.get(owner) === value);
  return isConstant && values.size > 1 && new Set(values.values()).size === values.size;
}

const TEXTS_MAX = 64;

/** Returns `read` with a cache of recent texts. Callers share its results, so they must not change them. */
export function memoizeByText<Value>(read: (text: string) => Value): (text: string) => Value {
  const cache = new Map<string, Value>();
  return (text) => {
    if (cache.size > TEXTS_MAX) cache.clear();
    return getOrInsert(cache, text, () => read(text));
  };
}
