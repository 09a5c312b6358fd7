/**
 * A small executable specification of Raft's safety properties (Ongaro and Ousterhout 2014, Figure 3 and §5). It checks
 * a whole trace and shares no code with tester/laws. `npm run tools -- oracle` compares the two.
 */
import { isDeepStrictEqual } from "node:util";
import type { EventOf, JsonText, NodeId, TraceEvent } from "../../../tester/engine/trace/event";
import { Causality, type Step } from "./causality";

/** The properties. When one is violated, one of the listed laws from tester/laws must report it too. */
export const PROPERTIES = {
  /** Each term has at most one leader. */
  "election-safety": ["one-leader-a-term"],
  /** A leader has communicated with a majority since it entered its term or last booted, whichever is later. */
  "elected-by-many": ["elected-by-a-majority", "begins-as-follower"],
  /** All servers apply the same command at an index. */
  "state-machine-safety": ["same-command-same-index"],
  /**
   * A server applies entries in order from the first. A snapshot may only skip ahead, over already applied entries
   * (§7).
   */
  "applied-one-by-one": ["applied-in-order", "snapshots-cover-what-was-applied"],
  /** A server applies an entry only if it could know that a majority had the entry. */
  "committed-by-many": ["committed-by-a-majority"],
  /** A server's term never decreases while the server is up. */
  "terms-grow": ["terms-never-go-back"],
};
type Property = keyof typeof PROPERTIES;

/** The first event at which a property doesn't hold. */
export interface Breach {
  property: Property;
  n: number;
}

interface Server {
  term: number;
  /** The step in which the server entered its term. */
  came: Step;
  /** A step that was interrupted by a crash. The server may have entered any term during that step. */
  cut: Step | undefined;
  /** The last applied index, or `undefined` after a snapshot that covers an unknown number of entries. */
  applied: number | undefined;
  /** The snapshot on the server's disk now, and the one that was there at boot. */
  saved: string | undefined;
  booted: string | undefined;
}

class Specification {
  private readonly causality = new Causality();
  private readonly servers = new Map<NodeId, Server>();
  private readonly leaders = new Map<number, NodeId>();
  private readonly commands = new Map<number, JsonText>();
  /** The last index that each of the tester's snapshots covers. */
  private readonly covered = new Map<string, number>();
  private readonly starts: { command: JsonText; step: Step }[] = [];

  constructor(private readonly run: EventOf<"run">) {}

  /** Returns the properties that this event violates. */
  next(event: TraceEvent): Property[] {
    this.causality.see(event);
    switch (event.kind) {
      case "boot":
        this.boot(event);
        return [];
      case "crash":
        if (event.cut > 0) this.server(event.server).cut = this.causality.stepOf(event.server);
        return [];
      case "save":
        if (event.snapshot !== undefined) this.server(event.server).saved = event.snapshot;
        return [];
      case "snapshot":
        this.covered.set(event.snapshot, event.index);
        return [];
      case "start":
        this.starts.push({ command: event.command, step: this.causality.stepOf(event.server) });
        return [];
      case "state":
        return this.show(event);
      case "applySnapshot":
        return this.restore(event);
      case "apply":
        return this.apply(event);
      default:
        return [];
    }
  }

  private server(id: NodeId): Server {
    return this.servers.get(id)!;
  }

  private boot({ server }: EventOf<"boot">): void {
    const { cut, saved } = this.servers.get(server) ?? {};
    const came = this.causality.stepOf(server);
    const applied = saved === undefined ? 0 : this.covered.get(saved);
    this.servers.set(server, { term: -1, came, cut, saved, booted: saved, applied });
  }

  private restore({ server: id, index, snapshot }: EventOf<"applySnapshot">): Property[] {
    const server = this.server(id);
    const before = server.applied ?? 0;
    server.applied = Math.max(before, index);
    const goesBack = index <= before && snapshot !== server.booted;
    return goesBack || !this.wasApplied(index) ? ["applied-one-by-one"] : [];
  }

  private wasApplied(index: number): boolean {
    return index === 0 || this.commands.has(index);
  }

  private show({ server: id, term, isLeader }: EventOf<"state">): Property[] {
    const server = this.server(id);
    const isBack = term < server.term;
    if (term !== server.term) {
      server.came = server.cut ?? this.causality.stepOf(id);
      server.cut = undefined;
      server.term = term;
    }
    const broken: Property[] = isBack ? ["terms-grow"] : [];
    if (!isLeader) return broken;
    if ((this.leaders.get(term) ?? id) !== id) broken.push("election-safety");
    this.leaders.set(term, id);
    if (!this.isMajority(this.causality.between(server.came, this.causality.stepOf(id))))
      broken.push("elected-by-many");
    return broken;
  }

  private apply({ server: id, index, command }: EventOf<"apply">): Property[] {
    const server = this.server(id);
    const broken: Property[] = [];
    const follows = server.applied === undefined ? this.wasApplied(index - 1) : index === server.applied + 1;
    if (!follows) broken.push("applied-one-by-one");
    server.applied = index;
    const first = this.commands.get(index);
    if (first === undefined) this.commands.set(index, command);
    else if (!isSame(first, command)) broken.push("state-machine-safety");
    // In a service, start() is called inside the server, so the trace doesn't show those calls.
    if (this.run.role === "raft" && !this.isCommitted(command, this.causality.stepOf(id)))
      broken.push("committed-by-many");
    return broken;
  }

  private isCommitted(command: JsonText, end: Step): boolean {
    const starts = this.starts.filter((start) => isSame(start.command, command));
    const knowing = starts.flatMap(({ step }) => [...this.causality.between(step, end)]);
    return starts.length === 0 || this.isMajority(new Set(knowing));
  }

  private isMajority(nodes: ReadonlySet<NodeId>): boolean {
    const servers = [...nodes].filter((node) => node < this.run.servers);
    return servers.length > this.run.servers / 2;
  }
}

function isSame(a: JsonText, b: JsonText): boolean {
  return a === b || isDeepStrictEqual(JSON.parse(a), JSON.parse(b));
}

/** Returns the properties that are violated at a run's first unsafe event, or an empty list for a safe run. */
export function breachesIn(events: readonly TraceEvent[]): Breach[] {
  const specification = new Specification(events[0] as EventOf<"run">);
  for (const event of events) {
    const broken = specification.next(event);
    if (broken.length > 0) return broken.map((property) => ({ property, n: event.n }));
  }
  return [];
}
