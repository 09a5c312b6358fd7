/**
 * Replays a run's events and tracks each server's state as the interface shows it. A protocol's subclass can track
 * more.
 */
import type { Fault, NodeId, TraceEvent } from "../engine/trace/event";
import type { Inspected } from "../engine/trace/inspected";
import { fieldsOf } from "../engine/trace/json-text";
import { inferred, type ObservedState } from "./server-state";

export class Servers<S extends ObservedState = ObservedState> {
  states: S[];
  private readonly disconnected = new Set<NodeId>();
  private readonly cuts = new Map<string, readonly [NodeId, NodeId]>();
  private groups: readonly (readonly NodeId[])[] = [];

  constructor(
    private readonly servers: number,
    readonly blank: S,
  ) {
    this.states = Array.from({ length: servers }, () => blank);
  }

  /** Processes the next event, and then the values that the servers' fields had after it. */
  take(event: TraceEvent, inspected: readonly Inspected[]): void {
    if (event.kind === "fault") this.fault(event);
    else if ("server" in event && event.server < this.servers) this.ofServer(event.server, event);
    for (const { server, fields } of inspected) this.tell(server, fieldsOf(fields));
  }

  protected change(server: NodeId, change: Partial<S>): void {
    this.states[server] = { ...this.states[server], ...change };
  }

  protected ofServer(id: NodeId, event: TraceEvent & { server: NodeId }): void {
    switch (event.kind) {
      case "boot":
        return this.boot(id, event.incarnation);
      case "crash":
        return this.known(id, { isUp: false, isPaused: false });
      case "pause":
        return this.known(id, { isPaused: true });
      case "resume":
        return this.known(id, { isPaused: false });
      case "state": {
        const { term, isLeader } = event;
        const role = isLeader ? ({ value: "leader" } as const) : inferred("follower" as const);
        return this.known(id, { term: { value: term }, role });
      }
      case "apply":
      case "applySnapshot":
        return this.known(id, { lastApplied: { value: event.index }, commitIndex: inferred(event.index) });
      default:
        return;
    }
  }

  protected boot(id: NodeId, _incarnation: number): void {
    this.states[id] = { ...this.blank, isUp: true, isCut: this.states[id].isCut };
  }

  /** Called with those fields of a server's object that have changed. */
  protected tell(_id: NodeId, _told: { [name: string]: unknown }): void {}

  /** Updates the fields that all protocols share. */
  private known(id: NodeId, change: Partial<ObservedState>): void {
    this.change(id, change as Partial<S>);
  }

  private fault(fault: Fault): void {
    const isServer = (node: NodeId): boolean => node < this.servers;
    if (fault.verb === "disconnect") fault.nodes.forEach((node) => this.disconnected.add(node));
    if (fault.verb === "reconnect") fault.nodes.forEach((node) => this.disconnected.delete(node));
    // Ignore a cut between a server and a clerk, because the server can still reach its cluster.
    if (fault.verb === "cut" && fault.link.every(isServer)) this.cuts.set(fault.link.join(), fault.link);
    if (fault.verb === "mend") this.cuts.delete(fault.link.join());
    if (fault.verb === "partition") this.groups = fault.sides.map((side) => side.filter(isServer));
    if (fault.verb === "heal") {
      this.disconnected.clear();
      this.cuts.clear();
      this.groups = [];
    }
    this.states.forEach((state, id) => {
      const isCut = this.isCut(id);
      if (state.isCut !== isCut) this.known(id, { isCut });
    });
  }

  /**
   * Whether a server is cut off. In a partition, the smaller side counts as cut off, or both sides if they are equal in
   * size.
   */
  private isCut(id: NodeId): boolean {
    if (this.disconnected.has(id) || [...this.cuts.values()].some((pair) => pair.includes(id))) return true;
    const own = this.groups.find((group) => group.includes(id));
    return own !== undefined && this.groups.some((group) => group !== own && group.length >= own.length);
  }
}
