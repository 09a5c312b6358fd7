/**
 * The state that survives a simulated power cut. It is rebuilt from the trace, so that a new cluster can continue the
 * run.
 */
import type { EventOf, EventData, NodeId, TraceEvent } from "../trace/event";
import { partOf } from "../trace/turns";
import { Server } from "./server";
import { withoutTimers } from "../trace/timers";

export interface DurableState {
  atUs: number;
  /** The servers, which are all down but still have their disks. */
  servers: Server[];
  /** The numbers of clerks, operations and calls so far. */
  clerks: number;
  operations: number;
  calls: number;
  /** The entries that the service above Raft has received, and the snapshots that it has made. */
  served: EventOf<"apply" | "snapshot">[];
}

/** @param past all events from the start of the run up to the power cut */
export function buildDurableState(past: readonly TraceEvent[], size: number): DurableState {
  const servers = Array.from({ length: size }, (_, id) => new Server(id));
  const atUs = past.at(-1)!.atUs;
  const durable: DurableState = { atUs, servers, clerks: 0, operations: 0, calls: 0, served: [] };
  for (const event of withoutTimers(past)) applyEvent(event, durable);
  return durable;
}

function applyEvent(event: TraceEvent, durable: DurableState): void {
  const { servers } = durable;
  switch (event.kind) {
    case "boot":
      if (event.server < servers.length) servers[event.server].incarnation = event.incarnation;
      else durable.clerks = event.server - servers.length + 1;
      break;
    case "save":
      servers[event.server].disk.save(event.state, event.wrapped ?? event.snapshot);
      break;
    case "apply":
      servers[event.server].appliedBefore = Math.max(servers[event.server].appliedBefore, event.index);
      durable.served.push(event);
      break;
    case "snapshot":
      durable.served.push(event);
      break;
    case "state":
      if (event.isLeader) servers[event.server].termsLed.add(event.term);
      break;
    case "send":
      durable.calls = event.call;
      break;
    case "invoke":
      durable.operations = event.operation;
      break;
    default:
      break;
  }
}

/**
 * Returns a crash event for each server that is up after event `n`. The power may fail while a server is partway
 * through the effects (sends, saves and so on) of handling one event. Its crash then has the number of effects that
 * happened in `kept`, and the number that were lost in `cut`. That crash is listed first, because the laws expect it
 * right after the server's last completed effect.
 *
 * @param events the trace, which must include the lost effects
 */
export function buildCrashEvents(events: readonly TraceEvent[], n: number, size: number): EventData[] {
  const up = new Map<NodeId, number>();
  for (let i = 0; i <= n; i++) {
    const event = events[i];
    if (event.kind === "boot" && event.server < size) up.set(event.server, event.incarnation);
    else if (event.kind === "crash") up.delete(event.server);
  }
  const crashes = [...up].map(([server, incarnation]) => {
    const cut = countConsecutiveEffects(events, server, n + 1, 1);
    const kept = cut === 0 ? 0 : countConsecutiveEffects(events, server, n, -1);
    return { kind: "crash" as const, server, incarnation, kept, cut };
  });
  return crashes.sort((a, b) => b.cut - a.cut || a.server - b.server);
}

function countConsecutiveEffects(events: readonly TraceEvent[], server: NodeId, from: number, step: 1 | -1): number {
  const isOwn = (event: TraceEvent | undefined): boolean =>
    event !== undefined && "server" in event && event.server === server && partOf(event) === "effect";
  let count = 0;
  while (isOwn(events[from + step * count])) count++;
  return count;
}
