import type { Violation } from "../laws/violation";
import { protocolIn } from "../protocols/protocols";
import { nameOf, secondsOf, type EventOf, type TraceEvent } from "../engine/trace/event";
import { Teller } from "../engine/trace/teller";
import type { Trace } from "../engine/trace/trace";

/** Most lines of a story, and of what servers printed. */
const STORY_LINES = 12;
const LOG_LINES = 40;

/** The few events before a violation: roles and terms, faults, starts and applied entries, the last ones of each. */
export function storyOf(trace: Trace, violation: Violation, servers: number): string[] {
  const teller = new Teller([], servers, protocolIn(trace.events).words);
  /** From the last event backwards, as they are found. */
  const bursts: TraceEvent[][] = [];
  for (let n = Math.min(violation.n, trace.events.length - 1); n >= 0; n--) {
    const event = trace.events[n];
    if (!isTold(event, violation) || teller.sentence(event) === undefined) continue;
    const next = bursts.at(-1);
    if (next !== undefined && isFollowedBy(event, next.at(-1)!)) next.push(event);
    else if (bursts.length < STORY_LINES) bursts.push([event]);
    else break;
  }
  const lines = bursts.reverse().flatMap((burst) => linesOf(burst.reverse(), teller, servers));
  return lines.slice(-STORY_LINES);
}

/** What a server does with one entry after another at the same instant is one line; so many entries at least. */
const BURST_MIN = 3;

/** Whether a server does at once with the next entry what it did with this one. */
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

function linesOf(burst: readonly TraceEvent[], teller: Teller, servers: number): string[] {
  const [first, last] = [burst[0], burst.at(-1)!];
  const words = burst.length < BURST_MIN ? undefined : burstWords(first, last, servers);
  const sentences = words === undefined ? burst.map((event) => teller.sentence(event)!) : [words];
  return sentences.map((sentence) => `${secondsOf(first.atUs)}  ${sentence}`);
}

function burstWords(first: TraceEvent, last: TraceEvent, servers: number): string | undefined {
  if (first.kind === "apply" && last.kind === "apply")
    return `${nameOf(last.server, servers)} applies index ${first.index} to ${last.index}`;
  if (first.kind !== "started" || last.kind !== "started") return undefined;
  return `${nameOf(last.server, servers)} takes commands at index ${first.index} to ${last.index} in term ${last.term}`;
}

/** What the servers printed, the last lines of it. */
export function printedBefore(trace: Trace, servers: number): string[] {
  const logs = trace.events.filter((event): event is EventOf<"log"> => event.kind === "log").slice(-LOG_LINES);
  return logs.map(({ atUs, server, text }) => {
    const indented = text.replaceAll("\n", "\n    ");
    return `${secondsOf(atUs)}  ${nameOf(server, servers)}: ${indented}`;
  });
}

/** Whether an event matters: to all, or because one of the servers in the violation is concerned. */
function isTold(event: TraceEvent, { servers }: Violation): boolean {
  switch (event.kind) {
    case "send":
    case "answer":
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
      return true;
  }
}
