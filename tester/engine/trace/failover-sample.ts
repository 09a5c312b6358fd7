/**
 * What a run of many failovers has measured, as plain data. A failover is the time from the loss of a leader until
 * another server leads. All times are in whole milliseconds of virtual time.
 */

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
  /** Absent if the run showed too little of them. */
  timers?: SeenTimers | undefined;
  /** The shortest timeout that a heartbeat began, if the run showed one. A candidate's may be shorter. */
  followerWaitMs?: number | undefined;
}

/** A program's timers, as its messages and changes of term show them. */
export interface SeenTimers {
  /** The shortest and the longest election timeout. */
  shortestMs: number;
  longestMs: number;
  /** The usual time between two heartbeats to one follower. Absent if no leader lasted that long. */
  heartbeatMs?: number | undefined;
}

/** Returns the number of failovers that missed the limit. */
export function countMisses({ timesMs, limitMs }: Pick<FailoverSample, "timesMs" | "limitMs">): number {
  return timesMs.filter((ms) => ms >= limitMs).length;
}

/** Returns `300 to 600 ms`, or `400 ms` if all timeouts are equal. */
export function formatTimeouts({ shortestMs, longestMs }: SeenTimers): string {
  return shortestMs === longestMs ? `${longestMs} ms` : `${shortestMs} to ${longestMs} ms`;
}
