/**
 * Selects the key events of a failed run: the few events of the trace that led to the violation. They form the
 * narrative that the report prints under "What led to this".
 */
import type { Violation } from "../laws/violation";
import { EventDescriber, isIdle, type MessageWords } from "../engine/trace/event-describer";
import type { NodeId } from "../engine/trace/event";
import type { KeyEvent } from "./diagnosis";
import type { Finding } from "./finding";
import type { TraceIndex } from "./trace-index";

/** The maximum number of key events, which are listed under "What led to this". */
const LINES_MAX = 12;
/** The maximum number of messages to follow backward from an event. */
const STEPS_MAX = 4;

/**
 * Returns the few events that led to a violation. It follows messages backward from the violation and from the first
 * broken rule, and then adds the elections, the entry's history and the faults of the servers involved. The lines only
 * describe what happened; the finding explains what was wrong.
 */
export function selectKeyEvents(
  run: TraceIndex,
  first: Finding | undefined,
  violation: Violation,
  words?: MessageWords,
): KeyEvent[] {
  const selector = new KeyEventSelector(run, words);
  const end = Math.min(violation.n, run.events.length - 1);
  if (first !== undefined) selector.mark(first.n, 0);
  if (first?.earlier !== undefined) selector.mark(first.earlier, 1);
  selector.mark(end, 1);
  if (first !== undefined) selector.addRestart(first.servers[0], first.n, end);
  if (first !== undefined) selector.walk(first.n, 2);
  selector.walk(end, 3);
  selector.addLeaders(first?.term, first?.n ?? end);
  selector.addEntry(first?.index, first?.n ?? end);
  selector.addFaults([...new Set([...(first?.servers ?? []), ...violation.servers])], end);
  return selector.lines();
}

/** Collapses consecutive identical lines into the first one, with a count. */
export function foldRepeats(lines: readonly KeyEvent[]): KeyEvent[] {
  return lines.flatMap((line, i) => {
    if (line.text === lines[i - 1]?.text) return [];
    let times = 1;
    while (lines[i + times]?.text === line.text) times++;
    return times === 1 ? line : { ...line, text: `${line.text} (${times} times)` };
  });
}

class KeyEventSelector {
  /** The priority of each candidate event, by event number. 0 is the highest. */
  private readonly marks = new Map<number, number>();

  private readonly describer: EventDescriber;

  constructor(
    private readonly run: TraceIndex,
    words?: MessageWords,
  ) {
    this.describer = new EventDescriber(run.events, run.servers, words, run.name);
  }

  mark(n: number, weight: number): void {
    this.marks.set(n, Math.min(weight, this.marks.get(n) ?? weight));
  }

  /** Marks the chain of messages that caused an event, going back at most `HOPS_MAX` messages. */
  walk(from: number, weight: number): void {
    let n: number | undefined = from;
    for (let step = 0; n !== undefined && step < STEPS_MAX; step++) {
      n = this.causeOf(n);
      if (n !== undefined) this.mark(n, weight + step);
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
    const won = this.run.events
      .slice(0, until + 1)
      .filter((event) => event.kind === "state" && event.isLeader && (term === undefined || event.term === term));
    for (const { n } of won.slice(-2)) this.mark(n, 5);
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

  /** Returns the events with the highest priority, in trace order. The later event wins a tie. */
  lines(): KeyEvent[] {
    const candidates = [...this.marks].flatMap(([n, weight]) => {
      const line = this.describer.sentence(this.run.events[n]);
      return line === undefined ? [] : [{ n, weight, line }];
    });
    const kept = candidates.sort((a, b) => a.weight - b.weight || b.n - a.n).slice(0, LINES_MAX);
    return foldRepeats(
      kept.sort((a, b) => a.n - b.n).map(({ n, line }) => ({ n, atUs: this.run.events[n].atUs, text: line })),
    );
  }
}
