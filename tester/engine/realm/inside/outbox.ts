/** The effects of the event under way, as the host will read them. */
import { slice } from "./builtins";
import type { Effect } from "../mailbox";
import { EFFECT_COUNT_MAX, EFFECTS_MAX, encode } from "../wire";
import { endSteps } from "./steps";

const OVERFULL: Effect = [
  "throw",
  "misuse",
  "the effects of one event came to more than 64 million characters",
  "",
  undefined,
  undefined,
];

/** The effects since the last collection, one after another. */
let text = "";
let isFull = false;
/** Effects so far. */
let count = 0;
/** The kind of the first effect since {@link beginWatch} that is no mere word of the submission's; "" for none. */
let firstSeen = "";

/** Appends one effect. */
export function emit(...effect: Effect): void {
  if (isFull) return;
  if (firstSeen === "" && effect[0] !== "log" && effect[0] !== "throw") firstSeen = effect[0];
  const encoded = encode(effect);
  isFull = text.length + encoded.length > EFFECTS_MAX;
  // The host stops at fewer: a loop that makes them for ever would only fill the memory.
  if (isFull || ++count > EFFECT_COUNT_MAX) endSteps();
  text += isFull ? encode(OVERFULL) : encoded;
}

/** Takes all effects out. */
export function takeEffects(): string {
  const taken = text;
  text = "";
  isFull = false;
  count = 0;
  return taken;
}

/** A place in the outbox to which {@link cutBack} can go back. */
export function markEffects(): number {
  return text.length;
}

/** Drops the effects that came after `mark`. */
export function cutBack(mark: number): void {
  text = slice(text, 0, mark);
}

/** From now on, {@link seenFirst} tells which kind of effect came first. */
export function beginWatch(): void {
  firstSeen = "";
}

export function seenFirst(): string {
  return firstSeen;
}
