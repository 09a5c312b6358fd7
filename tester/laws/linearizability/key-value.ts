/**
 * The model of a key/value store for the linearizability checker, and the hints that speed up its search.
 *
 * It is in the tester and not in a lab, because `check-history` and the diagnosis use it too.
 */
import type { SearchHints } from "./search-hints";
import { KeyValueAutomaton } from "./key-value-automaton";
import type { Model } from "./model";
import type { KeyValueInput, KeyValueOutput } from "./model-operations";

const quote = (text: string): string => JSON.stringify(text);

/** Formats an operation, such as `get("x") → "ab"`. `show` formats a stored value. */
export function formatKeyValue(
  { op, key, value }: KeyValueInput,
  output: KeyValueOutput | undefined,
  show: (held: string) => string = quote,
): string {
  if (op === "get") return `get(${key}) → ${output === undefined ? "?" : show(output)}`;
  return `${op}(${key}, ${op === "put" ? show(value) : quote(value)})`;
}

/**
 * The model of Lab 3's store, for one key. An unwritten key has the state `""`. A string value is stored with the
 * prefix `mark`. If `mark` isn't empty, a state without that prefix is a value of another type, and appending to it is
 * invalid. A get of an unwritten key may return `""` or the marked empty string.
 */
export function keyValueStore(mark: string): Model<KeyValueInput, KeyValueOutput, string> {
  return {
    initial: "",
    partOf: ({ key }) => key,
    step(state, { op, value }, output) {
      if (op === "put") return value;
      if (op === "append") return state === "" ? mark + value : state.startsWith(mark) ? state + value : undefined;
      const isRight = output === undefined || output === state || (state === "" && output === mark);
      return isRight ? state : undefined;
    },
    tell: formatKeyValue,
  };
}

/**
 * Returns the search hints for the store. An append only extends a value and a put overwrites the value, so a get's
 * result reveals which writes came before the get.
 *
 * @param mark see {@link keyValueStore}
 * @param hasOnlyTexts whether every put writes a string, so that an append is always valid
 */
export function keyValueStoreHints(
  mark: string,
  hasOnlyTexts: boolean,
): SearchHints<KeyValueInput, KeyValueOutput, string> {
  return {
    observes: ({ op }) => op === "get",
    canReach: (state, _, output) => output.startsWith(state),
    mayReopen: ({ op }) => op === "put",
    reopens: ({ op, value }, _, output) => op === "put" && output.startsWith(value),
    isAlwaysRight: ({ op }) => op === "put" || (op === "append" && hasOnlyTexts),
    forgets: ({ op }) => op === "put",
    // If a get's result lacks a write's value, the write came before the last visible put or after the get. If some
    // values aren't strings, a put also matters to an append, because it may have stored the string that the append
    // needs.
    mayMatter(write, { op }, output) {
      if (write.op === "get") return false;
      if (op === "get") return output !== undefined && output.includes(write.value);
      return op === "append" && !hasOnlyTexts && write.op === "put";
    },
    automaton: (operations) => new KeyValueAutomaton(operations, mark, hasOnlyTexts),
  };
}

/** The store that Lab 3's law checks. All values are plain strings, with no mark. */
export const keyValue = keyValueStore("");
export const keyValueHints = keyValueStoreHints("", true);
