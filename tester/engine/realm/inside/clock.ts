import { floor } from "./builtins";
import { exhaustSteps } from "./steps";

/** 2020-01-01T00:00Z, at which virtual time begins, in ms since 1970. */
const EPOCH_MS = 1_577_836_800_000;

let nowUs = 0;
let bootUs = 0;
let readings = 0;

/** How often one event may ask for the time before it counts as stuck: that costs more than any other step. */
const READINGS_MAX = 500_000;

/** Sets the clock: virtual time stands still within an event. */
export function setNow(us: number): void {
  nowUs = us;
  readings = 0;
}

/** The present instant. */
export function nowIsUs(): number {
  return nowUs;
}

function countReading(): void {
  if (++readings === READINGS_MAX) exhaustSteps();
}

export function markBoot(): void {
  bootUs = nowUs;
}

/** How often this event has asked for the time. */
export function clockReadings(): number {
  return readings;
}

/** What `Date.now()` says: whole milliseconds. */
export function dateNowMs(): number {
  countReading();
  return EPOCH_MS + floor(nowUs / 1000);
}

/** What `performance.now()` says: milliseconds since the boot, with microseconds behind the point. */
export function sinceBootMs(): number {
  countReading();
  return (nowUs - bootUs) / 1000;
}
