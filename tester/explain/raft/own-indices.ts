/**
 * Drops the findings that are unreliable because a program's terms or indices are inconsistent, as when it hides its
 * no-ops.
 *
 * Two sources can disagree, as when `start` returns one index but the command is applied at another. Trusting either
 * could accuse correct code. So the diagnosis reports the disagreement, or drops every finding that compares the two.
 */
import { getOrInsert } from "../../base/get-or-insert";
import { canonical } from "../../engine/trace/canonical";
import type { EventOf, NodeId } from "../../engine/trace/event";
import type { ObservedEntry } from "./message";
import type { RaftFinding, RuleName } from "./rule";
import type { World } from "./world";

/** The rules that can be checked without comparing an index seen by the service with an index in the log. */
const WITHOUT_INDICES: readonly RuleName[] = [
  "one-current-term",
  "one-vote-a-term",
  "no-vote-unasked",
  "vote-kept-in-its-term",
  "vote-survives-a-crash",
  "majority-elects",
  "higher-term-adopted",
  "lower-term-refused",
  "terms-only-grow",
  "timer-reset-by-the-right-things",
  "only-leaders-append",
  "leader-steps-down",
  "leader-leads-on",
  "requests-are-answered",
  "start-keeps-its-word",
  "applied-once-in-order",
];

/**
 * Returns the reliable findings. The code in `parsing/` trusts `getState` and `start`, so a bug in either causes false
 * ones.
 */
export function keepReliable(found: readonly RaftFinding[], isRenumbered: boolean): RaftFinding[] {
  const termDisagreements = found.filter(({ rule }) => rule === "one-current-term");
  // If getState and the messages disagree about the term, every other finding may be false.
  if (termDisagreements.length > 0) return termDisagreements;
  const indicesDisagree = isRenumbered || found.some(({ rule }) => rule === "start-keeps-its-word");
  return found.filter(({ rule }) => !indicesDisagree || WITHOUT_INDICES.includes(rule));
}

/**
 * Whether the program hides entries from the service: some entry is never applied, and some command's log index is
 * always higher than the index that the service sees.
 */
export function hasOwnIndices(world: World): boolean {
  const reported = reportedIndices(world);
  const earliest = new Map<string, number>();
  for (const [before, entries] of logsIn(world))
    for (const [i, { command = "null" }] of entries.entries())
      earliest.set(command, Math.min(before + i + 1, earliest.get(command) ?? Infinity));
  const found = [...earliest].map(([command, index]) => ({ index, indices: reported.get(canonical(command)) }));
  // In Lab 3 the tester doesn't see the calls to `start`, so any entry that wasn't applied may be a no-op.
  return (
    found.some(({ indices }) => indices === undefined) &&
    found.some(({ index, indices }) => indices !== undefined && indices.size > 0 && Math.max(...indices) < index)
  );
}

/** Returns the indices that the service saw for each command that was started or applied. */
function reportedIndices({ events }: World): Map<string, Set<number>> {
  const reported = new Map<string, Set<number>>();
  const pendingStarts = new Map<NodeId, Set<number>>();
  const indicesOf = (command: string): Set<number> => {
    const key = canonical(command);
    return getOrInsert(reported, key, () => new Set());
  };
  for (const event of events) {
    if (event.kind === "start") pendingStarts.set(event.server, indicesOf(event.command));
    if (event.kind === "started" && event.isLeader) pendingStarts.get(event.server)?.add(event.index);
    if (event.kind === "apply") indicesOf(event.command).add(event.index);
  }
  return reported;
}

type LogSlice = [before: number, entries: readonly ObservedEntry[]];

/** Returns the entries that were sent or, if none were, each server's last saved log. */
function logsIn(world: World): LogSlice[] {
  const sent: LogSlice[] = [];
  const saves = new Map<NodeId, EventOf<"save">>();
  for (const event of world.events) {
    const request = event.kind === "send" ? world.parsed.messages.requestOf(event.call) : undefined;
    if (request?.kind === "append" && request.entries.length > 0) sent.push([request.prevLogIndex, request.entries]);
    if (event.kind === "save") saves.set(event.server, event);
  }
  if (sent.length > 0) return sent;
  return [...saves.values()]
    .flatMap(({ state }) => world.savedStates.read(state) ?? [])
    .map(({ base, entries }) => [base, entries]);
}
