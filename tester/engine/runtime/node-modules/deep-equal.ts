/** Compares values by the rules that Node documents for `assert.deepEqual` and `assert.deepStrictEqual`. */

export function isLooselyEqual(a: unknown, b: unknown): boolean {
  // oxlint-disable-next-line eqeqeq -- this is what assert.equal means
  return a == b || Object.is(a, b);
}

export function isObject(value: unknown): value is Record<PropertyKey, unknown> {
  return typeof value === "object" && value !== null;
}

function tagOf(value: object): string {
  return Object.prototype.toString.call(value);
}

function isEnumerable(value: object, key: PropertyKey): boolean {
  return Object.prototype.propertyIsEnumerable.call(value, key);
}

const WRAPPERS = [Date, Number, String, Boolean, BigInt, Symbol];

/** Returns a primitive that stands for the state of a built-in object that its enumerable properties don't show. */
function innerValueOf(value: object): unknown {
  if (Array.isArray(value)) return value.length;
  if (value instanceof Map || value instanceof Set) return value.size;
  if (value instanceof RegExp) return `${String(value)} ${value.lastIndex}`;
  if (value instanceof Error) return JSON.stringify([value.name, value.message]);
  if (value instanceof ArrayBuffer) return new Uint8Array(value).join();
  if (value instanceof DataView) return new Uint8Array(value.buffer, value.byteOffset, value.byteLength).join();
  return WRAPPERS.some((wrapper) => value instanceof wrapper) ? value.valueOf() : undefined;
}

type Collection = Map<unknown, unknown> | Set<unknown>;

class Comparison {
  /** The pairs that are being compared. A pair that comes up again is part of a cycle, and counts as equal. */
  private readonly open: [object, object][] = [];

  constructor(private readonly mode: "strict" | "loose") {}

  equal(a: unknown, b: unknown): boolean {
    if (Object.is(a, b)) return true;
    if (!isObject(a) && !isObject(b)) return this.mode === "loose" && isLooselyEqual(a, b);
    if (!isObject(a) || !isObject(b)) return false;
    if (this.open.some(([left, right]) => left === a && right === b)) return true;
    this.open.push([a, b]);
    const isEqual = this.sameKind(a, b) && this.sameProperties(a, b) && this.sameContents(a, b);
    this.open.pop();
    return isEqual;
  }

  private sameKind(a: object, b: object): boolean {
    if (this.mode === "strict" && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
    return tagOf(a) === tagOf(b) && Object.is(innerValueOf(a), innerValueOf(b));
  }

  private keysOf(value: object): PropertyKey[] {
    const symbols = this.mode === "strict" ? Object.getOwnPropertySymbols(value) : [];
    return [...Object.keys(value), ...symbols.filter((key) => isEnumerable(value, key))];
  }

  private sameProperties(a: Record<PropertyKey, unknown>, b: Record<PropertyKey, unknown>): boolean {
    const keys = this.keysOf(a);
    if (keys.length !== this.keysOf(b).length) return false;
    return keys.every((key) => isEnumerable(b, key) && this.equal(a[key], b[key]));
  }

  private sameContents(a: object, b: object): boolean {
    if (a instanceof Error)
      return ["cause", "errors"].every((key) => this.equal(Reflect.get(a, key), Reflect.get(b, key)));
    return a instanceof Map || a instanceof Set ? this.sameEntries(a as Collection, b as Collection) : true;
  }

  /** Pairs off the entries in any order. Those with identical keys go first, which usually leaves nothing to search. */
  private sameEntries(a: Collection, b: Collection): boolean {
    const unpaired = new Map(b.entries());
    const rest = [...a.entries()].filter(
      ([key, value]) => !(unpaired.has(key) && this.equal(value, unpaired.get(key)) && unpaired.delete(key)),
    );
    return rest.every((entry) => {
      for (const other of unpaired) if (this.equal(entry, other)) return unpaired.delete(other[0]);
      return false;
    });
  }
}

export function isDeepEqual(a: unknown, b: unknown): boolean {
  return new Comparison("loose").equal(a, b);
}

export function isDeepStrictEqual(a: unknown, b: unknown): boolean {
  return new Comparison("strict").equal(a, b);
}
