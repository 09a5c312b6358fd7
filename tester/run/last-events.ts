/**
 * Writes the short narrative in a failure's report: the last events before the violation, and the servers' last prints.
 */
import { withoutColors } from "../base/text/colors";
import type { Violation } from "../laws/violation";
import { protocolIn } from "../protocols/protocols";
import { nameOf, formatSeconds, type EventOf, type TraceEvent } from "../engine/trace/event";
import { RAFT_NUMBERS } from "../engine/trace/numbers";
import { isIdle, sentenceOf, type NodeEvent, type Vocabulary } from "../engine/trace/sentences";
import { isMethodCall } from "../engine/trace/method-calls";
import type { Trace } from "../engine/trace/trace";

type ListedEvent = NodeEvent | EventOf<"fault" | "step">;

/** The maximum number of lines for the events before a violation, and for the servers' output. */
const LINES_MAX = 12;
const LOG_LINES = 40;

/**
 * Describes the last relevant events before a violation: changes of role and term, faults, new commands and applied
 * entries.
 */
export function describeLastEvents(trace: Trace, violation: Violation, servers: number): string[] {
  const { numbers = RAFT_NUMBERS } = protocolIn(trace.events);
  const words: Vocabulary = { name: (node) => nameOf(node, servers), numbers };
  /** The latest event comes first. */
  const bursts: ListedEvent[][] = [];
  for (let n = Math.min(violation.n, trace.events.length - 1); n >= 0; n--) {
    const event = trace.events[n];
    if (!isRelevant(event, violation)) continue;
    const next = bursts.at(-1);
    if (next !== undefined && isFollowedBy(event, next.at(-1)!)) next.push(event);
    else if (bursts.length < LINES_MAX) bursts.push([event]);
    else break;
  }
  const lines = bursts.reverse().flatMap((burst) => formatBurst(burst.reverse(), words));
  return lines.slice(-LINES_MAX);
}

/** If a server handles at least this many consecutive entries at the same time, they are shown on one line. */
const BURST_MIN = 3;

/** Whether `next` is the same action as `event`, by the same server at the same time, on the next entry. */
function isFollowedBy(event: TraceEvent, next: TraceEvent): boolean {
  if (event.atUs !== next.atUs) return false;
  if (event.kind === "apply" && next.kind === "apply")
    return event.server === next.server && event.index + 1 === next.index;
  return (
    event.kind === "started" &&
    next.kind === "started" &&
    event.server === next.server &&
    event.term === next.term &&
    event.index + 1 === next.index
  );
}

function formatBurst(burst: readonly ListedEvent[], words: Vocabulary): string[] {
  const first = burst[0];
  const last = burst.at(-1)!;
  const summary = burst.length < BURST_MIN ? undefined : summarizeBurst(first, last, words);
  const sentences = summary === undefined ? burst.map((event) => sentenceOf(event, words)) : [summary];
  return sentences.map((sentence) => `${formatSeconds(first.atUs)}  ${sentence}`);
}

function summarizeBurst(first: TraceEvent, last: TraceEvent, { name }: Vocabulary): string | undefined {
  if (first.kind === "apply" && last.kind === "apply")
    return `${name(last.server)} applies indices ${first.index} to ${last.index}`;
  if (first.kind !== "started" || last.kind !== "started") return undefined;
  return `${name(last.server)} accepts commands at indices ${first.index} to ${last.index} in term ${last.term}`;
}

/**
 * Drops the kit's own warnings from the run of a program that isn't in TypeScript. Such a program never logs at that
 * level.
 */
export function withoutKitWarnings(events: readonly TraceEvent[]): TraceEvent[] {
  return events.filter((event) => event.kind !== "log" || event.level !== "warn");
}

export function formatLastPrints(events: readonly TraceEvent[], servers: number): string[] {
  const logs = events.filter((event) => event.kind === "log").slice(-LOG_LINES);
  return logs.map(({ atUs, server, text }) => {
    const indented = withoutColors(text).replaceAll("\n", "\n    ");
    return `${formatSeconds(atUs)}  ${nameOf(server, servers)}: ${indented}`;
  });
}

/** Whether an event is worth listing. Some kinds are listed only for the servers that the violation names. */
function isRelevant(event: TraceEvent, { servers }: Violation): event is ListedEvent {
  switch (event.kind) {
    case "fault":
      return !isIdle(event);
    case "boot":
      return event.incarnation > 1;
    case "started":
      return event.isLeader;
    case "start":
      return false;
    case "state":
      return event.isLeader || (event.term > 0 && servers.includes(event.server));
    case "apply":
    case "applySnapshot":
    case "invoke":
    case "ok":
      return servers.includes(event.server);
    default:
      return isMethodCall(event) || ["step", "crash", "pause", "resume", "stall", "unstall"].includes(event.kind);
  }
}
