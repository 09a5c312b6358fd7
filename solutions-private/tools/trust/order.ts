import { sha256 } from "../../../tester/base/platform/sha256";

/**
 * Sorts items by the hash of their names. Any prefix is a fair sample, and adding an item doesn't reorder the others.
 */
export function shuffled<Item>(items: readonly Item[], nameOf: (item: Item) => string): Item[] {
  return items
    .map((item) => ({ item, hash: sha256([nameOf(item)]) }))
    .sort((a, b) => (a.hash < b.hash ? -1 : 1))
    .map(({ item }) => item);
}
