/** The formulas of docs/students/limits.md#time-limits. A script's demands and the monitor of progress share them. */
import {
  AGREE_UNDER_LOSS_WITHIN_MS,
  AGREE_WITHIN_MS,
  BACKUP_PER_ENTRY_MS,
  CLERK_STUCK_MS,
  LEADER_UNDER_LOSS_WITHIN_MS,
  LEADER_WITHIN_MS,
  OVERTIME_FACTOR,
  UNAPPLIED_MAX,
} from "./bounds";
import type { Differences } from "./protocol-differences";

/** What the limits depend on. */
export interface Conditions {
  readonly isLossy: boolean;
  /** The factor by which time limits are multiplied. */
  readonly patience: number;
}

/** A correct program may send a snapshot in pieces as small as this, one after another. */
export const PIECE_BYTES = 250;

/** Returns how many elections it may take. With rotating leaders, that is one more for each server that may be down. */
export function electionsNeeded({ takesTurns }: Differences, servers: number, majority: number): number {
  return takesTurns === undefined ? 1 : servers - majority + 1;
}

export function leaderLimitMs({ isLossy, patience }: Conditions, elections = 1): number {
  return patience * elections * (isLossy ? LEADER_UNDER_LOSS_WITHIN_MS : LEADER_WITHIN_MS);
}

/** Returns the limit for agreement once there is a leader, with this many outstanding entries. */
export function commitLimitMs({ isLossy, patience }: Conditions, outstanding: number): number {
  return patience * ((isLossy ? AGREE_UNDER_LOSS_WITHIN_MS : AGREE_WITHIN_MS) + outstanding * BACKUP_PER_ENTRY_MS);
}

/** Returns the limit for a client's operation. Its calls to the `absent` servers may time out first. */
export function answerLimitMs(conditions: Conditions, absent: number, outstanding: number): number {
  return (absent + 1) * CLERK_STUCK_MS + leaderLimitMs(conditions) + commitLimitMs(conditions, outstanding);
}

/** Returns the time for two transfers of a snapshot in pieces, since the one that is under way may be out of date. */
export function transferLimitMs(snapshotBytes: number, roundTripMs: number): number {
  return 2 * Math.floor(snapshotBytes / PIECE_BYTES) * roundTripMs;
}

/** Returns how many entries a server may lack in a log of this length, if all have applied up to `settled`. */
export function countOutstanding(length: number, settled: number): number {
  return Math.min(length, Math.max(0, length - settled) + UNAPPLIED_MAX);
}

/**
 * Returns how long to wait for a deadline of `limitMs`. One that expires at `overtimeFromUs` or later is extended, to
 * see whether the cluster is stuck or only slow. Earlier ones keep their length, because a timeout may have led to
 * another attempt, and the replay must take the same path.
 */
export function withOvertime(sinceMs: number, limitMs: number, overtimeFromUs = Infinity): number {
  return Math.ceil(sinceMs + limitMs) * 1_000 < overtimeFromUs ? limitMs : OVERTIME_FACTOR * limitMs;
}
