/** Made-up failovers for the tests of the pages. */
import type { FailoverSample } from "../../engine/trace/failover-sample";
import { curvesOf, type Curve } from "./curve";

/** Returns 100 failovers that take 1, 2, … 100 ms longer than the shortest timeout. */
export function sampleWith(shortestMs: number, longestMs: number, more: Partial<FailoverSample> = {}): FailoverSample {
  const timesMs = Array.from({ length: 100 }, (_, i) => shortestMs + 100 - i);
  const timers = { shortestMs, longestMs, heartbeatMs: 100 };
  const calm = { calmMs: 16_000, needlessElections: 0 };
  return { ...calm, links: "ordinary", limitMs: 5_000, timesMs, splitVotes: 7, splitRounds: 7, timers, ...more };
}

export function curveWith(...args: Parameters<typeof sampleWith>): Curve {
  return curvesOf([{ failovers: sampleWith(...args) }])[0];
}
