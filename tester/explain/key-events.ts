/**
 * Ranks the key events of a failed run: the few events of the trace that led to the violation. They form the
 * narrative that the report prints under "What led to this".
 */
import type { NodeId, TraceEvent } from "../engine/trace/event";
import { isIdle } from "../engine/trace/event-describer";
import type { Violation } from "../laws/violation";
import type { Finding } from "./finding";
import type { TraceIndex } from "./trace-index";

/** The maximum number of messages to follow backward from an event. */
const HOPS_MAX = 4;

/**
 * Returns the events that led to a violation, the most important first. It follows messages backward from the violation
 * and from the first broken rule, and then adds the elections, the entry's history and the faults of the servers.
 */
export function rankKeyEvents(run: TraceIndex, firstFinding: Finding | undefined, violation: Violation): TraceEvent[] {
  const selector = new KeyEventSelector(run);
  // Each candidate event gets a priority, from 0 (the highest) to 7.
  const end = Math.min(violation.n, run.events.length - 1);
  if (firstFinding !== undefined) selector.mark(firstFinding.n, 0);
  if (firstFinding?.earlier !== undefined) selector.mark(firstFinding.earlier, 1);
  selector.mark(end, 1);
  if (firstFinding !== undefined) selector.addRestart(firstFinding.servers[0], firstFinding.n, end);
  if (firstFinding !== undefined) selector.markCauses(firstFinding.n, 2);
  selector.markCauses(end, 3);
  selector.addLeaders(firstFinding?.term, firstFinding?.n ?? end);
  selector.addEntry(firstFinding?.index, firstFinding?.n ?? end);
  selector.addFaults([...new Set([...(firstFinding?.servers ?? []), ...violation.servers])], end);
  return selector.ranked();
}

class KeyEventSelector {
  /** The priority of each candidate event, by event number. 0 is the highest. */
  private readonly marks = new Map<number, number>();

  constructor(private readonly run: TraceIndex) {}

  mark(n: number, priority: number): void {
    this.marks.set(n, Math.min(priority, this.marks.get(n) ?? priority));
  }

  /** Marks the chain of messages that caused an event, going back at most `HOPS_MAX` messages. */
  markCauses(from: number, priority: number): void {
    let n: number | undefined = from;
    for (let hop = 0; n !== undefined && hop < HOPS_MAX; hop++) {
      n = this.causeOf(n);
      if (n !== undefined) this.mark(n, priority + hop);
    }
  }

  private causeOf(n: number): number | undefined {
    const event = this.run.events[n];
    const trigger = event.kind === "deliver" || event.kind === "return" ? event : this.run.turnOf(event)?.trigger;
    if (trigger?.kind === "boot" || trigger?.kind === "start") return trigger.n;
    return this.run.sendingOf(trigger)?.n;
  }

  /** Marks the next crash and restart of the server that broke the rule. They are often what exposed the mistake. */
  addRestart(server: NodeId, from: number, until: number): void {
    const own = this.run.between(server, from - 1, until);
    for (const kind of ["crash", "boot"]) {
      const next = own.find((event) => event.kind === kind);
      if (next !== undefined) this.mark(next.n, 3);
    }
  }

  /** Marks the last two elections, considering only `term` if it is given. */
  addLeaders(term: number | undefined, until: number): void {
    const electionsWon = this.run.events
      .slice(0, until + 1)
      .filter((event) => event.kind === "state" && event.isLeader && (term === undefined || event.term === term));
    for (const { n } of electionsWon.slice(-2)) this.mark(n, 5);
  }

  /** Marks the events in which a leader accepted an entry at `index`, and in which servers applied it. */
  addEntry(index: number | undefined, until: number): void {
    if (index === undefined) return;
    for (const event of this.run.events.slice(0, until + 1)) {
      if (event.kind === "started" && event.isLeader && event.index === index) this.mark(event.n, 4);
      if (event.kind === "apply" && event.index === index) this.mark(event.n, 6);
    }
  }

  /** Marks the faults of the network, of the given servers, and of every server with a reply among the key events. */
  addFaults(violators: readonly number[], until: number): void {
    const marked = [...this.marks.keys()].map((n) => this.run.events[n]);
    const servers = [...violators, ...marked.flatMap((event) => (event.kind === "answer" ? [event.server] : []))];
    for (const event of this.run.events.slice(0, until + 1)) {
      const isNetwork = event.kind === "fault" && event.verb !== "network" && !isIdle(event);
      const isServerFault = ["crash", "pause", "resume", "kill"].includes(event.kind);
      const isRestart = event.kind === "boot" && event.incarnation > 1;
      const isTheirs = (isServerFault || isRestart) && servers.includes((event as { server: number }).server);
      if (isTheirs) this.mark(event.n, 5);
      else if ((event.kind === "snapshot" || event.kind === "applySnapshot") && violators.includes(event.server))
        this.mark(event.n, 6);
      else if (isNetwork) this.mark(event.n, 7);
    }
  }

  /** Returns the marked events by priority. The later event wins a tie. */
  ranked(): TraceEvent[] {
    return [...this.marks]
      .sort(([n, priority], [otherN, other]) => priority - other || otherN - n)
      .map(([n]) => this.run.events[n]);
  }
}
