/** Returns the items by one of their fields. If two have the same value there, the later one stays. */
export function indexBy<Item, Field extends keyof Item>(items: readonly Item[], field: Field): Map<Item[Field], Item> {
  return new Map(items.map((item) => [item[field], item]));
}
