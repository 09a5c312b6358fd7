import { WATCH_INTERVAL_MS } from "../limits";

/** A process that has work but uses no CPU time for this long is considered hung. */
const HUNG_AFTER_S = 60;

export const HANG_REASON = `it did nothing for ${HUNG_AFTER_S} s`;

/**
 * Tells a hung process from a slow one. It counts samples instead of seconds, so that a laptop's sleep doesn't count.
 */
export class HangDetector {
  private cpuMs = -1;
  private samples = 0;

  /** Given the process's CPU time so far, returns whether that time has been unchanged for too long. */
  isHung(cpuMs: number): boolean {
    this.samples = cpuMs === this.cpuMs ? this.samples + 1 : 0;
    this.cpuMs = cpuMs;
    return this.samples * WATCH_INTERVAL_MS >= HUNG_AFTER_S * 1_000;
  }
}
