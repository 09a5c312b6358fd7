/** The distribution of a program's failovers, in the short form that a student's folder and a grade store. */
import * as z from "zod";
import { medianOf } from "../../base/median";
import { count } from "../../engine/trace/bounded";
import { countMisses, poolFailovers, type FailoverSample } from "../../engine/trace/failover-sample";

/** A curve has a point for every 2 % of its failovers. */
const STEPS = 50;

/** The kinds of links, in the order in which the pages show them. */
export const LINKS = ["ordinary", "slow"] as const;

export const curveSchema = z.object({
  links: z.enum(LINKS),
  limitMs: z.int().positive(),
  /** The number of failovers, and how many of them missed the limit, and had split votes. */
  failovers: z.int().positive(),
  misses: count,
  splitVotes: count,
  medianMs: count,
  /** The times at even ranks, from the shortest to the longest. A miss has `limitMs`. */
  quantilesMs: z.array(count).min(2),
  timers: z.object({ shortestMs: count, longestMs: count, heartbeatMs: count.optional() }).optional(),
});

export type Curve = z.infer<typeof curveSchema>;

export function curveOf(sample: FailoverSample): Curve {
  const { links, limitMs, timesMs, splitVotes, timers } = sample;
  const sorted = timesMs.toSorted((a, b) => a - b);
  return {
    links,
    limitMs,
    failovers: sorted.length,
    misses: countMisses(sample),
    splitVotes,
    medianMs: Math.round(medianOf(sorted)!),
    quantilesMs: Array.from(
      { length: STEPS + 1 },
      (_, i) => sorted[Math.max(1, Math.ceil((i * sorted.length) / STEPS)) - 1],
    ),
    ...(timers && { timers }),
  };
}

/** Returns one curve for each kind of links on which these runs have played failovers. */
export function curvesOf(runs: readonly { failovers?: FailoverSample | undefined }[]): Curve[] {
  return poolFailovers(runs).map(curveOf);
}

/** Returns a program's timers. Ordinary links show them more exactly than slow ones. */
export function timersOf(curves: readonly Curve[]): Curve["timers"] {
  return LINKS.map((links) => curves.find((curve) => curve.links === links)?.timers).find(Boolean);
}
