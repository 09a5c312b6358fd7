import { textHeld, spellHeld, TEXT_MARK } from "./read/held";
import type { ParsedHistory } from "./read/history";
import type { KeyValueInput } from "../laws/linearizability/index";
import { shorten } from "./report/words";
import type { AnyOperation } from "./judged-part";

/** The maximum length of a displayed state or bar label. Longer text would crowd out everything else. */
export const SHOWN_MAX = 80;
/** The number of characters kept from each end of a string. This is more than is ever displayed. */
const KEPT = 100;

/** The two ends of a growing string. A key may get 100,000 appends, so the whole string isn't stored. */
class Ends {
  private head: string;
  private tail: string;
  private length: number;

  constructor(text: string) {
    this.head = text.slice(0, KEPT);
    this.tail = text.slice(-KEPT);
    this.length = text.length;
  }

  append(text: string): void {
    if (this.head.length < KEPT) this.head = (this.head + text.slice(0, KEPT)).slice(0, KEPT);
    this.tail = (this.tail + text.slice(-KEPT)).slice(-KEPT);
    this.length += text.length;
  }

  /** Returns the string in quotes. A long string has an ellipsis in the middle. */
  quote(): string {
    if (this.length <= KEPT) return JSON.stringify(this.head);
    return `${JSON.stringify(this.head).slice(0, -1)}…${JSON.stringify(this.tail).slice(1)}`;
  }
}

/** Formats the value of a get or a put. A long string is reduced to its two ends. */
export function heldEnds(state: string): string {
  return state.startsWith(TEXT_MARK) ? new Ends(state.slice(TEXT_MARK.length)).quote() : spellHeld(state);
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
  let ends = new Ends("");
  let shown = ends.quote();
  return inputs.map(({ op, value }) => {
    if (op === "put") {
      ends = new Ends(textHeld(value) ?? "");
      shown = shorten(heldEnds(value), SHOWN_MAX);
    } else if (op === "append") {
      ends.append(value);
      shown = shorten(ends.quote(), SHOWN_MAX);
    }
    return shown;
  });
}
