import type { Stream } from "../sim/random";
import type { NetworkProfile } from "./profile";

/** The random draws for one message. */
export interface Fate {
  lost: boolean;
  /** From sending to arrival, µs; for a lost message, to the instant at which it is known to be lost. */
  delayUs: number;
  /** From sending to the arrival of a second copy; `undefined` for none. */
  copyDelayUs: number | undefined;
  /** From sending until the caller learns that the server is unreachable: a draw in [0, `unreachableMaxUs`]. */
  unreachableUs: number;
}

/**
 * Draws the fate of a message. It depends only on the seed, the link, and the message's number on that link. Every draw
 * is made even if it isn't used, so that a change of profile or an edit of one message leaves all others as they were
 * (docs/internals/determinism.md#randomness).
 */
export function fateOf(profile: NetworkProfile, unreachableMaxUs: number, dice: Stream): Fate {
  const ordinaryUs = dice.int(profile.minUs, profile.maxUs);
  const lost = dice.chance(profile.losePpm);
  const long = dice.chance(profile.longPpm);
  const longUs = dice.int(0, profile.longUs);
  const duplicated = dice.chance(profile.duplicatePpm);
  const duplicateUs = dice.int(1, Math.max(1, profile.duplicateWithinUs));
  const unreachableUs = dice.int(0, unreachableMaxUs);
  const delayUs = ordinaryUs + (long ? longUs : 0);
  return { lost, delayUs, copyDelayUs: duplicated && !lost ? delayUs + duplicateUs : undefined, unreachableUs };
}
