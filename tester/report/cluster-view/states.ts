/**
 * Tracks each server's state (role, term, log, up or down) at each event of a run, for the cluster view and the
 * timeline.
 */
import type { ObservedState } from "../../explain/server-state";
import type { Servers } from "../../explain/server-tracker";
import type { Inspected } from "../../engine/trace/inspected";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import { Changes } from "./changes";

function hasSameAppearance(a: ObservedState, b: ObservedState): boolean {
  const isSame = a.role.value === b.role.value && a.term.value === b.term.value;
  return isSame && a.isUp === b.isUp && a.isPaused === b.isPaused && a.isCut === b.isCut && a.isKilled === b.isKilled;
}

function hasSameLog(a: ObservedState, b: ObservedState): boolean {
  const log = a.log.value;
  const otherLog = b.log.value;
  const hasSameRange = log?.first === otherLog?.first && log?.length === otherLog?.length;
  const hasSameLastTerm = log?.entries[log.length - 1]?.term === otherLog?.entries[otherLog.length - 1]?.term;
  return hasSameRange && hasSameLastTerm && a.commitIndex.value === b.commitIndex.value;
}

export class StatesOverTime {
  private readonly changes: Changes<ObservedState>[];
  /**
   * A coarser history of each server. It changes only with the role, term or connectivity, or at a crash, restart or
   * pause.
   */
  readonly spans: Changes<ObservedState>[];
  private count = 0;

  constructor(private readonly tracker: Servers) {
    this.changes = tracker.states.map(() => new Changes(tracker.blank));
    this.spans = tracker.states.map(() => new Changes(tracker.blank));
  }

  /**
   * Processes the next event and the states that were inspected after it. Returns whether any server looks different
   * now.
   */
  take(event: TraceEvent, inspected: readonly Inspected[]): boolean {
    // The boot may be among the omitted events of a long run. If a server receives a message or fires a timer, it must
    // be up.
    const isActing = event.kind === "deliver" || event.kind === "fire";
    if (isActing && this.tracker.states[event.server]?.isUp === false)
      this.tracker.take({ ...event, kind: "boot", incarnation: 2 }, []);
    this.tracker.take(event, inspected);
    const from = this.count++;
    return this.tracker.states.map((state, id) => this.recordState(id, from, state)).includes(true);
  }

  private recordState(id: NodeId, from: number, state: ObservedState): boolean {
    const before = this.changes[id].last;
    if (before === state) return false;
    this.changes[id].set(from, state);
    if (hasSameAppearance(before, state)) return !hasSameLog(before, state);
    this.spans[id].set(from, state);
    return true;
  }

  /**
   * Returns the servers' states after the event at index `place`. A negative index gives their states before the run.
   */
  at(place: number): readonly ObservedState[] {
    return this.changes.map((changes) => (place < 0 ? this.tracker.blank : changes.at(place)));
  }
}
