/**
 * Replays a run's events and tracks each server's state as the lab's interface shows it, for the timeline page. A
 * protocol's subclass can track more.
 */
import { parseFields } from "../engine/trace/json-text";
import type { Fault, NodeId, TraceEvent } from "../engine/trace/event";
import type { Inspected } from "../engine/trace/inspected";
import { markInferred, type ObservedState } from "./server-state";
import { Links } from "../engine/net/links";

export class Servers<S extends ObservedState = ObservedState> {
  states: S[];
  private readonly links = new Links();

  constructor(
    private readonly servers: number,
    readonly blank: S,
  ) {
    this.states = Array.from({ length: servers }, () => blank);
  }

  /** Processes the next event, and then the values that the servers' fields had after it. */
  take(event: TraceEvent, inspected: readonly Inspected[]): void {
    if (event.kind === "fault") this.fault(event);
    else if ("server" in event && event.server < this.servers) this.onServerEvent(event.server, event);
    for (const { server, fields } of inspected) this.onInspectedFields(server, parseFields(fields));
  }

  protected change(server: NodeId, change: Partial<S>): void {
    this.states[server] = { ...this.states[server], ...change };
  }

  protected onServerEvent(id: NodeId, event: TraceEvent & { server: NodeId }): void {
    switch (event.kind) {
      case "boot":
        return this.boot(id, event.incarnation);
      case "crash":
        return this.changeSharedFields(id, { isUp: false, isPaused: false });
      case "kill":
        return this.changeSharedFields(id, { isKilled: true });
      case "pause":
        return this.changeSharedFields(id, { isPaused: true });
      case "resume":
        return this.changeSharedFields(id, { isPaused: false });
      case "state": {
        const { term, isLeader } = event;
        const role = isLeader ? ({ value: "leader" } as const) : markInferred("follower" as const);
        return this.changeSharedFields(id, { term: { value: term }, role });
      }
      case "apply":
      case "applySnapshot":
        return this.changeSharedFields(id, {
          lastApplied: { value: event.index },
          commitIndex: markInferred(event.index),
        });
      default:
        return;
    }
  }

  protected boot(id: NodeId, _incarnation: number): void {
    this.states[id] = { ...this.blank, isUp: true, isCut: this.states[id].isCut };
  }

  /** Called with those fields of a server's object that have changed. */
  protected onInspectedFields(_id: NodeId, _fields: { [name: string]: unknown }): void {}

  /** Updates the fields that all protocols share. */
  private changeSharedFields(id: NodeId, change: Partial<ObservedState>): void {
    this.change(id, change as Partial<S>);
  }

  /**
   * A server is cut off if it can't reach one that is at least as well connected. So in a partition, the smaller side
   * is cut off, or both sides if they are equal in size.
   */
  private fault(fault: Fault): void {
    const { links } = this;
    links.apply(fault);
    const ids = [...this.states.keys()];
    const reached = ids.map((id) => ids.filter((other) => links.isOpen(id, other) && links.isOpen(other, id)));
    for (const [id, own] of reached.entries()) {
      const isWorseOff = reached.some(
        (others, other) => !own.includes(other) && !links.isDisconnected(other) && others.length >= own.length,
      );
      const isCut = isWorseOff || links.isDisconnected(id);
      if (this.states[id].isCut !== isCut) this.changeSharedFields(id, { isCut });
    }
  }
}
