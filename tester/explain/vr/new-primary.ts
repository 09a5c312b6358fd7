/**
 * For the diagnosis of Viewstamped Replication, compares a new primary's actions with the DoViewChange messages that it
 * received.
 */
import type { ObservedReplica } from "./observed-replica";
import type { VrRuleName } from "./rule";
import { findIgnoredBetterLog, type DescribedLogs } from "./view-change-logs";

export interface Mistake {
  rule: VrRuleName;
  what: string;
}

/**
 * Checks a primary whose StartView carries a log that ends at `opNumber`.
 *
 * @param others f, out of 2f + 1 replicas
 */
export function checkStartedView(
  replica: ObservedReplica,
  view: number,
  opNumber: number,
  others: number,
): Mistake | undefined {
  const logs: DescribedLogs = replica.logs.get(view) ?? new Map();
  const areReceivedLogsOlder = [...logs.values()].every(
    (log) => log !== undefined && log.lastNormalView < replica.normalIn,
  );
  // The primary's own log is from a later view than all that it received, so it must win. But the new log is longer
  // than its own can be.
  if (areReceivedLogsOlder && opNumber > replica.opNumberAtMost) {
    const what = `starts view ${view} with a log that ends at ${opNumber}. Its own log is from view ${replica.normalIn}, and only logs from earlier views were that long`;
    return { rule: "best-log-wins", what };
  }
  const best = findIgnoredBetterLog(logs, others, replica.normalAtMost, opNumber);
  if (best === undefined) return undefined;
  const received = `had received a log from view ${best.lastNormalView} that ends at ${best.opNumber}`;
  const what = `starts view ${view} with a log that ends at ${opNumber}, but ${received}`;
  return { rule: "best-log-wins", what };
}

/**
 * Detects a new primary that skips or repeats operations because it resumes execution after a commit-number that it
 * received.
 */
export function checkExecution(replica: ObservedReplica, index: number): Mistake | undefined {
  const { applied, isPrimary } = replica;
  // `forming` is the view that the replica is about to lead, before getState shows it, or 0 if there is none.
  const view = replica.forming > 0 ? replica.forming : replica.view;
  if (applied === undefined || index === applied + 1 || !(isPrimary || replica.forming > 0)) return undefined;
  const received = [...(replica.logs.get(view)?.values() ?? [])];
  if (!received.some((log) => log?.commitNumber === index - 1)) return undefined;
  if (index > applied) {
    const what = `starts view ${view} by executing operation ${index}, but has never executed operation ${applied + 1}, which it was told is committed`;
    return { rule: "new-primary-executes", what };
  }
  const what = `received commit-number ${index - 1} for view ${view}, and executes operation ${index} after operation ${applied}`;
  return { rule: "highest-commit-number", what };
}
