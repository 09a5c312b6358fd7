import type { Violation } from "../laws/violation";
import type { NodeId } from "../engine/trace/event";
import type { RunView } from "./run-view";

/**
 * The events that can have caused a violation (Lamport's "happened before"): a prefix of each server's events, found by following
 * messages backward from the violation's servers. If the violation names no server, all earlier events count.
 */
export class Past {
  private readonly until = new Map<NodeId, number>();

  constructor({ events, calls }: RunView, { servers, n }: Violation) {
    const end = Math.min(n, events.length - 1);
    const last = events[end];
    const own = servers.length > 0 && "server" in last ? [...servers, last.server] : servers;
    const all = (): NodeId[] => events.flatMap((event) => (event.kind === "boot" ? [event.server] : []));
    for (const id of own.length > 0 ? own : all()) this.until.set(id, end);
    for (let i = end; i >= 0; i--) {
      const event = events[i];
      if ((event.kind !== "deliver" && event.kind !== "return") || i > this.of(event.server)) continue;
      const call = calls.get(event.call);
      const cause = event.kind === "deliver" ? call?.send : call?.answer;
      if (cause !== undefined) this.until.set(cause.server, Math.max(this.of(cause.server), cause.n));
    }
  }

  /** Whether this server's event `n` is in the causal past. */
  has(server: NodeId, n: number): boolean {
    return n <= this.of(server);
  }

  private of(server: NodeId): number {
    return this.until.get(server) ?? -1;
  }
}
