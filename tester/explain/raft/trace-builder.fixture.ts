/** For tests: traces made by hand, in the words of the paper. Each line of theirs is 1 ms later than the one before. */
import type { Violation } from "../../laws/violation";
import type { Happening, NodeId, TraceEvent } from "../../engine/trace/event";
import { runEvent } from "../../engine/trace/run-event.fixture";
import { Trace } from "../../engine/trace/trace";

/** A log as terms: command `n` stands at index `n`, or what is given. */
export type Terms = readonly (number | { term: number; command: unknown })[];

/** What is saved, apart from the term. */
interface SavedFields {
  votedFor?: NodeId | null;
  log?: Terms;
  base?: number;
  baseTerm?: number;
  snapshot?: string;
}

function entriesFrom(first: number, terms: Terms): { term: number; command: unknown }[] {
  return terms.map((each, i) => (typeof each === "number" ? { term: each, command: first + i } : each));
}

export class TraceBuilder {
  private readonly trace = new Trace();
  private calls = 0;
  private readonly ends = new Map<number, { from: NodeId; to: NodeId }>();

  constructor(servers = 3, lab = "2b") {
    this.record(runEvent({ lab, scenario: "staged", servers }));
    for (let id = 0; id < servers; id++) this.record({ kind: "boot", server: id, incarnation: 1 });
  }

  get events(): readonly TraceEvent[] {
    return this.trace.events;
  }

  record(happening: Happening): TraceEvent {
    return this.trace.record(this.trace.events.length * 1_000, happening);
  }

  /** Its election timer fires: what it does next is done on that. */
  fire(server: NodeId): void {
    this.record({ kind: "fire", server, timer: 1 });
  }

  restart(server: NodeId, incarnation = 2): void {
    this.record({ kind: "crash", server, incarnation: incarnation - 1, kept: 0, cut: 0 });
    this.record({ kind: "boot", server, incarnation });
  }

  state(server: NodeId, term: number, role: "follower" | "leader" = "follower"): void {
    this.record({ kind: "state", server, term, isLeader: role === "leader" });
  }

  save(server: NodeId, currentTerm: number, fields: SavedFields = {}): void {
    const { votedFor = null, log = [], base = 0, baseTerm = 0, snapshot } = fields;
    const place = base === 0 ? {} : { lastIncludedIndex: base, lastIncludedTerm: baseTerm };
    this.saveText(
      server,
      JSON.stringify({ currentTerm, votedFor, log: entriesFrom(base + 1, log), ...place }),
      snapshot,
    );
  }

  saveText(server: NodeId, state: string, snapshot?: string): void {
    const carried = snapshot === undefined ? {} : { snapshot, snapshotBytes: snapshot.length };
    this.record({ kind: "save", server, state, sizeBytes: new TextEncoder().encode(state).length, ...carried });
  }

  apply(server: NodeId, index: number, command: unknown = index): void {
    this.record({ kind: "apply", server, index, command: JSON.stringify(command) });
  }

  /** `from` asks `to` for its vote, and `to` is handed that. @returns the call, to be answered */
  requestVote(from: NodeId, to: NodeId, term: number, lastLogIndex = 0, lastLogTerm = 0): number {
    return this.call(from, to, "Raft.requestVote", { term, candidateId: from, lastLogIndex, lastLogTerm });
  }

  appendEntries(
    from: NodeId,
    to: NodeId,
    term: number,
    prev: [index: number, term: number],
    log: Terms,
    commit = 0,
  ): number {
    const [prevLogIndex, prevLogTerm] = prev;
    const entries = entriesFrom(prevLogIndex + 1, log);
    const args = { term, leaderId: from, prevLogIndex, prevLogTerm, entries, leaderCommit: commit };
    return this.call(from, to, "Raft.appendEntries", args);
  }

  installSnapshot(from: NodeId, to: NodeId, term: number, lastIncludedIndex: number, lastIncludedTerm: number): number {
    const args = { term, leaderId: from, lastIncludedIndex, lastIncludedTerm, data: `up to ${lastIncludedIndex}` };
    return this.call(from, to, "Raft.installSnapshot", args);
  }

  /** Sends a request, which is handed to its receiver at once. */
  call(from: NodeId, to: NodeId, method: string, args: object): number {
    const call = this.send(from, to, method, args);
    this.deliver(call);
    return call;
  }

  send(from: NodeId, to: NodeId, method: string, args: object): number {
    const call = this.calls++;
    this.ends.set(call, { from, to });
    this.record({ kind: "send", server: from, to, call, method, args: JSON.stringify(args) });
    return call;
  }

  deliver(call: number): void {
    const { from, to } = this.ends.get(call)!;
    this.record({ kind: "deliver", server: to, from, call, copy: 0 });
  }

  answer(call: number, reply: object | null): void {
    const { from, to } = this.ends.get(call)!;
    this.record({ kind: "answer", server: to, to: from, call, reply: JSON.stringify(reply) });
  }

  /** The reply reaches whoever asked. */
  return(call: number): void {
    const { from, to } = this.ends.get(call)!;
    this.record({ kind: "return", server: from, from: to, call });
  }

  /** The run fails here, by a law. */
  violation(law: string, servers: NodeId[] = []): Violation {
    this.record({ kind: "step", text: "the end" });
    return this.violationAtLast(law, servers);
  }

  /** The last event has broken a law. */
  violationAtLast(law: string, servers: NodeId[]): Violation {
    const { n, atUs } = this.events.at(-1)!;
    const words = { title: "", source: "", what: "it went wrong", expected: "", got: "", often: "" };
    return { law, n, atUs, servers, frames: [], ...words };
  }
}
