/**
 * When a submission sets many timers or sends many RPCs within one second, records the source line that is responsible.
 */
import { ErrorBuiltin, floor } from "./builtins";
import { currentTimeUs } from "./clock";
import { framesOf } from "./thrown";

/**
 * Sampling starts after this many timers and RPCs in one second of virtual time. Quieter seconds don't need a sample.
 */
const SAMPLE_AT = 100;
/** How many more timers and RPCs to try if a sample has no stack, as happens when an interval rearms itself. */
const TRIED = 20;

let secondEndsUs = 0;
let count = 0;
let frames = "";
let isFound = false;

/**
 * Counts a timer or RPC, and samples the submission's stack. Sampling is slow, so we take only one stack per second.
 */
export function sampleBusyStack(known = ""): void {
  if (currentTimeUs() >= secondEndsUs) {
    secondEndsUs = (floor(currentTimeUs() / 1_000_000) + 1) * 1_000_000;
    count = 0;
    isFound = false;
  }
  if (++count < SAMPLE_AT || isFound || count > SAMPLE_AT + TRIED) return;
  const seen = known === "" ? framesOf(new ErrorBuiltin()) : known;
  if (seen === "") return;
  frames = seen;
  isFound = true;
}

/** Returns the stack sampled in the last busy second, or "" if there was none. */
export function busyFrames(): string {
  return frames;
}
