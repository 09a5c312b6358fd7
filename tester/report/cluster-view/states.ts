/** The states of servers over a run, at any event. */
import type { ServerState } from "../../explain/server-state";
import type { Servers } from "../../explain/server-tracker";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { Changes } from "./changes";

function looksAlike(a: ServerState, b: ServerState): boolean {
  const isSame = a.role.value === b.role.value && a.term.value === b.term.value;
  return isSame && a.isUp === b.isUp && a.isPaused === b.isPaused && a.isCut === b.isCut;
}

function hasSameLog(a: ServerState, b: ServerState): boolean {
  const [own, other] = [a.log.value, b.log.value];
  const hasSameRange = own?.first === other?.first && own?.length === other?.length;
  const hasSameLastTerm = own?.entries[own.length - 1]?.term === other?.entries[other.length - 1]?.term;
  return hasSameRange && hasSameLastTerm && a.commitIndex.value === b.commitIndex.value;
}

/** The states of a run, at any event. */
export class StatesOverTime {
  /** By server, ascending: each change. */
  private readonly changes: Changes<ServerState>[];
  /** By server, ascending: changes of role, term, links, and of whether it is up. */
  readonly spans: Changes<ServerState>[];
  private count = 0;

  constructor(private readonly all: Servers) {
    this.changes = all.states.map(() => new Changes(all.blank));
    this.spans = all.states.map(() => new Changes(all.blank));
  }

  /** Takes the next event, and what the servers remembered after it. Returns whether a server looks different now. */
  take(event: TraceEvent, told: readonly Inspected[]): boolean {
    // The beginning of a long run may be left out. A server that gets a message or a timer is up.
    const isActing = event.kind === "deliver" || event.kind === "fire";
    if (isActing && this.all.states[event.server]?.isUp === false)
      this.all.take({ ...event, kind: "boot", incarnation: 2 }, []);
    this.all.take(event, told);
    const from = this.count++;
    let isNews = false;
    this.all.states.forEach((state, id) => (isNews = this.note(id, from, state) || isNews));
    return isNews;
  }

  private note(id: NodeId, from: number, state: ServerState): boolean {
    const before = this.changes[id].last;
    if (before === state) return false;
    this.changes[id].set(from, state);
    if (looksAlike(before, state)) return !hasSameLog(before, state);
    this.spans[id].set(from, state);
    return true;
  }

  /** The servers after the event at a place of the list; as they were before the run for a place below 0. */
  at(place: number): readonly ServerState[] {
    return this.changes.map((changes) => (place < 0 ? this.all.blank : changes.at(place)));
  }
}
