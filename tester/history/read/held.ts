/** What a key of a key/value history holds, as a state of the model: a text behind a mark, another value as it is spelled. */
import { spell, type Value } from "./value";

/** No other value's spelling begins so. */
export const TEXT_MARK = '"';
/** A key that was never written, or holds `nil`. */
const NOTHING = "";

export function held(value: Value): string {
  if (value.kind === "nil") return NOTHING;
  return value.kind === "text" ? TEXT_MARK + value.text : spell(value);
}

/** The text that a key holds; one that was never written reads as the empty text. @returns `undefined` for other values */
export function textHeld(state: string): string | undefined {
  if (state === NOTHING) return "";
  return state.startsWith(TEXT_MARK) ? state.slice(TEXT_MARK.length) : undefined;
}

/** What a key holds, for people. */
export function spellHeld(state: string): string {
  if (state === NOTHING) return "nil";
  return state.startsWith(TEXT_MARK) ? JSON.stringify(state.slice(TEXT_MARK.length)) : state;
}
