import { textHeld, spellHeld, TEXT_MARK } from "./read/held";
import type { ParsedHistory } from "./read/history";
import type { KeyValueInput } from "../laws/linearizability/model-operations";
import { shorten } from "./report/words";
import type { AnyOperation } from "./judged-part";

/** More of a state or of a bar's label than this hides the rest. */
export const MOST_SHOWN = 80;
/** So much of either end of a text is kept, which is more than is shown of it. */
const KEPT = 100;

/** A text that grows, by its ends: a key may be appended to a hundred thousand times. */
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

  /** In quotes; of a long one, both ends. */
  spelled(): string {
    if (this.length <= KEPT) return JSON.stringify(this.head);
    return `${JSON.stringify(this.head).slice(0, -1)}…${JSON.stringify(this.tail).slice(1)}`;
  }
}

/** What a get saw or a put left; of a long text, both ends. */
export function heldEnds(state: string): string {
  return state.startsWith(TEXT_MARK) ? new Ends(state.slice(TEXT_MARK.length)).spelled() : spellHeld(state);
}

/** What a part holds at first. */
export function holdsAtFirst({ name, model }: ParsedHistory): string {
  return name === "key-value" ? JSON.stringify(textHeld(model.initial)) : model.initial;
}

/** What a part holds after each operation of an order, in a few words. */
export function holdsAfter(history: ParsedHistory, order: readonly AnyOperation[]): string[] {
  if (history.name === "key-value") return keyHolds(order.map(({ input }) => input as KeyValueInput));
  let state = history.model.initial;
  return order.map(({ input, output }) => {
    state = history.model.step(state, input, output) ?? state;
    return shorten(state, MOST_SHOWN);
  });
}

function keyHolds(inputs: readonly KeyValueInput[]): string[] {
  let ends = new Ends("");
  let shown = ends.spelled();
  return inputs.map(({ op, value }) => {
    if (op === "put") {
      ends = new Ends(textHeld(value) ?? "");
      shown = shorten(heldEnds(value), MOST_SHOWN);
    } else if (op === "append") {
      ends.append(value);
      shown = shorten(ends.spelled(), MOST_SHOWN);
    }
    return shown;
  });
}
