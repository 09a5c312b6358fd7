/**
 * Collects the effects of the current event (sends, saves, timers, prints and so on) inside the realm, until the tester
 * reads them.
 */
import { bare } from "./builtins";
import type { Effect } from "../mailbox";
import type { NodeWarning, RawWarning } from "../node-warnings";
import { EFFECT_COUNT_MAX, EFFECTS_MAX } from "../wire";
import { endSteps } from "./steps";

const OVERFULL: Effect = [
  "throw",
  "misuse",
  "this server sent, saved or printed more than 64 million characters in one event",
  "",
  undefined,
  undefined,
];

/** The first {@link count} elements are the effects since the last collection. */
export const outbox = bare<Effect | RawWarning>();
let count = 0;
/** The total length of the effects' strings. */
let size = 0;

export function emit(...effect: Effect): void {
  if (size > EFFECTS_MAX) return;
  for (let i = 1; i < effect.length; i++) {
    const field = effect[i];
    if (typeof field === "string") size += field.length;
  }
  outbox[count++] = size > EFFECTS_MAX ? OVERFULL : effect;
  // The host will end the run at these limits anyway, so stop the submission now, before its effects fill the memory.
  if (size > EFFECTS_MAX || count > EFFECT_COUNT_MAX) endSteps();
}

/**
 * Emits an `arm` effect faster than {@link emit} would. In a program that polls, most turns do nothing but set a timer.
 */
export function emitArm(timer: number, delayUs: number): void {
  if (size > EFFECTS_MAX) return;
  outbox[count++] = ["arm", timer, delayUs];
  if (count > EFFECT_COUNT_MAX) endSteps();
}

/** A warning travels with the effects, but the host never sees it as one, so it changes no trace. */
export function emitWarning(kind: NodeWarning, frames: string): void {
  outbox[count++] = ["warning", kind, frames];
}

/** Returns the number of effects, and resets the count. The effects stay in the outbox until they are overwritten. */
export function takeEffects(): number {
  const taken = count;
  size = 0;
  count = 0;
  return taken;
}

/** Returns the current position in the outbox, for {@link dropEffectsAfter}. */
export function markEffects(): number {
  return count;
}

export function dropEffectsAfter(mark: number): void {
  count = mark;
}

/** Returns the kind of the first effect after `mark` that is not a print, a warning or an error, or "". */
export function firstSideEffectAfter(mark: number): string {
  for (let i = mark; i < count; i++) {
    const kind = outbox[i]![0];
    if (kind !== "log" && kind !== "warning" && kind !== "throw") return kind;
  }
  return "";
}
