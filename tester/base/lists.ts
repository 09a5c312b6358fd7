/** Small operations on lists. Each keeps the order of the items. */

export function unique<T>(items: Iterable<T>): T[] {
  return [...new Set(items)];
}

/** Returns the items that aren't among `removed`. */
export function without<T extends Other, Other>(items: Iterable<T>, removed: Iterable<Other>): T[] {
  const gone = new Set(removed);
  return [...items].filter((item) => !gone.has(item));
}

/** Returns the groups of items that have the same key. */
export function groupsBy<T>(items: Iterable<T>, keyOf: (item: T) => unknown): T[][] {
  return [...Map.groupBy(items, keyOf).values()];
}
