/** The virtual clock of a realm. */
import { EPOCH_MS } from "../wire";
import { floor } from "./builtins";
import { exhaustSteps } from "./steps";
import { node } from "./node";

let nowUs = 0;
let readings = 0;

/**
 * How many clock reads make an event count as stuck. This is below the step limit, because a read is slower than a
 * step.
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
