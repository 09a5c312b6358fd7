/** Searches that the finders make everywhere: for events of a kind, and for the best item of a list. */

/** Returns a test for the events, or the probes, of some kinds: `events.filter(isKind("save"))`. */
export function isKind<const Kind extends string>(...kinds: Kind[]) {
  return <Item extends { kind: string }>(item: Item): item is Item & { kind: Kind } =>
    kinds.includes(item.kind as Kind);
}

/** Returns the item with the highest score. In a tie, the first one wins. */
export function maxBy<Item>(items: Iterable<Item>, scoreOf: (item: Item) => number): Item | undefined {
  return [...items].sort((a, b) => scoreOf(b) - scoreOf(a)).at(0);
}

/** Returns the highest score, and at least 0. It is NaN if any score is, so that comparisons with it are false. */
export function highest<Item>(items: readonly Item[], scoreOf: (item: Item) => number): number {
  return items.reduce((most, item) => Math.max(most, scoreOf(item)), 0);
}

/** Compares events, or findings, by their position in the trace. */
export function inTraceOrder(a: { n: number }, b: { n: number }): number {
  return a.n - b.n;
}
