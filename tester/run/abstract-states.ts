/**
 * Summarizes a cluster's states during a run as abstract states: which servers are up or leading, how their terms and
 * applied entries compare, and which kinds of messages are late. A search continues from rare abstract states. This
 * module knows nothing about the program.
 */
import { fnv1a } from "../base/fnv1a";
import { serverOf, type NodeId, type TraceEvent } from "../engine/trace/event";
import type { Trace } from "../engine/trace/trace";
import { withoutTimers } from "../engine/trace/timers";

/**
 * An abstract state's hash, and the number of the random fault during which it first occurred (0 before the first
 * fault).
 */
export interface AbstractState {
  id: number;
  fault: number;
}

/** A message in flight for longer than this is being held, or is waiting for a server. */
const LATE_US = 50_000;
interface AbstractServer {
  condition: "up" | "down" | "paused";
  isLeader: boolean;
  term: number;
  applied: number;
}

class StateAbstraction {
  private readonly servers: AbstractServer[];
  /**
   * The messages in flight, oldest first. The key is the call number for a request, and its bitwise complement for a
   * reply.
   */
  private readonly inFlight = new Map<number, { name: string; atUs: number }>();

  constructor(servers: number) {
    this.servers = Array.from({ length: servers }, () => ({ condition: "down", isLeader: false, term: 0, applied: 0 }));
  }

  /** Processes an event, and returns whether it may have changed the abstract state. */
  processEvent(event: TraceEvent): boolean {
    const { kind } = event;
    if (kind === "send") this.inFlight.set(event.call, { name: event.method, atUs: event.atUs });
    else if (kind === "answer") this.inFlight.set(~event.call, { name: "answer", atUs: event.atUs });
    else if (kind === "deliver") this.inFlight.delete(event.call);
    else if (kind === "return") this.inFlight.delete(~event.call);
    else if (kind === "lose") this.inFlight.delete(event.part === "request" ? event.call : ~event.call);
    const server = this.servers[serverOf(event)] as AbstractServer | undefined;
    return server !== undefined && this.updateServer(server, event);
  }

  private updateServer(server: AbstractServer, event: TraceEvent): boolean {
    switch (event.kind) {
      case "boot":
        Object.assign(server, { condition: "up", isLeader: false, applied: 0 });
        return true;
      case "crash":
        server.condition = "down";
        return true;
      case "pause":
        server.condition = "paused";
        return true;
      case "resume":
        server.condition = "up";
        return true;
      case "state":
        server.term = event.term;
        server.isLeader = event.isLeader;
        return true;
      case "apply":
      case "applySnapshot":
        server.applied = event.index;
        return true;
      default:
        return false;
    }
  }

  /** Encodes the current abstract state as a short string that doesn't depend on server ids. */
  encode(nowUs: number): string {
    const highest = { term: 0, applied: 0 };
    for (const { term, applied } of this.servers) {
      highest.term = Math.max(highest.term, term);
      highest.applied = Math.max(highest.applied, applied);
    }
    const servers = this.servers.map(({ condition, isLeader, term, applied }) => {
      return (
        // The digit packs three flags: is leader (4), is behind in term (2), and is behind in applied entries (1).
        condition[0] + (4 * Number(isLeader) + 2 * Number(term < highest.term) + Number(applied < highest.applied))
      );
    });
    const late = new Set<string>();
    for (const { name, atUs } of this.inFlight.values()) {
      if (nowUs - atUs <= LATE_US) break;
      late.add(name);
    }
    return [...servers.sort(), ...[...late].sort()].join(";");
  }
}

/** Returns a run's distinct abstract states, given the start time of each random fault. */
export function collectAbstractStates(
  { events }: Trace,
  servers: NodeId,
  faultsAtUs: readonly number[],
): AbstractState[] {
  const abstraction = new StateAbstraction(servers);
  const found = new Map<number, AbstractState>();
  let fault = 0;
  for (const event of withoutTimers(events)) {
    while (fault < faultsAtUs.length && faultsAtUs[fault] <= event.atUs) fault++;
    if (!abstraction.processEvent(event)) continue;
    // Collisions are rare with only about 10,000 abstract states.
    const id = fnv1a(abstraction.encode(event.atUs));
    if (!found.has(id)) found.set(id, { id, fault });
  }
  return [...found.values()];
}
