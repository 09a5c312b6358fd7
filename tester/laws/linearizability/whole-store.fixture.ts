import { imul } from "./hash";
import type { SearchHints } from "./search-hints";
import { keyValue, keyValueHints, formatKeyValue } from "./key-value";
import { type KeyValueInput, type KeyValueOutput } from "./model-operations";
import type { Model } from "./model";

/** The value of each key, as an index into {@link WholeStore.values}. */
type StoreState = Int32Array;

/**
 * The key/value store as a single object whose state is the whole map. It is far slower than checking each key
 * separately, and exists only for comparison. Equal maps get the same state number within one instance.
 */
export class WholeStore implements Model<KeyValueInput, KeyValueOutput, number> {
  readonly initial = 0;
  readonly tell = formatKeyValue;
  private readonly keys: ReadonlyMap<string, number>;
  private readonly values: string[] = [""];
  private readonly valueIds = new Map<string, number>([["", 0]]);
  private readonly rows: StoreState[];
  /** State numbers, grouped by hash. */
  private readonly ids = new Map<number, number[]>();
  private readonly hashes: number[] = [0];

  /** The histories may use only these keys. */
  constructor(keys: Iterable<string>) {
    this.keys = new Map([...new Set(keys)].map((key, i) => [key, i]));
    this.rows = [new Int32Array(this.keys.size)];
    this.ids.set(0, [0]);
  }

  partOf(): string {
    return "";
  }

  step(state: number, input: KeyValueInput, output: KeyValueOutput | undefined): number | undefined {
    const key = this.keys.get(input.key)!;
    const id = this.rows[state][key];
    const before = this.values[id];
    const after = keyValue.step(before, input, output);
    if (after === undefined) return undefined;
    return after === before ? state : this.with(state, key, after);
  }

  /** Returns the value of a key in a state. */
  valueOf(state: number, key: string): string {
    return this.values[this.rows[state][this.keys.get(key)!]];
  }

  private with(state: number, key: number, value: string): number {
    const valueId = this.idOf(value);
    const hash = this.hashes[state] ^ hashOf(key, this.rows[state][key]) ^ hashOf(key, valueId);
    const row = this.rows[state].slice();
    row[key] = valueId;
    const alike = this.ids.get(hash) ?? [];
    const known = alike.find((id) => this.rows[id].every((each, i) => each === row[i]));
    if (known !== undefined) return known;
    const id = this.rows.push(row) - 1;
    this.hashes.push(hash);
    this.ids.set(hash, [...alike, id]);
    return id;
  }

  private idOf(value: string): number {
    let id = this.valueIds.get(value);
    if (id === undefined) {
      id = this.values.push(value) - 1;
      this.valueIds.set(value, id);
    }
    return id;
  }
}

/** Returns 0 for a key that was never written, so that the empty map's hash is 0. */
function hashOf(key: number, valueId: number): number {
  if (valueId === 0) return 0;
  let h = imul(key + 1, 0x9e3779b1) ^ imul(valueId, 0x85ebca6b);
  h = imul(h ^ (h >>> 15), 0x2c1b3c6d);
  return h ^ (h >>> 13);
}

/** Applies {@link keyValueHints} to the value of each operation's key. */
export function wholeStoreHints(store: WholeStore): SearchHints<KeyValueInput, KeyValueOutput, number> {
  const isSame = (a: KeyValueInput, b: KeyValueInput) => a.key === b.key;
  return {
    observes: keyValueHints.observes,
    canReach: (state, get, output) => keyValueHints.canReach(store.valueOf(state, get.key), get, output),
    mayReopen: keyValueHints.mayReopen,
    reopens: (write, get, output) => isSame(write, get) && keyValueHints.reopens(write, get, output),
    isAlwaysRight: keyValueHints.isAlwaysRight,
    // A put overwrites only its own key, not the whole state.
    forgets: () => false,
    mayMatter: (write, get, output) => isSame(write, get) && keyValueHints.mayMatter(write, get, output),
  };
}
