/**
 * When a submission sets many timers or sends many RPCs within one second, records the source line that is responsible.
 * Sampling a stack is slow, so each second has at most one sample for its RPCs, and few for its timers.
 */
import { ErrorBuiltin, floor } from "./builtins";
import { currentTimeUs } from "./clock";
import { extractFrames } from "./thrown";
import { node } from "./node";

/** Sampling starts after this many timers, or RPCs, in one second of virtual time. Quieter seconds need no sample. */
const SAMPLE_AT = 250;
/**
 * Once RPCs have been sampled, it takes this many timers in one second to replace that sample. Otherwise a harmless
 * tick would take the blame for the RPCs.
 */
const TIMER_FLOOD = 15_000;
/** How many more timers to try if a sample has no stack, as happens when an interval rearms itself. */
const SAMPLE_RETRIES = 20;

function currentSecondCounts(): typeof node.busy {
  const { busy } = node;
  if (currentTimeUs() < busy.secondEndsUs) return busy;
  busy.secondEndsUs = (floor(currentTimeUs() / 1_000_000) + 1) * 1_000_000;
  busy.timers = 0;
  busy.calls = 0;
  busy.hasTimerSample = false;
  return busy;
}

export function countCall(): void {
  const busy = currentSecondCounts();
  if (++busy.calls !== SAMPLE_AT) return;
  busy.frames = extractFrames(new ErrorBuiltin());
  busy.hasSentMany = true;
  busy.hasTimerSample = false;
}

/** @param knownFrames the stack that set the timer, if it was recorded */
export function countTimer(knownFrames = ""): void {
  const busy = currentSecondCounts();
  const from = busy.hasSentMany ? TIMER_FLOOD : SAMPLE_AT;
  if (++busy.timers < from || busy.hasTimerSample || busy.timers > from + SAMPLE_RETRIES) return;
  const frames = knownFrames === "" ? extractFrames(new ErrorBuiltin()) : knownFrames;
  if (frames === "") return;
  busy.frames = frames;
  busy.hasTimerSample = true;
}
