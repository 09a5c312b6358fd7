/**
 * Polyfills for the ES2024 features that a submission may use. They are installed only where they are missing, as in
 * Node 20.
 */
import {
  apply,
  create,
  get,
  install,
  MapBuiltin,
  mapGet,
  mapSet,
  PromiseBuiltin,
  put,
  TypeErrorBuiltin,
} from "./builtins";

type KeyOf = (item: unknown, index: number) => unknown;

const { iterator: ITERATOR } = Symbol;
const ObjectBuiltin = Object;

function withResolvers(this: PromiseConstructor): object {
  let resolve: unknown;
  let reject: unknown;
  const promise = new this((fulfill, fail) => {
    resolve = fulfill;
    reject = fail;
  });
  return { promise, resolve, reject };
}

function callOn(owner: object, method: string | symbol): object {
  return apply(get(owner, method) as () => object, owner, []) as object;
}

function group(items: Iterable<unknown>, keyOf: KeyOf, groupOf: (key: unknown) => unknown[]): void {
  if (typeof keyOf !== "function") throw new TypeErrorBuiltin("groupBy needs a function");
  // Use the iterator of `items`, as the built-in `groupBy` does. It may be patched, but it is the submission's own
  // data.
  const iterator = callOn(ObjectBuiltin(items) as object, ITERATOR);
  for (let index = 0; ; index++) {
    const step = callOn(iterator, "next");
    if (get(step, "done")) return;
    const item: unknown = get(step, "value");
    const list = groupOf(keyOf(item, index));
    put(list, list.length, item);
  }
}

function groupInObject(items: Iterable<unknown>, keyOf: KeyOf): object {
  const groups = create(null) as Record<string, unknown[] | undefined>;
  group(items, keyOf, (key) => {
    const list = groups[key as string] ?? [];
    put(groups, key as string, list);
    return list;
  });
  return groups;
}

function groupInMap(items: Iterable<unknown>, keyOf: KeyOf): Map<unknown, unknown[]> {
  const groups = new MapBuiltin<unknown, unknown[]>();
  group(items, keyOf, (key) => {
    const list = mapGet(groups, key) ?? [];
    mapSet(groups, key, list);
    return list;
  });
  return groups;
}

export function installEs2024(): void {
  if (!("withResolvers" in PromiseBuiltin)) install(PromiseBuiltin, "withResolvers", withResolvers);
  if (!("groupBy" in Object)) install(Object, "groupBy", groupInObject);
  if (!("groupBy" in Map)) install(Map, "groupBy", groupInMap);
}
