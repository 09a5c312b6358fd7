/**
 * The virtual clock that a submission's code sees, behind `Date.now()` and `performance.now()`. It also counts reads of
 * the clock, to catch a loop that waits for the time to change.
 */
import { EPOCH_MS } from "../wire";
import { floor } from "./builtins";
import { exhaustSteps } from "./steps";
import { node } from "./node";

let nowUs = 0;
let readings = 0;

/**
 * After this many clock reads, an event counts as stuck. This is below the limit on counted operations (steps.ts),
 * because a read is slower than such an operation.
 */
const READINGS_MAX = 500_000;

/** Sets the clock for a new event. Virtual time doesn't advance during an event. */
export function setNow(us: number): void {
  nowUs = us;
  readings = 0;
}

export function currentTimeUs(): number {
  return nowUs;
}

function countReading(): void {
  if (++readings === READINGS_MAX) exhaustSteps();
}

export function markBoot(): void {
  node.bootUs = nowUs;
}

export function clockReadings(): number {
  return readings;
}

/** Implements `Date.now()`, in whole milliseconds. */
export function dateNowMs(): number {
  countReading();
  return EPOCH_MS + floor(nowUs / 1000);
}

/** Implements `performance.now()`: the milliseconds since the boot, with microsecond precision. */
export function sinceBootMs(): number {
  countReading();
  return (nowUs - node.bootUs) / 1000;
}

/** Implements `performance.timeOrigin`. */
export function bootTimeMs(): number {
  return EPOCH_MS + node.bootUs / 1000;
}
