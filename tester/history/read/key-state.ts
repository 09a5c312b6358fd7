/**
 * Encodes the value that a key holds as a state of the linearizability checker's key/value model. A string gets a
 * prefix; any other value uses its canonical form.
 */
import { canonicalForm, type Value } from "./value";

/** The prefix of a string. No other value's canonical form starts with it. */
export const TEXT_MARK = '"';
/** The state of a key that was never written, or holds `nil`. */
const UNWRITTEN = "";

export function encodeState(value: Value): string {
  if (value.kind === "nil") return UNWRITTEN;
  return value.kind === "text" ? TEXT_MARK + value.text : canonicalForm(value);
}

/** Returns the string in a state, "" for an unwritten key, and undefined for any other value. */
export function textOfState(state: string): string | undefined {
  if (state === UNWRITTEN) return "";
  return state.startsWith(TEXT_MARK) ? state.slice(TEXT_MARK.length) : undefined;
}

export function formatState(state: string): string {
  if (state === UNWRITTEN) return "nil";
  return state.startsWith(TEXT_MARK) ? JSON.stringify(state.slice(TEXT_MARK.length)) : state;
}
