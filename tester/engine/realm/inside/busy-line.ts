/**
 * When a submission sets many timers or sends many RPCs within one second, records the source line that is responsible.
 */
import { ErrorBuiltin, floor } from "./builtins";
import { currentTimeUs } from "./clock";
import { framesOf } from "./thrown";
import { node } from "./node";

/**
 * Sampling starts after this many timers and RPCs in one second of virtual time. Quieter seconds don't need a sample.
 */
const SAMPLE_AT = 250;
/** How many more timers and RPCs to try if a sample has no stack, as happens when an interval rearms itself. */
const TRIED = 20;

/**
 * Counts a timer or RPC, and samples the submission's stack. Sampling is slow, so we take only one stack per second.
 */
export function sampleBusyStack(known = ""): void {
  const { busy } = node;
  if (currentTimeUs() >= busy.secondEndsUs) {
    busy.secondEndsUs = (floor(currentTimeUs() / 1_000_000) + 1) * 1_000_000;
    busy.count = 0;
    busy.isSampled = false;
  }
  if (++busy.count < SAMPLE_AT || busy.isSampled || busy.count > SAMPLE_AT + TRIED) return;
  const seen = known === "" ? framesOf(new ErrorBuiltin()) : known;
  if (seen === "") return;
  busy.frames = seen;
  busy.isSampled = true;
}
