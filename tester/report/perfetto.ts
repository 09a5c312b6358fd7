/**
 * Exports a run's trace in the Trace Event Format, so that it can be explored in Perfetto. Each server and clerk
 * becomes a process, each event that it handles a slice, and each message an arrow.
 */
import { getOrInsert } from "../base/get-or-insert";
import { escapeDeep } from "../base/text/displayed";
import { shown } from "../base/text/shown";
import { EventDescriber } from "../engine/trace/event-describer";
import { formatCall } from "../engine/trace/operations";
import { methodName, nameOf, type JsonText, type NodeId, type TraceEvent } from "../engine/trace/event";
import { parseJson } from "../engine/trace/json-text";
import { partOf } from "../engine/trace/turns";
import type { Violation } from "../laws/violation";
import { operationsIn } from "./clerk-operations";
import { nodesIn } from "./nodes";

/**
 * One record of the Trace Event Format, which Perfetto (ui.perfetto.dev) and chrome://tracing read. Times and durations
 * are whole microseconds of virtual time. trace-event-format.fixture.ts checks files against the format.
 */
export interface TraceRecord {
  name: string;
  /**
   * The phase: M metadata, X slice, i instant, C counter, b and e start and end of an async slice, s and f of a flow.
   */
  ph: "M" | "X" | "i" | "C" | "b" | "e" | "s" | "f";
  pid: number;
  tid: number;
  ts?: number;
  dur?: number;
  cat?: string;
  id?: number;
  /** The scope of an instant event: global, process or thread. */
  s?: "g" | "p" | "t";
  /** Binds the end of a flow to the enclosing slice. */
  bp?: "e";
  args?: Record<string, unknown>;
}

export interface PerfettoFile {
  displayTimeUnit: "ms";
  otherData: Record<string, string | number>;
  traceEvents: TraceRecord[];
}

/**
 * Events take no virtual time, so each is drawn with this duration, or until the node's next event if that is sooner.
 */
const SLICE_US = 100;

/** The tester's process ID. A node's ID is {@link FIRST_NODE} plus its number. Perfetto reserves ID 0. */
const TESTER_PID = 1;
const FIRST_NODE = 2;

/** The threads of each process. Perfetto requires thread IDs to be unique across the whole file. */
const THREADS = { events: "events", role: "term and role", up: "down or paused" } as const;
type Thread = keyof typeof THREADS;
const THREAD_NAMES = Object.keys(THREADS) as Thread[];

function pidOf(node: NodeId): number {
  return FIRST_NODE + node;
}

function threadOf(pid: number, thread: Thread = "events"): Pick<TraceRecord, "pid" | "tid"> {
  return { pid, tid: pid * 10 + THREAD_NAMES.indexOf(thread) };
}

interface OpenSlice {
  name: string;
  /** Whether it is drawn even if it takes no time. */
  isAlwaysDrawn?: boolean;
  fromUs: number;
}

/** The node, time and method of a sent message or a started handler. */
interface Departure {
  node: NodeId;
  atUs: number;
  method: string;
}

function parseIfJson(json: JsonText): unknown {
  return parseJson(json) ?? json;
}

class TraceWriter {
  readonly records: TraceRecord[] = [];
  private readonly describer: EventDescriber;
  /** The slice of each node's current event. */
  private readonly slices = new Map<NodeId, TraceRecord>();
  private readonly roles = new Map<NodeId, OpenSlice>();
  private readonly outages = new Map<NodeId, OpenSlice>();
  private readonly requests = new Map<number, Departure>();
  private readonly replies = new Map<number, Departure>();
  /** The delivered requests that have no reply yet, by call number. */
  private readonly handlers = new Map<number, Departure[]>();
  private lastId = 0;

  constructor(
    private readonly events: readonly TraceEvent[],
    servers: number,
  ) {
    this.describer = new EventDescriber(events, servers);
  }

  draw(violation: Violation | undefined): TraceRecord[] {
    const { events } = this;
    for (const event of events) {
      const text = shown(this.describer.line(event));
      if ("server" in event) this.addNodeEvent(event, event.server, text);
      else this.addClusterEvent(event, text);
      if (event.n === violation?.n)
        this.addInstant(TESTER_PID, "violation", violation.law, event.atUs, "g", violation.what);
    }
    this.closeOpenSlices(events.at(-1)?.atUs ?? 0);
    return this.sortRecords();
  }

  private addInstant(pid: number, cat: string, name: string, ts: number, s: "g" | "p" | "t", what?: string): void {
    const args = what === undefined ? {} : { what };
    this.records.push({ name, ph: "i", cat, ...threadOf(pid), ts, s, args });
  }

  private addCounter(node: NodeId, name: string, ts: number, value: number): void {
    this.records.push({ name, ph: "C", ...threadOf(pidOf(node)), ts, args: { [name]: value } });
  }

  private addInterval(node: NodeId, thread: Thread, cat: string, { name, fromUs }: OpenSlice, toUs: number): void {
    this.records.push({ name, ph: "X", cat, ...threadOf(pidOf(node), thread), ts: fromUs, dur: toUs - fromUs });
  }

  /**
   * Adds an async slice, which may overlap the node's other work. It shows a wait, such as an operation in progress.
   */
  private addAsyncSlice(node: NodeId, cat: string, name: string, fromUs: number, toUs: number, args: object): void {
    const common = { cat, name, ...threadOf(pidOf(node)), id: ++this.lastId };
    this.records.push({ ...common, ph: "b", ts: fromUs, args: { ...args } });
    this.records.push({ ...common, ph: "e", ts: toUs });
  }

  private addClusterEvent(event: TraceEvent, text: string): void {
    if (event.kind === "lose" || event.kind === "held") {
      this.addInstant(pidOf(event.from), "message", text, event.atUs, "t");
    } else if (event.kind === "fault" || event.kind === "step") {
      this.addInstant(TESTER_PID, event.kind, text, event.atUs, event.kind === "fault" ? "g" : "p");
    } else if (event.kind === "unmet") this.addInstant(TESTER_PID, "demand", text, event.atUs, "g");
  }

  private addNodeEvent(event: TraceEvent, node: NodeId, text: string): void {
    this.trackOutage(event, node);
    // A "trigger" starts a node's handling of an event, and an "effect" is something that the node does while handling
    // it.
    const part = partOf(event);
    // A `resume` event needs no slice. One is created with the first effect of the work that queued up during the
    // pause.
    if (part === "trigger" && event.kind !== "resume") this.slice(event, node, text);
    else if (part === "effect" || part === "error") this.addEffect(event, node, text);
    this.role(event, node);
    this.trackMessage(event, node);
    if (event.kind === "apply" || event.kind === "applySnapshot") {
      this.addCounter(node, "applied", event.atUs, event.index);
    }
  }

  private slice({ atUs, n, kind }: TraceEvent, node: NodeId, name: string): TraceRecord {
    const args = { n, effects: [] };
    const slice: TraceRecord = { name, ph: "X", cat: kind, ...threadOf(pidOf(node)), ts: atUs, dur: SLICE_US, args };
    this.slices.set(node, slice);
    this.records.push(slice);
    return slice;
  }

  /**
   * Adds an effect to the node's current slice. An effect at a later time was delayed by a pause, and gets its own
   * slice.
   */
  private addEffect(event: TraceEvent, node: NodeId, text: string): void {
    const before = this.slices.get(node);
    const slice = before?.ts === event.atUs ? before : this.slice(event, node, "after the pause");
    (slice.args!.effects as string[]).push(text);
    if (event.kind === "throw" || event.kind === "overrun")
      this.addInstant(pidOf(node), "error", text, event.atUs, "p");
  }

  private role(event: TraceEvent, node: NodeId): void {
    const isOver = event.kind === "crash" || event.kind === "state";
    const before = this.roles.get(node);
    if (isOver && before !== undefined) {
      const isVisible = event.atUs > before.fromUs || before.isAlwaysDrawn;
      if (isVisible) this.addInterval(node, "role", "role", before, event.atUs);
      this.roles.delete(node);
    }
    if (event.kind !== "state") return;
    const { term, isLeader, atUs } = event;
    this.roles.set(node, {
      name: isLeader ? `leader of term ${term}` : `term ${term}`,
      fromUs: atUs,
      isAlwaysDrawn: isLeader,
    });
    this.addCounter(node, "term", atUs, term);
  }

  private trackOutage(event: TraceEvent, node: NodeId): void {
    const { kind, atUs } = event;
    const before = this.outages.get(node);
    if (before !== undefined && ["boot", "resume", "crash"].includes(kind)) {
      this.addInterval(node, "up", "fault", before, atUs);
      this.outages.delete(node);
    }
    if (kind === "crash") this.outages.set(node, { name: "down", fromUs: atUs });
    if (kind === "pause") this.outages.set(node, { name: "paused", fromUs: atUs });
    if (kind === "crash" || kind === "pause") this.addInstant(pidOf(node), "fault", kind, atUs, "g");
    if (kind === "resume" || (kind === "boot" && event.incarnation > 1)) {
      this.addInstant(pidOf(node), "fault", kind === "boot" ? "restart" : kind, atUs, "p");
    }
    if (kind === "crash") this.endHandlersOf(node, atUs);
  }

  private trackMessage(event: TraceEvent, node: NodeId): void {
    const { atUs } = event;
    if (event.kind === "send") {
      const method = methodName(event.method);
      this.requests.set(event.call, { node, atUs, method });
      this.slices.get(node)!.args![`#${event.call}`] = parseIfJson(event.args);
    } else if (event.kind === "deliver") {
      const request = this.requests.get(event.call);
      this.addFlow(request, node, atUs);
      const handler = { node, method: request?.method ?? "call", atUs };
      getOrInsert(this.handlers, event.call, () => []).push(handler);
    } else if (event.kind === "answer") {
      const handler = this.handlers.get(event.call)?.shift();
      const method = `reply to ${this.describer.method(event.call)}`;
      this.replies.set(event.call, { node, atUs, method });
      this.slices.get(node)!.args![`reply #${event.call}`] = parseIfJson(event.reply);
      if (handler !== undefined) this.endHandler(handler, atUs, {});
    } else if (event.kind === "return") this.addFlow(this.replies.get(event.call), node, atUs);
  }

  /** Draws a message as an arrow. A message that never arrives has no arrow. */
  private addFlow(from: Departure | undefined, node: NodeId, atUs: number): void {
    if (from === undefined) return;
    const common = { cat: "message", name: from.method, id: ++this.lastId };

    this.records.push({ ...common, ph: "s", ...threadOf(pidOf(from.node)), ts: from.atUs });
    this.records.push({ ...common, ph: "f", bp: "e", ...threadOf(pidOf(node)), ts: atUs });
  }

  /** A handler that replies at once needs no slice of its own. */
  private endHandler({ node, method, atUs: fromUs }: Departure, atUs: number, args: object): void {
    if (atUs > fromUs) this.addAsyncSlice(node, "handler", method, fromUs, atUs, args);
  }

  private endHandlersOf(node: NodeId, atUs: number): void {
    // All copies of a request go to the same node.
    for (const waiting of this.handlers.values().filter(([first]) => first?.node === node))
      for (const handler of waiting.splice(0)) this.endHandler(handler, atUs, { answer: "none" });
  }

  private closeOpenSlices(atUs: number): void {
    for (const [node, role] of this.roles) this.addInterval(node, "role", "role", role, atUs);
    for (const [node, outage] of this.outages) this.addInterval(node, "up", "fault", outage, atUs);
    for (const { invoke, ok } of operationsIn(this.events)) {
      const answer = ok === undefined ? "none" : (ok.reply ?? ok.value ?? "ok");
      this.addAsyncSlice(invoke.server, "operation", shown(formatCall(invoke)), invoke.atUs, ok?.atUs ?? atUs, {
        answer,
      });
    }
    for (const { node } of [...this.handlers.values()].flat()) this.endHandlersOf(node, atUs);
  }

  /** Sorts the records by time. Slices come first among records with the same time, so that arrows can bind to them. */
  private sortRecords(): TraceRecord[] {
    const rank = ({ ph }: TraceRecord): number => (ph === "X" ? 0 : ph === "e" ? 2 : 1);
    const sorted = this.records.sort((a, b) => a.ts! - b.ts! || rank(a) - rank(b));
    fitSlices(sorted);
    return sorted;
  }
}

/** Shortens each event's slice so that it doesn't overlap the same node's next event. */
function fitSlices(sorted: readonly TraceRecord[]): void {
  // Going back in time, track for each thread the time of the slice seen last, and the next later time.
  const next = new Map<number, { ts: number; after: number }>();
  for (const record of sorted.toReversed()) {
    // Only the slices of handled events have `effects`.
    if (record.args?.effects === undefined) continue;
    const seen = next.get(record.tid);
    const after = seen === undefined ? Infinity : seen.ts === record.ts ? seen.after : seen.ts;
    next.set(record.tid, { ts: record.ts!, after });
    record.dur = Math.min(SLICE_US, after - record.ts!);
  }
}

function metadataRecords(nodes: readonly NodeId[], servers: number): TraceRecord[] {
  const processes = [
    { pid: TESTER_PID, name: "tester" },
    ...nodes.map((node) => ({ pid: pidOf(node), name: nameOf(node, servers) })),
  ];
  return processes.flatMap(({ pid, name }): TraceRecord[] => [
    { name: "process_name", ph: "M", ...threadOf(pid), args: { name } },
    { name: "process_sort_index", ph: "M", ...threadOf(pid), args: { sort_index: pid } },
    ...THREAD_NAMES.map((thread): TraceRecord => ({
      name: "thread_name",
      ph: "M",
      ...threadOf(pid, thread),
      args: { name: THREADS[thread] },
    })),
  ]);
}

/** Converts a run to a Perfetto file, with one process for each server, each clerk and the tester. */
export function buildPerfettoFile(events: readonly TraceEvent[], token: string, violation?: Violation): PerfettoFile {
  const servers = events[0]?.kind === "run" ? events[0].servers : 1;
  const records = new TraceWriter(events, servers).draw(violation);
  return escapeDeep({
    displayTimeUnit: "ms" as const,
    otherData: {
      token,
      time: "virtual, in microseconds",
      slices: `events take no time, but are drawn up to ${SLICE_US} µs wide`,
    },
    traceEvents: [...metadataRecords(nodesIn(events, servers), servers), ...records],
  });
}
