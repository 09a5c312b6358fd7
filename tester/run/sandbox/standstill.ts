import { WATCH_INTERVAL_MS } from "../limits";

/** A process that has work but uses no CPU time for this long is considered hung. */
const STILL_S = 60;

export const STOOD_STILL = `it did nothing for ${STILL_S} s`;

/** Tells a hung process from a slow one. It counts samples instead of seconds, so that a laptop's sleep doesn't count. */
export class Standstill {
  private cpuMs = -1;
  private looks = 0;

  /** Given the process's CPU time so far, returns whether that time has been unchanged for too long. */
  isSeen(cpuMs: number): boolean {
    this.looks = cpuMs === this.cpuMs ? this.looks + 1 : 0;
    this.cpuMs = cpuMs;
    return this.looks * WATCH_INTERVAL_MS >= STILL_S * 1_000;
  }
}
