/**
 * Tracks the entries that each server has applied, at every event of a run, for the cluster view. The trace shows these
 * for every program, even one whose log the tester can't read. A `place` is an index into the run's events.
 */
import type { JsonText, NodeId, TraceEvent } from "../../engine/trace/event";
import type { ObservedEntry } from "../../explain/server-state";
import { Changes } from "./changes";

/** The entries that one server has applied since its latest boot. */
export interface Applied {
  /**
   * The entries by index. All `Applied` values of one boot share this map, so it may also hold entries beyond `last`.
   */
  entries: Map<number, ObservedEntry>;
  last: number;
  /** The last index that the server's snapshot covers. */
  snapshot: number;
  /** Set once the server has saved a snapshot. The trace doesn't show the index of a service's own snapshot. */
  hasSnapshot?: true | undefined;
}

export class AppliedLogs {
  private readonly logs: Changes<Applied>[];
  /** The last command that was passed to each server's `start`. */
  private readonly lastStarted = new Map<NodeId, JsonText>();
  /** The term in which a leader accepted a command, by index and command. */
  private readonly acceptedTerms = new Map<string, number>();
  /** The term of the newest leader, and the term in which each index was first applied. */
  private leaderTerm: number | undefined;
  private readonly termsAtFirstApply = new Map<number, number | undefined>();

  constructor(servers: number) {
    this.logs = Array.from({ length: servers }, () => new Changes({ entries: new Map(), last: 0, snapshot: 0 }));
  }

  /** Records the next event, whose index is `place`. */
  take(event: TraceEvent & { server: NodeId }, place: number): void {
    const log = this.logs[event.server];
    const { last: before } = log;
    switch (event.kind) {
      case "start":
        this.lastStarted.set(event.server, event.command);
        return;
      case "started":
        if (event.isLeader) this.acceptedTerms.set(`${event.index} ${this.lastStarted.get(event.server)}`, event.term);
        return;
      case "state":
        if (event.isLeader) this.leaderTerm = Math.max(event.term, this.leaderTerm ?? 0);
        return;
      case "boot":
        return log.set(place, { ...before, entries: new Map(), last: 0 });
      case "save":
        return event.snapshot && !before.hasSnapshot ? log.set(place, { ...before, hasSnapshot: true }) : undefined;
      case "apply":
        before.entries.set(event.index, { term: this.termOf(event.index, event.command), command: event.command });
        return log.set(place, { ...before, last: Math.max(before.last, event.index) });
      case "applySnapshot":
        return log.set(place, { ...before, last: event.index, snapshot: event.index });
      case "snapshot":
        return log.set(place, { ...before, snapshot: Math.max(before.snapshot, event.index) });
      default:
        return;
    }
  }

  at(server: NodeId, place: number): Applied {
    return this.logs[server].at(place);
  }

  /**
   * Returns an entry's term. A service's `start` calls aren't traced, so use the leader's term when it was first
   * applied.
   */
  private termOf(index: number, command: JsonText): number | undefined {
    if (!this.termsAtFirstApply.has(index)) this.termsAtFirstApply.set(index, this.leaderTerm);
    return this.acceptedTerms.get(`${index} ${command}`) ?? this.termsAtFirstApply.get(index);
  }
}
