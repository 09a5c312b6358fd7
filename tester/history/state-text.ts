/**
 * Formats the value that a key or register holds at each point of a history, for the report of `raftlab check-history`.
 * Long values are shortened to their two ends.
 */
import { textOfState, formatState, TEXT_MARK } from "./read/key-state";
import type { ParsedHistory } from "./read/history";
import type { KeyValueInput } from "../laws/linearizability/model-operations";
import { shorten } from "./views/words";
import type { AnyOperation } from "./judged-part";

/** The maximum length of a displayed state or bar label. Longer text would crowd out everything else. */
export const DISPLAY_MAX = 80;
/** The number of characters kept from each end of a string. This is more than is ever displayed. */
const END_LENGTH = 100;

/** Drops the middle of a long string. A key may get 100,000 appends, so the whole string isn't stored. */
function dropMiddle(text: string): string {
  return text.length <= 2 * END_LENGTH ? text : text.slice(0, END_LENGTH) + text.slice(-END_LENGTH);
}

/** Returns a string in quotes. A long string has an ellipsis in the middle. */
function quoteEnds(text: string): string {
  if (text.length <= END_LENGTH) return JSON.stringify(text);
  const head = text.slice(0, END_LENGTH);
  const tail = text.slice(-END_LENGTH);
  return `${JSON.stringify(head).slice(0, -1)}…${JSON.stringify(tail).slice(1)}`;
}

/** Formats the value of a get or a put. A long string is reduced to its two ends. */
export function formatValueEnds(state: string): string {
  return state.startsWith(TEXT_MARK) ? quoteEnds(state.slice(TEXT_MARK.length)) : formatState(state);
}

export function formatInitialState({ name, model }: ParsedHistory): string {
  return name === "key-value" ? JSON.stringify(textOfState(model.initial)) : model.initial;
}

/** Returns a short form of a key's or register's value after each operation in `order`. */
export function formatStatesAfter(history: ParsedHistory, order: readonly AnyOperation[]): string[] {
  if (history.name === "key-value") return formatKeyStates(order.map(({ input }) => input as KeyValueInput));
  let state = history.model.initial;
  return order.map(({ input, output }) => {
    state = history.model.step(state, input, output) ?? state;
    return shorten(state, DISPLAY_MAX);
  });
}

function formatKeyStates(inputs: readonly KeyValueInput[]): string[] {
  let ends = "";
  let text = quoteEnds(ends);
  return inputs.map(({ op, value }) => {
    if (op === "put") {
      ends = dropMiddle(textOfState(value) ?? "");
      text = shorten(formatValueEnds(value), DISPLAY_MAX);
    } else if (op === "append") {
      ends = dropMiddle(ends + value);
      text = shorten(quoteEnds(ends), DISPLAY_MAX);
    }
    return text;
  });
}
