/** Interprets a history's events as operations on a key/value store. */
import { formatKeyValue, keyValueStore, keyValueStoreHints } from "../../laws/linearizability/key-value";
import type { KeyValueInput, KeyValueOutput } from "../../laws/linearizability/model-operations";
import type { Operation } from "../../laws/linearizability/operation";
import type { HistoryEvent } from "./event";
import { encodeState, formatState, textOfState, TEXT_MARK } from "./key-state";
import { canonicalForm } from "./value";
import type { Vocabulary } from "./vocabulary";

function inputOf({ f, key, value }: HistoryEvent): KeyValueInput | string {
  const op = f as KeyValueInput["op"];
  if (key === undefined || key.kind === "nil") return `calls ${op} without a key`;
  if (op === "get") return { op, key: canonicalForm(key), value: "" };
  if (value === undefined) return `calls ${op} without a value to ${op}`;
  if (op === "put") return { op, key: canonicalForm(key), value: encodeState(value) };
  return value.kind === "text"
    ? { op, key: canonicalForm(key), value: value.text }
    : "calls append without a string to append";
}

function outputOf({ value }: HistoryEvent, { op, value: writtenValue }: KeyValueInput): { output: string } | string {
  if (op === "get") {
    return value === undefined ? "completes a get but doesn't say what value was read" : { output: encodeState(value) };
  }
  // Many clients report `nil` as the result of a write, so accept that as well as the written value.
  const isSame =
    value === undefined ||
    value.kind === "nil" ||
    encodeState(value) === (op === "put" ? writtenValue : TEXT_MARK + writtenValue);
  return isSame
    ? { output: "" }
    : `completes ${op === "put" ? "a put" : "an append"} with a different value than its invocation`;
}

/** The operations of Lab 3's clerks: get, put and append. Unlike in Lab 3, a put's value needn't be a string. */
export const keyValueVocabulary: Vocabulary<KeyValueInput, KeyValueOutput> = {
  name: "key-value",
  model: { ...keyValueStore(TEXT_MARK), tell: (input, output) => formatKeyValue(input, output, formatState) },
  hintsOf(operations) {
    const hasOnlyTexts = operations.every(({ input }) => input.op !== "put" || textOfState(input.value) !== undefined);
    return keyValueStoreHints(TEXT_MARK, hasOnlyTexts);
  },
  functions: ["get", "put", "append"],
  inputOf,
  outputOf,
};

/**
 * Converts the operations' values to plain strings, as Lab 3's linearizability law expects them.
 *
 * @returns undefined if any value isn't a string
 */
export function plainTexts(
  operations: readonly Operation<KeyValueInput, KeyValueOutput>[],
): Operation<KeyValueInput, KeyValueOutput>[] | undefined {
  const plain: Operation<KeyValueInput, KeyValueOutput>[] = [];
  for (const each of operations) {
    const { input, output } = each;
    const value = input.op === "put" ? textOfState(input.value) : input.value;
    const seen = input.op === "get" && output !== undefined ? textOfState(output) : output;
    if (value === undefined || (output !== undefined && seen === undefined)) return undefined;
    plain.push({ ...each, input: { ...input, value }, output: seen });
  }
  return plain;
}
