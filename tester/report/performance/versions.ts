/** The curves of a student's last few versions, which she compares while she tunes her timers. */
import * as z from "zod";
import { curveSchema, timersOf, type Curve } from "./curve";

/** chart.css has a style for each. */
const VERSIONS_MAX = 5;

export const versionSchema = z.object({
  /** A hash of the program. */
  program: z.string(),
  /** When it was last tested, in ms since 1970. */
  testedAtMs: z.number(),
  curves: z.array(curveSchema),
  /** Its style in the chart, which it keeps as long as it is shown. */
  series: z.number().default(0),
});

export type Version = z.infer<typeof versionSchema>;

/** The timers that a run shows vary by a few percent with its random numbers. */
const TIMER_TOLERANCE = 0.03;

function hasSameTimers(a: Pick<Version, "curves">, b: Pick<Version, "curves">): boolean {
  return (["shortestMs", "longestMs", "heartbeatMs"] as const).every((name) => {
    const [x, y] = [a, b].map(({ curves }) => timersOf(curves)?.[name] ?? 0);
    return Math.abs(x - y) <= TIMER_TOLERANCE * Math.max(x, y);
  });
}

function hasSameTimes(a: Curve, b: Curve): boolean {
  return a.links === b.links && a.quantilesMs.join() === b.quantilesMs.join();
}

/**
 * Returns the versions with the latest one first. It replaces one with the same program, and one whose curves it
 * repeats, as after an edit that doesn't touch elections. If there are too many, the oldest one whose timers a newer
 * one has too is dropped, so that work on other things doesn't push out her experiments.
 */
export function addVersion(versions: readonly Version[], latest: Omit<Version, "series">): Version[] {
  const earlier = versions.find(({ program }) => program === latest.program)?.curves ?? [];
  const untested = earlier.filter(({ links }) => !latest.curves.some((curve) => curve.links === links));
  const curves = [...latest.curves, ...untested];
  const isRepeated = (version: Version): boolean =>
    version.program === latest.program || version.curves.every((old) => curves.some((now) => hasSameTimes(old, now)));
  const others = makeRoom(
    versions.filter((version) => !isRepeated(version)),
    curves,
  );
  const isFree = (series: number): boolean => others.every((other) => other.series !== series);
  const series = versions.find(isRepeated)?.series ?? [...Array(VERSIONS_MAX).keys()].find(isFree)!;
  return [{ ...latest, curves, series }, ...others];
}

/** Returns the older versions that stay beside a new one with these curves. */
function makeRoom(older: readonly Version[], curves: Curve[]): readonly Version[] {
  if (older.length < VERSIONS_MAX) return older;
  const superseded = older.findLast((version, i) =>
    [{ curves }, ...older.slice(0, i)].some((newer) => hasSameTimers(version, newer)),
  );
  return older.filter((version) => version !== superseded).slice(0, VERSIONS_MAX - 1);
}
