import type { Stream } from "../sim/random";
import type { NetworkProfile } from "./profile";

/** The random outcome for one message: its delay, and whether it is lost or duplicated. */
export interface Fate {
  lost: boolean;
  /** The time from sending to arrival, in µs. For a lost message, the time until the loss is detected. */
  delayUs: number;
  /** The time from sending until a duplicate arrives, or undefined if there is no duplicate. */
  copyDelayUs: number | undefined;
  /** The time from sending until the caller learns that the server is unreachable, in [0, `unreachableMaxUs`]. */
  unreachableUs: number;
}

/**
 * Generates a message's fate, which depends only on the seed, the link, and the message's number on that link. Every
 * random value is generated even if it isn't used, so changing the profile or editing one message doesn't affect other
 * messages (docs/internals/determinism.md#randomness).
 */
export function drawFate(profile: NetworkProfile, unreachableMaxUs: number, rng: Stream): Fate {
  const ordinaryUs = rng.int(profile.minUs, profile.maxUs);
  const lost = rng.chance(profile.losePpm);
  const long = rng.chance(profile.longPpm);
  const longUs = rng.int(0, profile.longUs);
  const duplicated = rng.chance(profile.duplicatePpm);
  const duplicateUs = rng.int(1, Math.max(1, profile.duplicateWithinUs));
  const unreachableUs = rng.int(0, unreachableMaxUs);
  const delayUs = ordinaryUs + (long ? longUs : 0);
  return { lost, delayUs, copyDelayUs: duplicated && !lost ? delayUs + duplicateUs : undefined, unreachableUs };
}
