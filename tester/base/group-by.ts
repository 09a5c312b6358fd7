import { getOrInsert } from "./get-or-insert";

/** Stands in for `Map.groupBy`, which Node 20 lacks. Groups are ordered by their first item. */
export function groupBy<Item, Key>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    getOrInsert(groups, key, () => []).push(item);
  }
  return groups;
}

/** Returns the items by one of their fields. If two have the same value there, the later one stays. */
export function indexBy<Item, Field extends keyof Item>(items: readonly Item[], field: Field): Map<Item[Field], Item> {
  return new Map(items.map((item) => [item[field], item]));
}
