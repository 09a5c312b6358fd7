/** Reads the split votes, the needless elections and the timers of a run's failovers from its trace. */
import { sumBy } from "../../base/sum";
import {
  isRunOfRaft,
  JITTER_US,
  readElectionTiming,
  retriesAmong,
  summarizeTimers,
  timeoutRangeOf,
  type Candidacy,
  type Timeout,
} from "./election-timing";
import type { TraceEvent } from "./event";
import type { FailoverSample } from "./failover-sample";

/** Fewer timeouts may be alike by chance. */
const TIMEOUTS_MIN = 10;

/** Whether each server keeps one timeout. Timeouts that are equal or evenly spaced were chosen, and not drawn. */
function seemDrawnOnce(timeouts: readonly Timeout[]): boolean {
  const jitterMs = JITTER_US / 1_000;
  const byServer = Map.groupBy(timeouts, ({ server }) => server);
  const ranges = [...byServer.values()].map(timeoutRangeOf).sort((a, b) => a.shortestMs - b.shortestMs);
  const isSteady = ranges.every(({ shortestMs, longestMs }) => longestMs - shortestMs <= jitterMs);
  const gapsMs = ranges.slice(1).map(({ shortestMs }, i) => shortestMs - ranges[i].shortestMs);
  const usualGapMs = gapsMs.length > 1 ? gapsMs[0] : 0;
  return timeouts.length >= TIMEOUTS_MIN && isSteady && gapsMs.some((ms) => Math.abs(ms - usualGapMs) > jitterMs);
}

/** When the failovers were played. */
export interface FailoverTimes extends Pick<FailoverSample, "timesMs"> {
  /** When each of them began. */
  startsUs: number[];
  /** The times between them, in which the cluster had a leader and no fault. */
  calms: [fromUs: number, untilUs: number][];
}

/** Whether a follower ran although its leader was in office throughout its wait. */
function isNeedless({ fire, timeout, isUnexplained }: Candidacy, calms: FailoverTimes["calms"]): boolean {
  if (timeout?.after !== "heartbeat" && !isUnexplained) return false;
  const sinceUs = fire.atUs - (timeout?.lengthUs ?? 0);
  return calms.some(([fromUs, untilUs]) => fromUs <= sinceUs && fire.atUs < untilUs);
}

export function measureFailovers(
  events: readonly TraceEvent[],
  { startsUs, timesMs, calms }: FailoverTimes,
): Omit<FailoverSample, "links" | "limitMs" | "timesMs"> {
  const timing = readElectionTiming(events);
  const isIn = ({ fire }: Candidacy, i: number): boolean =>
    fire.atUs >= startsUs[i] && fire.atUs <= startsUs[i] + 1_000 * timesMs[i];
  const splits = startsUs.map((_, i) => timing.splits.filter(([first]) => isIn(first, i)));
  const timers = summarizeTimers(timing);
  const ofFollowers = timing.timeouts.filter(({ after }) => after === "heartbeat");
  const retries = retriesAmong(splits.flat(2));
  return {
    splitVotes: splits.filter(({ length }) => length > 0).length,
    splitRounds: sumBy(splits, ({ length }) => length),
    calmMs: Math.round(sumBy(calms, ([fromUs, untilUs]) => untilUs - fromUs) / 1_000),
    needlessElections: new Set(timing.candidacies.flatMap((each) => (isNeedless(each, calms) ? each.term : []))).size,
    ...(timers && { timers }),
    ...(ofFollowers.length > 0 && { followerWaitMs: timeoutRangeOf(ofFollowers).shortestMs }),
    ...(retries.length >= TIMEOUTS_MIN && { retries: timeoutRangeOf(retries) }),
    ...(isRunOfRaft(events) && seemDrawnOnce(timing.timeouts) && { isDrawnOnce: true }),
  };
}
