/** Collects facts about a run that an error or an exceeded budget has stopped. They hold for every protocol. */
import type { EventOf, TraceEvent, NodeId } from "../engine/trace/event";
import { isTrigger } from "../engine/trace/turns";
import type { Violation } from "../laws/violation";
import type { Cited } from "./finding";
import { maxBy } from "./search-lists";
import { pendingTimers, TraceIndex } from "./trace-index";

/** A server that only has an election timer and a timer for each peer stays below this. */
const PENDING_MIN = 20;

export type StopFact = Cited &
  (
    | { kind: "failed-call"; send: EventOf<"send"> }
    | { kind: "largest-request"; send: EventOf<"send"> }
    | { kind: "last-save"; save: EventOf<"save">; saves: number }
    | { kind: "pending-timers"; timers: EventOf<"arm">[] }
  );

export function collectStopFacts(events: readonly TraceEvent[], { n }: Violation): StopFact[] {
  const last = events.at(n);
  if (last?.kind !== "throw" && last?.kind !== "overrun") return [];
  const run = new TraceIndex(events.slice(0, n));
  if (last.kind === "throw") return findFailedCall(run, last.server);
  if (["bytes", "volume"].includes(last.budget)) return findSizes(run, last.server);
  const timers = pendingTimers(run.between(last.server));
  return timers.length < PENDING_MIN ? [] : [{ kind: "pending-timers", timers }];
}

/** Finds the call whose failure began a node's last turn. */
function findFailedCall(run: TraceIndex, node: NodeId): StopFact[] {
  const trigger = run.between(node).findLast(isTrigger);
  const send = trigger?.kind === "noreply" ? run.calls.get(trigger.call)?.send : undefined;
  return send === undefined ? [] : [{ kind: "failed-call", send }];
}

function findSizes(run: TraceIndex, node: NodeId): StopFact[] {
  const facts: StopFact[] = [];
  const send = maxBy(run.eventsOf("send", node), ({ args }) => args.length);
  if (send !== undefined) facts.push({ kind: "largest-request", send });
  const saves = run.eventsOf("save", node);
  if (saves.length > 0) facts.push({ kind: "last-save", save: saves.at(-1)!, saves: saves.length });
  return facts;
}
