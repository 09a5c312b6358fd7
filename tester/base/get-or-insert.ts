/** A Map or a WeakMap. */
interface Table<K, V> {
  get(key: K): V | undefined;
  set(key: K, value: V): unknown;
}

/** Returns the key's value. If there is none, it stores the result of `create` first. */
export function getOrInsert<K, V>(table: Table<K, V>, key: K, create: () => NoInfer<V>): V {
  const known = table.get(key);
  if (known !== undefined) return known;
  const value = create();
  table.set(key, value);
  return value;
}
