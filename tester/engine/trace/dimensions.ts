/**
 * A walk is an extra run with random faults from the start. It may stress one dimension, such as a long log or many
 * clerks. This table lists those dimensions, by their names in replay tokens (docs/students/limits.md#ranges).
 */

interface Dimension {
  /** The end of its range. */
  end: number;
  /** Says what a walk of this size has, as a noun phrase. */
  describe(size: number): string;
  /** Whether it costs a wasteful program much time. */
  isHeavy?: true;
}

const ALL = {
  log: { end: 1_000, isHeavy: true, describe: (size) => `up to ${size} commands in one term` },
  backlog: { end: 600, isHeavy: true, describe: (size) => `up to ${size} commands that a follower misses` },
  kilobytes: { end: 100, isHeavy: true, describe: (size) => `commands of ${size} KB` },
  clerks: { end: 20, describe: (size) => `up to ${size} clerks that wait at once` },
  absence: { end: 120, describe: (size) => `a server that is cut off for up to ${size} s` },
  outage: { end: 120, describe: (size) => `no majority for up to ${size} s` },
  losses: { end: 48, describe: (size) => `a link that fails up to ${size} times` },
  elections: { end: 48, describe: (size) => `up to ${size} changes of leader` },
  restarts: { end: 48, describe: (size) => `up to ${size} restarts in a row` },
  delay: { end: 60, describe: (size) => `links that take about ${size} ms` },
} satisfies Record<string, Dimension>;

export type DimensionName = keyof typeof ALL;

export const DIMENSIONS: Readonly<Record<DimensionName, Dimension>> = ALL;

/** The ends of the other ranges. */
export const COMMAND_BYTES_MAX = 1_000 * ALL.kilobytes.end;
export const SNAPSHOT_BYTES_MAX = 250_000;
export const CLERKS_IN_ALL = 100;

/** The lag of a service. A replica may hold its lock this long and be paused for 500 ms more; 2 s is a deadlock. */
export const SLOW_SERVICE_MS = 1_400;

/** The one dimension in which a walk is large. */
export interface Extent {
  dimension: DimensionName;
  size: number;
}
