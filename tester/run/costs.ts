/**
 * Reads from a trace what single commands and operations have cost in time and messages. It counts only those that had
 * a healthy cluster to themselves: they came before the run's first fault, and overlapped with no other.
 */
import type { NodeId, TraceEvent, EventOf } from "../engine/trace/event";

/** The most costs that one run reports. */
export const COSTS_MAX = 10;

export interface Cost {
  /** The name of a clerk's operation. Absent for a command that the tester gave to `start`. */
  op?: string | undefined;
  /** The time until the first server applied the command, or until the operation returned. */
  answerUs: number;
  /** For a command, the time until every server had applied it. */
  everywhereUs?: number | undefined;
  /** All requests and replies in the longer of these times, heartbeats included. */
  messages: number;
  /** The saves of all servers in that time. */
  saves: number;
}

const FAULTS: ReadonlySet<TraceEvent["kind"]> = new Set(["fault", "crash", "pause", "kill"]);

/** Counts the work from one event up to another. */
function workBetween(
  events: readonly TraceEvent[],
  from: TraceEvent,
  to: TraceEvent,
): Pick<Cost, "messages" | "saves"> {
  const kinds = events.slice(from.n, to.n).map(({ kind }) => kind);
  return {
    messages: kinds.filter((kind) => kind === "send" || kind === "answer").length,
    saves: kinds.filter((kind) => kind === "save").length,
  };
}

function* commandCosts(events: readonly TraceEvent[], servers: number): Generator<Cost> {
  const applied = Array<number>(servers).fill(0);
  // The latest call of `start` that found every earlier command applied, unless another call has followed it.
  let alone: TraceEvent | undefined;
  let lastIndex = 0;
  let firstApplyUs: number | undefined;
  for (const event of events) {
    if (FAULTS.has(event.kind)) return;
    if (event.kind === "start") {
      alone = alone === undefined && Math.min(...applied) >= lastIndex ? event : undefined;
      firstApplyUs = undefined;
    }
    if (event.kind === "started") {
      if (event.isLeader) lastIndex = Math.max(lastIndex, event.index);
      else alone = undefined;
    }
    if (event.kind !== "apply" && event.kind !== "applySnapshot") continue;
    applied[event.server] = event.index;
    if (alone === undefined || event.index < lastIndex) continue;
    firstApplyUs ??= event.atUs;
    if (Math.min(...applied) < lastIndex) continue;
    const times = { answerUs: firstApplyUs - alone.atUs, everywhereUs: event.atUs - alone.atUs };
    yield { ...times, ...workBetween(events, alone, event) };
    alone = undefined;
  }
}

/** A clerk's first operation is left out, because it includes the search for the leader. */
function* operationCosts(events: readonly TraceEvent[]): Generator<Cost> {
  const answered = new Set<NodeId>();
  let open = 0;
  let alone: EventOf<"invoke"> | undefined;
  for (const event of events) {
    if (FAULTS.has(event.kind)) return;
    if (event.kind === "invoke") alone = open++ === 0 && answered.has(event.server) ? event : undefined;
    if (event.kind !== "ok") continue;
    open--;
    answered.add(event.server);
    if (alone !== undefined)
      yield { op: alone.op, answerUs: event.atUs - alone.atUs, ...workBetween(events, alone, event) };
  }
}

export function measureCosts(events: readonly TraceEvent[]): Cost[] {
  const [run] = events;
  if (run.kind !== "run") return [];
  const costs: Cost[] = [];
  for (const cost of run.role === "raft" ? commandCosts(events, run.servers) : operationCosts(events))
    if (costs.push(cost) === COSTS_MAX) break;
  return costs;
}
