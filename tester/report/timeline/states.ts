/** The states of servers over a run, at any event. */
import type { ServerState } from "../../explain/server-state";
import type { Servers } from "../../explain/server-tracker";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";

/** A state, and the place of the event from which on it is so. */
export interface Since {
  from: number;
  state: ServerState;
}

/** The last of these that began at a place or before it, by its position. */
export function lastUpTo(all: readonly { from: number }[], place: number): number {
  let [low, high] = [0, all.length - 1];
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (all[middle].from <= place) low = middle;
    else high = middle - 1;
  }
  return low;
}

function looksAlike(a: ServerState, b: ServerState): boolean {
  const isSame = a.role.value === b.role.value && a.term.value === b.term.value;
  return isSame && a.isUp === b.isUp && a.isPaused === b.isPaused && a.isCut === b.isCut;
}

/** The states of a whole run, at any event. */
export class StatesOverTime {
  private readonly blank: ServerState;
  /** By server, ascending: each change. */
  private readonly changes: Since[][];
  /** By server, ascending: changes of role, term, links, and of whether it is up. */
  readonly spans: Since[][];

  constructor(events: readonly TraceEvent[], told: readonly Inspected[], all: Servers) {
    const servers = all.states.length;
    this.blank = all.blank;
    this.changes = Array.from({ length: servers }, () => [{ from: 0, state: all.blank }]);
    this.spans = this.changes.map((list) => [...list]);
    let next = 0;
    events.forEach((event, place) => {
      const from = next;
      while (next < told.length && told[next].n <= event.n) next++;
      all.take(event, next === from ? NONE : told.slice(from, next));
      for (let id = 0; id < servers; id++) this.note(id, place, all.states[id]);
    });
  }

  private note(id: NodeId, from: number, state: ServerState): void {
    const changes = this.changes[id];
    if (changes[changes.length - 1].state === state) return;
    changes.push({ from, state });
    const spans = this.spans[id];
    if (!looksAlike(spans[spans.length - 1].state, state)) spans.push({ from, state });
  }

  /** The servers after the event at a place of the list; as they were before the run for a place below 0. */
  at(place: number): readonly ServerState[] {
    return this.changes.map((changes) => (place < 0 ? this.blank : changes[lastUpTo(changes, place)].state));
  }
}

const NONE: readonly Inspected[] = [];
