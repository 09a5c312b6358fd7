/**
 * For the diagnosis of Viewstamped Replication, compares a new primary's actions with the DoViewChange messages that it
 * received.
 */
import type { VrMistake } from "./mistakes";
import type { ObservedReplica } from "./observed-replica";
import type { VrRuleName } from "./rule";
import { findIgnoredBetterLog, type DescribedLogs } from "./view-change-logs";

export interface BrokenByPrimary {
  rule: VrRuleName;
  mistake: VrMistake;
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
): BrokenByPrimary | undefined {
  const logs: DescribedLogs = replica.logs.get(view) ?? new Map();
  const areReceivedLogsOlder = [...logs.values()].every(
    (log) => log !== undefined && log.lastNormalView < replica.normalIn,
  );
  // The primary's own log is from a later view than all that it received, so it must win. But the new log is longer
  // than its own can be.
  if (areReceivedLogsOlder && opNumber > replica.opNumberAtMost) {
    return { rule: "best-log-wins", mistake: { kind: "own-log-ignored", view, opNumber, normalIn: replica.normalIn } };
  }
  const best = findIgnoredBetterLog(logs, others, replica.normalAtMost, opNumber);
  return best && { rule: "best-log-wins", mistake: { kind: "better-log-ignored", view, opNumber, best } };
}

/**
 * Detects a new primary that skips or repeats operations because it resumes execution after a commit-number that it
 * received.
 */
export function checkExecution(replica: ObservedReplica, index: number): BrokenByPrimary | undefined {
  const { applied, isPrimary } = replica;
  // `forming` is the view that the replica is about to lead, before getState shows it, or 0 if there is none.
  const view = replica.forming > 0 ? replica.forming : replica.view;
  if (applied === undefined || index === applied + 1 || !(isPrimary || replica.forming > 0)) return undefined;
  const received = [...(replica.logs.get(view)?.values() ?? [])];
  if (!received.some((log) => log?.commitNumber === index - 1)) return undefined;
  return index > applied
    ? { rule: "new-primary-executes", mistake: { kind: "operations-skipped", view, index, applied } }
    : { rule: "highest-commit-number", mistake: { kind: "operations-repeated", view, index, applied } };
}
