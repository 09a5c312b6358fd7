/**
 * Encodes the value that a key holds as a state of the linearizability checker's key/value model. A string gets a
 * prefix; any other value uses its canonical form.
 */
import { spell, type Value } from "./value";

/** The prefix of a string. No other value's canonical form starts with it. */
export const TEXT_MARK = '"';
/** The state of a key that was never written, or holds `nil`. */
const NOTHING = "";

export function encodeHeld(value: Value): string {
  if (value.kind === "nil") return NOTHING;
  return value.kind === "text" ? TEXT_MARK + value.text : spell(value);
}

/** Returns the string in a state, "" for an unwritten key, and undefined for any other value. */
export function textHeld(state: string): string | undefined {
  if (state === NOTHING) return "";
  return state.startsWith(TEXT_MARK) ? state.slice(TEXT_MARK.length) : undefined;
}

export function spellHeld(state: string): string {
  if (state === NOTHING) return "nil";
  return state.startsWith(TEXT_MARK) ? JSON.stringify(state.slice(TEXT_MARK.length)) : state;
}
