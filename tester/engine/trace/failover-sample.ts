/**
 * What a run of many failovers has measured, as plain data. A failover is the time from the loss of a leader until
 * another server leads. All times are in whole milliseconds of virtual time.
 */
import { sumBy } from "../../base/sum";

/** The most failovers that one run plays. */
export const FAILOVERS_MAX = 1_000;

export interface FailoverSample {
  /** The kind of links on which they were played. */
  links: "ordinary" | "slow";
  /** The time limit of one failover. */
  limitMs: number;
  /** Each failover's time without a leader, in the order played. One that missed the limit has `limitMs`. */
  timesMs: number[];
  /** How many of them had split votes: a term in which several servers ran, and nobody won. */
  splitVotes: number;
  /** The number of such terms in all of them. */
  splitRounds: number;
  /** How long the cluster had a leader and no fault, between the failovers. */
  calmMs: number;
  /** The number of terms that a follower began in that time, although it had heard from the leader. */
  needlessElections: number;
  /** Absent if the run showed too little of them. */
  timers?: SeenTimers | undefined;
  /** The shortest timeout that a heartbeat began, if the run showed one. A candidate's may be shorter. */
  followerWaitMs?: number | undefined;
  /** How long candidates waited before they ran again, if enough of them did. */
  retries?: TimeoutRange | undefined;
  /** Set if each server of a Raft keeps one timeout, which doesn't seem to come from its id. */
  isDrawnOnce?: true | undefined;
}

/** The shortest and the longest of some election timeouts. */
export interface TimeoutRange {
  shortestMs: number;
  longestMs: number;
}

/** A program's timers, as its messages and changes of term show them. */
export interface SeenTimers extends TimeoutRange {
  /** The usual time between two heartbeats to one follower. Absent if no leader lasted that long. */
  heartbeatMs?: number | undefined;
}

/** Returns the number of failovers that missed the limit. */
export function countMisses({ timesMs, limitMs }: Pick<FailoverSample, "timesMs" | "limitMs">): number {
  return timesMs.filter((ms) => ms >= limitMs).length;
}

/** Returns `300 to 600 ms`, or `400 ms` if all timeouts are equal. */
export function formatTimeouts({ shortestMs, longestMs }: TimeoutRange): string {
  return shortestMs === longestMs ? `${longestMs} ms` : `${shortestMs} to ${longestMs} ms`;
}

/** Returns the first of these, widened to cover the others. */
function widest<Range extends TimeoutRange>(ranges: readonly Range[]): Range | undefined {
  const shortestMs = Math.min(...ranges.map((each) => each.shortestMs));
  const longestMs = Math.max(...ranges.map((each) => each.longestMs));
  return ranges.length === 0 ? undefined : { ...ranges[0], shortestMs, longestMs };
}

function pool(samples: readonly FailoverSample[]): FailoverSample {
  const followerWaitsMs = samples.flatMap(({ followerWaitMs }) => followerWaitMs ?? []);
  return {
    links: samples[0].links,
    limitMs: samples[0].limitMs,
    timesMs: samples.flatMap(({ timesMs }) => timesMs),
    splitVotes: sumBy(samples, ({ splitVotes }) => splitVotes),
    splitRounds: sumBy(samples, ({ splitRounds }) => splitRounds),
    calmMs: sumBy(samples, ({ calmMs }) => calmMs),
    needlessElections: sumBy(samples, ({ needlessElections }) => needlessElections),
    timers: widest(samples.flatMap(({ timers }) => timers ?? [])),
    followerWaitMs: followerWaitsMs.length === 0 ? undefined : Math.min(...followerWaitsMs),
    retries: widest(samples.flatMap(({ retries }) => retries ?? [])),
    isDrawnOnce: samples.some(({ isDrawnOnce }) => isDrawnOnce) || undefined,
  };
}

/** Returns one sample for each kind of links on which these runs have played failovers. */
export function poolFailovers(runs: readonly { failovers?: FailoverSample | undefined }[]): FailoverSample[] {
  const samples = runs.flatMap(({ failovers }) => (failovers?.timesMs.length ? [failovers] : []));
  return [...Map.groupBy(samples, ({ links }) => links).values()].map(pool);
}
