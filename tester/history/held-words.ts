/**
 * Formats the value that a key or register holds at each point of a history, for the report of `raftlab check-history`.
 * Long values are shortened to their two ends.
 */
import { textHeld, spellHeld, TEXT_MARK } from "./read/held";
import type { ParsedHistory } from "./read/history";
import type { KeyValueInput } from "../laws/linearizability/model-operations";
import { shorten } from "./views/words";
import type { AnyOperation } from "./judged-part";

/** The maximum length of a displayed state or bar label. Longer text would crowd out everything else. */
export const SHOWN_MAX = 80;
/** The number of characters kept from each end of a string. This is more than is ever displayed. */
const KEPT = 100;

/** Drops the middle of a long string. A key may get 100,000 appends, so the whole string isn't stored. */
function endsOf(text: string): string {
  return text.length <= 2 * KEPT ? text : text.slice(0, KEPT) + text.slice(-KEPT);
}

/** Returns a string in quotes. A long string has an ellipsis in the middle. */
function quoteEnds(text: string): string {
  if (text.length <= KEPT) return JSON.stringify(text);
  const head = text.slice(0, KEPT);
  const tail = text.slice(-KEPT);
  return `${JSON.stringify(head).slice(0, -1)}…${JSON.stringify(tail).slice(1)}`;
}

/** Formats the value of a get or a put. A long string is reduced to its two ends. */
export function heldEnds(state: string): string {
  return state.startsWith(TEXT_MARK) ? quoteEnds(state.slice(TEXT_MARK.length)) : spellHeld(state);
}

export function holdsAtFirst({ name, model }: ParsedHistory): string {
  return name === "key-value" ? JSON.stringify(textHeld(model.initial)) : model.initial;
}

/** Returns a short form of a key's or register's value after each operation in `order`. */
export function holdsAfter(history: ParsedHistory, order: readonly AnyOperation[]): string[] {
  if (history.name === "key-value") return keyHolds(order.map(({ input }) => input as KeyValueInput));
  let state = history.model.initial;
  return order.map(({ input, output }) => {
    state = history.model.step(state, input, output) ?? state;
    return shorten(state, SHOWN_MAX);
  });
}

function keyHolds(inputs: readonly KeyValueInput[]): string[] {
  let ends = "";
  let shown = quoteEnds(ends);
  return inputs.map(({ op, value }) => {
    if (op === "put") {
      ends = endsOf(textHeld(value) ?? "");
      shown = shorten(heldEnds(value), SHOWN_MAX);
    } else if (op === "append") {
      ends = endsOf(ends + value);
      shown = shorten(quoteEnds(ends), SHOWN_MAX);
    }
    return shown;
  });
}
