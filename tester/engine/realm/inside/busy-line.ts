/** Records which line of the submission sets the timers or sends the RPCs during a busy second. */
import { ErrorBuiltin, floor } from "./builtins";
import { currentTimeUs } from "./clock";
import { framesOf } from "./thrown";

/** Sampling starts after this many timers and RPCs in one second of virtual time. Quieter seconds don't need a sample. */
const SAMPLE_AT = 100;
/** The maximum number of further timers and RPCs to try. Some have no stack, such as an interval that repeats. */
const TRIED = 20;

let secondEndsUs = 0;
let count = 0;
let frames = "";
let isFound = false;

/** Counts a timer or RPC, and samples the submission's stack. That takes microseconds, so it keeps one sample per second. */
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
