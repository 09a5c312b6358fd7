/** The key/value store as a model for the linearizability check, and what the checker knows about it. */
import type { Insight } from "./insight";
import { KeyValueAutomaton } from "./key-value-automaton";
import type { Model } from "./model";
import type { KeyValueInput, KeyValueOutput } from "./model-operations";

const quoted = (text: string): string => JSON.stringify(text);

/** `get("x") → "ab"`, where `show` tells what a key holds. */
export function tellKeyValue(
  { op, key, value }: KeyValueInput,
  output: KeyValueOutput | undefined,
  show: (held: string) => string = quoted,
): string {
  if (op === "get") return `get(${key}) → ${output === undefined ? "?" : show(output)}`;
  return `${op}(${key}, ${op === "put" ? show(value) : quoted(value)})`;
}

/**
 * The store of lab 3, a key at a time. A key that was never written holds `""`. What is put there holds `mark` and the
 * text behind it, or else, where the mark isn't `""`, something that doesn't begin so and is no text: nothing is appended
 * to that. A get of a key that was never written may answer `""` or the empty text.
 */
export function keyValueStore(mark: string): Model<KeyValueInput, KeyValueOutput, string> {
  return {
    name: "key/value store",
    initial: "",
    partOf: ({ key }) => key,
    step(state, { op, value }, output) {
      if (op === "put") return value;
      if (op === "append") return state === "" ? mark + value : state.startsWith(mark) ? state + value : undefined;
      const isRight = output === undefined || output === state || (state === "" && output === mark);
      return isRight ? state : undefined;
    },
    tell: tellKeyValue,
  };
}

/**
 * Appends only lengthen a text, and a put begins a new one: so a get's answer says how it came about.
 *
 * @param mark as for {@link keyValueStore}
 * @param hasOnlyTexts whether all that is put is texts, so that an append is always right
 */
export function keyValueStoreInsight(
  mark: string,
  hasOnlyTexts: boolean,
): Insight<KeyValueInput, KeyValueOutput, string> {
  return {
    observes: ({ op }) => op === "get",
    canReach: (state, _, output) => output.startsWith(state),
    mayReopen: ({ op }) => op === "put",
    reopens: ({ op, value }, _, output) => op === "put" && output.startsWith(value),
    isAlwaysRight: ({ op }) => op === "put" || (op === "append" && hasOnlyTexts),
    forgets: ({ op }) => op === "put",
    // A write whose text isn't in the answer came before the last put that the answer shows, or after the get. An append
    // needs a text: any put may have made one of what was none.
    mayMatter(write, { op }, output) {
      if (write.op === "get") return false;
      if (op === "get") return output !== undefined && output.includes(write.value);
      return op === "append" && !hasOnlyTexts && write.op === "put";
    },
    automaton: (operations) => new KeyValueAutomaton(operations, mark, hasOnlyTexts),
  };
}

/** The store as the law of lab 3 judges it: it holds texts, and they stand for themselves. */
export const keyValue = keyValueStore("");
export const keyValueInsight = keyValueStoreInsight("", true);
