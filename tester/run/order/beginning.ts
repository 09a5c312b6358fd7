/**
 * Shortens the trace of a long run that got stuck, so that it ends a few seconds after progress stopped. The cause
 * comes before that wait, and the rest only repeats.
 */
import { serverOf, type DemandName, type EventOf, type TraceEvent } from "../../engine/trace/event";
import { Trace } from "../../engine/trace/trace";
import { findStuckClerk } from "./stuck-clerk";

/** The demands (progress that a scenario requires) that fail by timing out. */
const TIMEOUT_DEMANDS: readonly DemandName[] = ["leader", "agreement", "operation", "recovery"];
const FAULTS: readonly TraceEvent["kind"][] = ["fault", "boot", "crash", "pause", "resume", "kill"];

/** How much of the wait to keep, the best choice first. The diagnosis needs a few seconds to see what repeats. */
const RETAINED_WAITS_US = [10_000_000, 3_000_000];

/**
 * Returns the event at which a stuck run began to wait: the call of the operation that is stuck, or else the last
 * fault or applied entry. Returns undefined if the run ended in another way.
 */
export function findStartOfWait(events: readonly TraceEvent[]): TraceEvent | undefined {
  const end = events.at(-1)!;
  if (end.kind !== "overrun" && (end.kind !== "unmet" || !TIMEOUT_DEMANDS.includes(end.demand))) return undefined;
  const { servers } = events[0] as EventOf<"run">;
  const clerks =
    end.kind === "unmet" ? end.servers.filter((id) => id >= servers) : (findStuckClerk(events)?.nodes ?? []);
  if (clerks.length > 0) return events.findLast((event) => event.kind === "invoke" && clerks.includes(event.server));
  // The run exceeded a budget without a stuck clerk. Such a flood of events may begin at any time, so it has no known
  // start.
  if (end.kind === "overrun") return undefined;
  return events.findLast(({ kind }) => kind === "apply" || FAULTS.includes(kind));
}

/**
 * Returns the run as if it had given up a few seconds into its wait, as JSON Lines. If it can, it keeps the last
 * fault, since a fault may explain it. Returns undefined if the text has more than `maxChars` characters.
 */
export function truncateStuckTrace({ events }: Trace, maxChars: number): string | undefined {
  const start = findStartOfWait(events);
  if (start === undefined) return undefined;
  const { servers } = events[0] as EventOf<"run">;
  // Ignore the faults of clerks, which are numbered after the servers. The test is negated so that a fault without a
  // server counts.
  const fault = events.findLast((event) => FAULTS.includes(event.kind) && !(serverOf(event) >= servers));
  const fromUs = Math.max(start.atUs, fault?.atUs ?? 0);
  // While one server is stuck, the others may go on. Its own wait then began much earlier.
  const end = events.at(-1)!;
  const starts = new Set([fromUs, (end.kind === "unmet" && end.debt?.sinceUs) || fromUs]);
  for (const untilUs of [...starts].flatMap((startUs) => RETAINED_WAITS_US.map((waitUs) => startUs + waitUs))) {
    const beginning = new Trace();
    for (const event of events) if (event.atUs <= untilUs) beginning.events.push(event);
    const n = beginning.events.length;
    beginning.events.push({ ...end, n, atUs: untilUs });
    const jsonl = n < events.length ? beginning.jsonlWithin(maxChars) : undefined;
    if (jsonl !== undefined) return jsonl;
  }
  return undefined;
}
