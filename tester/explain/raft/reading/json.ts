/** Finds numbers, strings and lists in JSON whose structure the submission chose. */

/** The items of an array. */
export type List = readonly unknown[];

/** The maximum nesting depth at which we look for lists and fields. */
const DEPTH = 3;

export type Fields = { readonly [name: string]: unknown };

export function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function isInteger(value: unknown): value is number {
  return typeof value === "number" && Number.isInteger(value);
}

function below(path: string, name: string): string {
  return path === "" ? name : `${path}.${name}`;
}

const TUPLE_MAX = 8;

/**
 * Whether a value is an object whose keys are numbers, or an array. A tuple such as `[term, votedFor, log]` doesn't
 * count, because its positions have different meanings.
 */
function isCollection(value: object): boolean {
  if (!Array.isArray(value)) return /^\d+$/.test(Object.keys(value)[0]);
  return value.length > TUPLE_MAX || value.every((member) => typeof member === "object");
}

/**
 * Returns the paths of the outermost collections in a value. A path is the property names from the root, joined by
 * dots. The root's path is `""`.
 */
export function listPaths(value: unknown, path = "", depth = DEPTH): string[] {
  if (typeof value !== "object" || value === null) return [];
  if (isCollection(value)) return [path];
  if (depth === 0) return [];
  return Object.entries(value).flatMap(([name, member]) => listPaths(member, below(path, name), depth - 1));
}

/** Returns the numbers, strings, booleans and nulls in a value, by path. It skips those inside lists. */
export function scalarsIn(value: unknown, path = "", depth = DEPTH, found = new Map<string, unknown>()): typeof found {
  if (typeof value !== "object" || value === null) found.set(path, value);
  else if (depth > 0 && !isCollection(value)) {
    for (const [name, member] of Object.entries(value)) scalarsIn(member, below(path, name), depth - 1, found);
  }
  return found;
}

export function integerPaths(root: unknown): string[] {
  return [...scalarsIn(root)].flatMap(([path, value]) => (isInteger(value) ? path : []));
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

/** Returns the array at a path. Any other collection is unreadable. */
export function listOf(root: unknown, path: string): List | undefined {
  const value = valueAt(root, path);
  return Array.isArray(value) ? value : undefined;
}

export function nameAt(path: string): string {
  return path.slice(path.lastIndexOf(".") + 1);
}

/** Returns the most frequent value and the fraction of items that have it, or undefined for an empty list. */
export function commonest<T>(values: readonly T[]): { value: T; share: number } | undefined {
  const counts = new Map<T, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  const [best] = [...counts].sort((a, b) => b[1] - a[1]);
  return best && { value: best[0], share: best[1] / values.length };
}
