/**
 * Filters out likely false findings of the Raft diagnosis. If a detector keeps firing in the healthy part of a run, it
 * has probably misread the program's own formats.
 */
import { isTrigger } from "../../../engine/trace/turns";
import type { NodeId, TraceEvent } from "../../../engine/trace/event";
import type { Violation } from "../../../laws/violation";
import type { RaftFinding } from "../rule";

/**
 * If servers seem to break a rule more than once and then apply new commands as usual, the repeats are harmless, and
 * may be a convention that we misread. A finding about such a rule stays only if the violation confirms it.
 */
export function withoutHarmlessRepeats(
  found: readonly RaftFinding[],
  events: readonly TraceEvent[],
  violation: Violation,
): RaftFinding[] {
  const healthyUntil = lastHealthyEvents(events.slice(0, violation.n));
  const inHealthyPart = found.filter(({ servers, n }) => n < (healthyUntil.get(servers[0]) ?? 0));
  const byRule = Map.groupBy(inHealthyPart, ({ rule }) => rule);
  const isHarmlessRepeat = ({ rule }: RaftFinding) => new Set(byRule.get(rule)?.map(({ atUs }) => atUs)).size > 1;
  const confirmed = new Set(found.filter((each) => isAtViolation(each, events, violation)).map(({ rule }) => rule));
  return found.filter((each) => !isHarmlessRepeat(each) || confirmed.has(each.rule));
}

/**
 * Returns, for each server, the event up to which it counts as healthy: the first appearance of the newest command that
 * it has applied. Whatever the server did before then didn't stop it from applying new commands.
 */
function lastHealthyEvents(events: readonly TraceEvent[]): Map<NodeId, number> {
  const appeared = new Map<string, number>();
  const last = new Map<NodeId, number>();
  for (const event of events) {
    if (event.kind !== "start" && event.kind !== "apply") continue;
    const first = appeared.get(event.command) ?? event.n;
    appeared.set(event.command, first);
    if (event.kind === "apply") last.set(event.server, Math.max(last.get(event.server) ?? 0, first));
  }
  return last;
}

/** Whether a finding is about the turn, the index or the election in which a server violated the law. */
function isAtViolation({ n, index, term }: RaftFinding, events: readonly TraceEvent[], violation: Violation): boolean {
  const last = events.at(violation.n);
  if (last === undefined || !("server" in last)) return false;
  if (last.kind === "state" ? term === last.term : "index" in last && index === last.index) return true;
  return n >= events.findLastIndex((event) => event.n <= last.n && isTrigger(event));
}
