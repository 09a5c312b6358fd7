/** The time limits of docs/students/limits.md#time-limits. No other file computes one. */
import * as bounds from "../../engine/cluster/bounds";
import type { Awaited, HealthyGroup } from "../../engine/cluster/progress";
import type { MonitoredRun } from "./requirement";

/** A correct program may send a snapshot in pieces as small as this, one after another. */
export const PIECE_BYTES = 250;

function patienceOf({ setting, standing }: MonitoredRun): number {
  return setting.isReal ? bounds.REAL_PATIENCE : standing.quality.isSlow ? bounds.SLOW_LINKS_PATIENCE : 1;
}

/** With rotating leaders, it may take one more election for each server that may be down. */
export function leaderLimitMs(run: MonitoredRun): number {
  const { differences, servers, majority } = run.setting;
  const elections = differences.takesTurns === undefined ? 1 : servers - majority.size + 1;
  const eachMs = run.standing.quality.isLossy ? bounds.LEADER_UNDER_LOSS_WITHIN_MS : bounds.LEADER_WITHIN_MS;
  return patienceOf(run) * elections * eachMs;
}

/** The limit for an entry under a steady leader. @param outstanding how many other entries aren't applied */
export function commitLimitMs(run: MonitoredRun, outstanding: number): number {
  const ms = run.standing.quality.isLossy ? bounds.AGREE_UNDER_LOSS_WITHIN_MS : bounds.AGREE_WITHIN_MS;
  return patienceOf(run) * (ms + Math.max(0, outstanding) * bounds.BACKUP_PER_ENTRY_MS);
}

/** The limit for an entry that may need an election and a repair first. */
export function agreementLimitMs(run: MonitoredRun, group: HealthyGroup): number {
  return (
    leaderLimitMs(run) + patienceOf(run) * bounds.REPAIR_MS + commitLimitMs(run, run.standing.countOutstanding(group))
  );
}

/** A clerk's calls to the absent servers may time out first. With several groups, it may try a wrong one first. */
export function answerLimitMs(run: MonitoredRun, groups: readonly HealthyGroup[]): number {
  const limitOf = (group: HealthyGroup): number =>
    (1 + group.servers.length - group.members.length) * bounds.CLERK_STUCK_MS + agreementLimitMs(run, group);
  return Math.min(2, run.setting.groups?.length ?? 1) * Math.max(...groups.map(limitOf));
}

/** Adds the time for two transfers of a snapshot in pieces, since the one that is under way may be out of date. */
export function withTransferMs({ standing }: MonitoredRun, limitMs: number): number {
  return limitMs + 2 * Math.floor(standing.largestSnapshotBytes / PIECE_BYTES) * 2 * standing.quality.delayMs;
}

/** Returns the limit of a script's wait. The script itself says how long a leader must stay. */
export function limitOfWait(run: MonitoredRun, awaited: Awaited, groups: readonly HealthyGroup[]): number {
  switch (awaited) {
    case "leader":
      return leaderLimitMs(run);
    case "same-term":
    case "calm":
      return bounds.SETTLE_MS;
    case "new command":
    case "catching up":
      return withTransferMs(run, agreementLimitMs(run, groups[0]));
    case "answer":
      return withTransferMs(run, answerLimitMs(run, groups));
    case "recovery":
      return patienceOf(run) * bounds.RECOVERY_WITHIN_MS;
    case "change of voters":
      return bounds.CHANGE_WITHIN_MS;
    case "handler":
      return bounds.HANDLER_WITHIN_MS;
  }
}

/**
 * Returns when a limit expires. One that expires in overtime is extended, to see whether the cluster is stuck or only
 * slow. Earlier ones keep their length, because a timeout may have led to another attempt, and the replay must take
 * the same path.
 */
export function dueUs(
  { setting: { overtimeFromUs = Infinity } }: MonitoredRun,
  sinceUs: number,
  limitMs: number,
): number {
  const isInOvertime = Math.ceil(sinceUs / 1_000 + limitMs) * 1_000 >= overtimeFromUs;
  return sinceUs + (isInOvertime ? bounds.OVERTIME_FACTOR : 1) * limitMs * 1_000;
}
