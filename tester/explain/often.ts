/**
 * An "Often" line lists the usual causes of a broken law, and knows nothing of the run. This leaves out the causes that the run
 * rules out, so that the line never contradicts the story above it.
 */
import type { TraceEvent } from "../engine/trace/event";
import type { Violation } from "../laws/violation";

/** The end of a run, in which what hangs can be seen to hang. */
const RECENT_US = 3_000_000;

/** None of the usual causes of a stall can be at work in a cluster of one. */
const WHEN_ALONE = "a server looks for a majority only when a reply comes, and one that is alone gets none.";

/** A cause that these words speak of is possible only in some runs. */
interface Premise {
  words: RegExp;
  holds(events: readonly TraceEvent[], violation: Violation): boolean;
}

const PREMISES: readonly Premise[] = [
  {
    words: /\b(crash|restart|reads it back|never saved)/,
    holds: (events) => events.some(({ kind }) => kind === "crash"),
  },
  {
    words: /\b(with|that the|another|a) (snapshot|checkpoint)\b/,
    holds: (events) =>
      events.some((event) => event.kind === "snapshot" || ("snapshot" in event && event.snapshot !== undefined)),
  },
  {
    words: /\b(later leader|new leader|a view begins with a log)/,
    holds: (events) => events.filter((event) => event.kind === "state" && event.isLeader).length > 1,
  },
  {
    words: /\b(followers never learn|a backup that has missed|never hears what was decided)/,
    holds: isSomebodyBehind,
  },
  {
    words: /\b(timer is reset when|never tries again|nobody asks for the next view|gives up after its first try)/,
    holds: (events, violation) => !isTryingOn(events, violation),
  },
];

/** Whether one of the servers that the violation names has applied less than some other server. */
function isSomebodyBehind(events: readonly TraceEvent[], { servers }: Violation): boolean {
  const applied = new Map<number, number>();
  let most = 0;
  for (const event of events) {
    if (event.kind === "boot") applied.delete(event.server);
    if (event.kind !== "apply" && event.kind !== "applySnapshot") continue;
    applied.set(event.server, event.index);
    most = Math.max(most, event.index);
  }
  return servers.some((server) => (applied.get(server) ?? 0) < most);
}

/** Whether the servers that the violation names went through several terms at the end. */
export function isTryingOn(events: readonly TraceEvent[], { servers, atUs }: Violation): boolean {
  const terms = events.flatMap((event) => {
    const isRecent = event.kind === "state" && event.atUs > atUs - RECENT_US && servers.includes(event.server);
    return isRecent ? [event.term] : [];
  });
  return new Set(terms).size > 2;
}

/**
 * Returns the violation's "Often" sentence without the causes that the run rules out; `""` if none is left. Only the last causes
 * can be cut off: a later one may share its subject with the one before.
 */
export function oftenIn(events: readonly TraceEvent[], violation: Violation): string {
  const { often, law } = violation;
  if (events[0]?.kind === "run" && events[0].servers === 1 && (law === "leader" || law === "agreement"))
    return WHEN_ALONE;
  const isRuledOut = (cause: string): boolean =>
    PREMISES.some(({ words, holds }) => words.test(cause) && !holds(events, violation));
  const causes = often.replace(/\.$/, "").split(/, or |, (?=(?:a|an|the) )/);
  if (!causes.some(isRuledOut)) return often;
  const left = causes.slice(0, causes.findIndex(isRuledOut));
  return left.length === 0 ? "" : `${left.join(", or ")}.`;
}
