import { WATCH_INTERVAL_MS } from "../limits";

/** How long a process that has work may use no CPU time at all, s: then it waits for something that never comes. */
const STILL_S = 60;

/** What is said of such a process once it is ended. */
export const STOOD_STILL = `it did nothing for ${STILL_S} s`;

/**
 * Tells a process that does nothing from one that is slow. It counts looks, not seconds: a laptop that sleeps overnight
 * has looked once.
 */
export class Standstill {
  private cpuMs = -1;
  private looks = 0;

  /** @param cpuMs what the process has used so far. @returns whether that was the same for too long */
  isSeen(cpuMs: number): boolean {
    this.looks = cpuMs === this.cpuMs ? this.looks + 1 : 0;
    this.cpuMs = cpuMs;
    return this.looks * WATCH_INTERVAL_MS >= STILL_S * 1_000;
  }
}
