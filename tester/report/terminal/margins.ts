/** Shows how far the failovers of all seeds stay below their time limit, and gives advice on poor timers. */
import { medianOf } from "../../base/median";
import { line, type Shown } from "../../base/text/shown";
import { countMisses, poolFailovers, type FailoverSample } from "../../engine/trace/failover-sample";
import type { JudgedRuns } from "../../run/result";
import { adviceOnTimers } from "./timer-advice";
import { fitToWidth } from "./wrap";

function marginLine(sample: FailoverSample): Shown {
  const { links, limitMs, timesMs, splitVotes } = sample;
  const name = links === "slow" ? line`On slow links` : line`${timesMs.length} failovers`;
  const limit = line`limit ${limitMs / 1_000} s`;
  const misses = countMisses(sample);
  const worst =
    misses > 0
      ? line`${misses} over the ${limit}`
      : line`worst ${timesMs.reduce((a, b) => Math.max(a, b))} ms (${limit})`;
  const splits = splitVotes === 0 ? line`no` : line`${Math.ceil((100 * splitVotes) / timesMs.length)}% had`;
  return line`${name}: median ${Math.round(medianOf(timesMs)!)} ms, ${worst}, ${splits} split votes`;
}

/** Returns the samples that get a margin and advice: those of the tests that passed. */
export function passedSamples(results: readonly JudgedRuns[]): FailoverSample[] {
  return results.flatMap(({ verdict, runs }) => (verdict === "pass" ? poolFailovers(runs) : []));
}

/** Returns a line for each test of failovers that passed, and at most one piece of advice. */
export function marginLines(results: readonly JudgedRuns[], width: number): Shown[] {
  const samples = passedSamples(results);
  return [...samples.map(marginLine), ...adviceOnTimers(samples)].map((text) => fitToWidth(text, width));
}
