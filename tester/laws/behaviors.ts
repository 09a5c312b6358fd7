/**
 * Detects the behaviors that a test is meant to exercise, such as an election or a log compaction, in the events of a
 * run. A test names the behaviors that its run must show, so that a program can't pass by doing nothing.
 */
import { canonical } from "../engine/trace/canonical";
import type { NodeId, TraceEvent } from "../engine/trace/event";
import type { Quorum } from "../engine/trace/majority";
import { isWrite } from "../engine/trace/operations";

/** A behavior that a test exercises, such as an election. A run without edits must show it to pass. */
export interface BehaviorCheck {
  /** The section of the paper. */
  source: string;
  /** The message for a run that didn't show the behavior. */
  what: string;
  expected: string;
  /** Creates the checker for one run. It returns true for the event that shows the behavior. */
  fold(majority: Quorum): (event: TraceEvent) => boolean;
}

/**
 * All behaviors by name. Each is detected from events that every correct program produces, regardless of its method
 * names.
 */
export const BEHAVIORS = {
  election: {
    source: "Raft §5.2",
    what: "No leader was elected in this run.",
    expected: "a server that becomes leader",
    fold: () => (event) => event.kind === "state" && event.isLeader,
  },
  "re-election": {
    source: "Raft §5.2",
    what: "No second leader was elected in this run.",
    expected: "two servers that become leader, one after the other",
    fold: () => {
      const leaders = new Set<NodeId>();
      return (event) => {
        if (event.kind !== "state" || !event.isLeader) return false;
        leaders.add(event.server);
        return leaders.size > 1;
      };
    },
  },
  agreement: {
    source: "Raft §5.3",
    what: "The servers didn't agree on any entry in this run.",
    expected: "an entry that a majority of the servers applies",
    fold: (majority) => {
      const agreed = new Agreements(majority);
      return (event) => agreed.see(event) !== "no";
    },
  },
  succession: {
    source: "Raft §5.4",
    what: "The servers agreed only on entries from a single term in this run.",
    expected: "entries from the terms of two leaders, each applied by a majority of the servers",
    fold: (majority) => {
      const agreed = new Agreements(majority);
      const terms = new Set<number>();
      return (event) => {
        const term = agreed.see(event);
        if (typeof term !== "number") return false;
        terms.add(term);
        return terms.size > 1;
      };
    },
  },
  recovery: {
    source: "Raft §5.5, Figure 2",
    what: "No server applied anything after a crash in this run.",
    expected: "a server that applies an entry, crashes, and applies another entry after its restart",
    fold: () => {
      const applied = new Set<NodeId>();
      const restarted = new Set<NodeId>();
      return (event) => {
        if (event.kind === "boot" && applied.has(event.server)) restarted.add(event.server);
        if (event.kind === "apply") applied.add(event.server);
        return event.kind === "apply" && restarted.has(event.server);
      };
    },
  },
  compaction: {
    source: "Raft §7",
    what: "No server saved a snapshot and a shorter Raft state in this run.",
    expected: "a server that saves a snapshot and a smaller Raft state than before",
    fold: createCompactionChecker,
  },
  service: {
    source: "Raft §8",
    what: "No client got an answer to a write in this run.",
    expected: "a put or an append that is answered",
    fold: () => {
      const writes = new Writes();
      return (event) => writes.isAnswer(event);
    },
  },
  failover: {
    source: "Raft §8",
    what: "Clients got answers during only one term of this run.",
    expected: "writes that are answered in the term of one leader, and then in the term of another",
    fold: () => {
      const writes = new Writes();
      const terms = new Set<number>();
      let latest = -1;
      return (event) => {
        if (event.kind === "state" && event.isLeader) latest = Math.max(latest, event.term);
        if (!writes.isAnswer(event) || latest < 0) return false;
        terms.add(latest);
        return terms.size > 1;
      };
    },
  },
} as const satisfies { [behavior: string]: BehaviorCheck };

/** The name of a behavior that a test can require, such as an election. A run without edits must show it to pass. */
export type Behavior = keyof typeof BEHAVIORS;

/** Tracks each entry from the term in which a leader accepted it until a majority has applied it. */
class Agreements {
  private readonly commands = new Map<NodeId, string>();
  /** The latest term in which a leader accepted each command at each index. */
  private readonly terms = new Map<string, number>();
  /**
   * The term of each server that leads, according to `getState`. Some courses let a run continue after `start` has
   * returned a different term.
   */
  private readonly ledTerms = new Map<NodeId, number | undefined>();
  private readonly appliers = new Map<string, Set<NodeId>>();

  constructor(private readonly majority: Quorum) {}

  /**
   * If the event is an `apply`, and a majority has now applied that entry, returns the entry's term (or "of any term"
   * if the term is unknown). Otherwise returns "no".
   */
  see(event: TraceEvent): number | "of any term" | "no" {
    if (event.kind === "start") this.commands.set(event.server, canonical(event.command));
    if (event.kind === "state") this.ledTerms.set(event.server, event.isLeader ? event.term : undefined);
    if (event.kind === "started" && event.isLeader) {
      this.terms.set(
        `${event.index} ${this.commands.get(event.server)}`,
        this.ledTerms.get(event.server) ?? event.term,
      );
    }
    if (event.kind !== "apply") return "no";
    const entry = `${event.index} ${canonical(event.command)}`;
    const appliers = this.appliers.get(entry) ?? new Set();
    this.appliers.set(entry, appliers.add(event.server));
    return this.majority.isMadeBy(appliers) ? (this.terms.get(entry) ?? "of any term") : "no";
  }
}

class Writes {
  private readonly open = new Set<number>();

  isAnswer(event: TraceEvent): boolean {
    if (event.kind === "invoke" && isWrite(event)) this.open.add(event.operation);
    return event.kind === "ok" && this.open.delete(event.operation);
  }
}

/** The minimum length of a command to search for in a saved state. A shorter one could appear there by coincidence. */
const DISTINCTIVE_LENGTH = 8;

/**
 * Detects log compaction from a saved state that shrinks. A vote or a truncated log can shrink it too, so a save
 * without a snapshot doesn't count if it still contains the first command that the server applied.
 */
function createCompactionChecker(): (event: TraceEvent) => boolean {
  const sizes = new Map<NodeId, number>();
  const withSnapshot = new Set<NodeId>();
  const firstApplied = new Map<NodeId, string>();
  return (event) => {
    if (event.kind === "apply" && !firstApplied.has(event.server)) firstApplied.set(event.server, event.command);
    if (event.kind !== "save") return false;
    const { server, state, sizeBytes, snapshot } = event;
    const isShorter = sizeBytes < (sizes.get(server) ?? 0);
    sizes.set(server, sizeBytes);
    if (snapshot !== undefined) withSnapshot.add(server);
    if (!isShorter || !withSnapshot.has(server)) return false;
    const first = firstApplied.get(server) ?? "";
    return snapshot !== undefined || first.length < DISTINCTIVE_LENGTH || !state.includes(first);
  };
}
