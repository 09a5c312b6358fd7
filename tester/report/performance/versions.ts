/** The curves of a student's last few versions, which she compares while she tunes her timers. */
import * as z from "zod";
import { count } from "../../engine/trace/bounded";
import type { FailoverSample } from "../../engine/trace/failover-sample";
import { curveOf, curveSchema, timersOf, type Curve } from "./curve";

/** chart.css has a style for each. */
const VERSIONS_MAX = 5;

/** `calm` has the needless elections, and the time in which they were counted. An older tester didn't count them. */
const versionCurveSchema = curveSchema.extend({ calm: z.object({ ms: count, elections: count }).optional() });

/** The names of the tests that a program has passed, and of those that it has failed on any seed. */
export const verdictsSchema = z.object({ passed: z.array(z.string()), failed: z.array(z.string()) });

export const versionSchema = z.object({
  /** A hash of the program. */
  program: z.string(),
  /** When it was last tested, in ms since 1970. */
  testedAtMs: z.number(),
  curves: z.array(versionCurveSchema),
  verdicts: verdictsSchema.default({ passed: [], failed: [] }),
  /** What the terminal advised about its timers. */
  advice: z.string().optional(),
  /** Its style in the chart, which it keeps as long as it is shown. */
  series: z.number().default(0),
});

export type VersionCurve = z.infer<typeof versionCurveSchema>;
export type Verdicts = z.infer<typeof verdictsSchema>;
export type Version = z.infer<typeof versionSchema>;

export function versionCurveOf(sample: FailoverSample): VersionCurve {
  return { ...curveOf(sample), calm: { ms: sample.calmMs, elections: sample.needlessElections } };
}

/** Joins the verdicts of several commands on one program. A pass on other seeds doesn't undo a failure. */
export function joinVerdicts(all: readonly Verdicts[]): Verdicts {
  const failed = new Set(all.flatMap((each) => each.failed));
  return { passed: [...new Set(all.flatMap((each) => each.passed)).difference(failed)], failed: [...failed] };
}

export function passesAll({ verdicts }: Pick<Version, "verdicts">, tests: readonly string[]): boolean {
  return tests.every((test) => verdicts.passed.includes(test));
}

/** A version before it joins a series. */
type TestedVersion = Omit<Version, "series">;

/** Returns the version with the shortest median among those that pass all of `tests`. In a tie, the newest wins. */
export function findBestVersion<V extends TestedVersion>(
  versions: readonly V[],
  tests: readonly string[],
): V | undefined {
  const medianOf = ({ curves }: V): number => (curves.find(({ links }) => links === "ordinary") ?? curves[0]).medianMs;
  return versions
    .filter((version) => passesAll(version, tests))
    .toSorted((a, b) => medianOf(a) - medianOf(b))
    .at(0);
}

type Measured = Pick<Version, "curves">;

/** The timers that a run shows vary by a few percent with its random numbers. */
const TIMER_TOLERANCE = 0.03;

function hasSameTimers(a: Measured, b: Measured): boolean {
  return (["shortestMs", "longestMs", "heartbeatMs"] as const).every((name) => {
    const [x, y] = [a, b].map(({ curves }) => timersOf(curves)?.[name] ?? 0);
    return Math.abs(x - y) <= TIMER_TOLERANCE * Math.max(x, y);
  });
}

function hasSameTimes(a: Curve, b: Curve): boolean {
  return a.links === b.links && a.quantilesMs.join() === b.quantilesMs.join();
}

/** Joins what two commands have found about one program. */
function joinTests(earlier: Version, tested: TestedVersion): TestedVersion {
  const untested = earlier.curves.filter(({ links }) => !tested.curves.some((curve) => curve.links === links));
  return {
    ...tested,
    curves: [...tested.curves, ...untested],
    verdicts: joinVerdicts([tested.verdicts, earlier.verdicts]),
    advice: tested.advice ?? (untested.length > 0 ? earlier.advice : undefined),
  };
}

/**
 * Returns the versions with the latest one first. It replaces one with the same program, and one whose curves it
 * repeats, as after an edit that doesn't touch elections. If there are too many, the oldest one whose timers a newer
 * one has too is dropped, so that work on other things doesn't push out her experiments. The best version stays, and
 * so does the newest whose timers needed no advice.
 *
 * @param tests the names of the tests that a version must pass to be the best
 */
export function addVersion(versions: readonly Version[], tested: TestedVersion, tests: readonly string[]): Version[] {
  const earlier = versions.find(({ program }) => program === tested.program);
  const latest = earlier === undefined ? tested : joinTests(earlier, tested);
  const best = findBestVersion([latest, ...versions.filter((version) => version !== earlier)], tests);
  const isRepeated = (version: Version): boolean =>
    version === earlier ||
    (version !== best && version.curves.every((old) => latest.curves.some((now) => hasSameTimes(old, now))));
  const older = versions.filter((version) => !isRepeated(version));
  const dropped = older.length < VERSIONS_MAX ? undefined : chooseDropped(older, latest, best);
  const others = older.filter((version) => version !== dropped);
  const isFree = (series: number): boolean => others.every((other) => other.series !== series);
  const series = versions.find(isRepeated)?.series ?? [...Array(VERSIONS_MAX).keys()].find(isFree)!;
  return [{ ...latest, series }, ...others];
}

/** Returns the older version that makes way for the latest. */
function chooseDropped(
  older: readonly Version[],
  latest: TestedVersion,
  best: Measured | undefined,
): Version | undefined {
  const isSuperseded = (version: Version): boolean =>
    [latest, ...older.slice(0, older.indexOf(version))].some((newer) => hasSameTimers(version, newer));
  const unadvised = [latest, ...older].find(
    ({ advice, verdicts }) => advice === undefined && verdicts.failed.length === 0,
  );
  const spare = older.filter((version) => version !== best && version !== unadvised);
  return spare.findLast(isSuperseded) ?? spare.at(-1);
}
