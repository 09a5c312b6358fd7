/** Builds traces by hand for tests, using the paper's terms. Each event happens 1 ms after the previous one. */
import type { Violation } from "../../laws/violation";
import type { EventData, NodeId, TraceEvent } from "../../engine/trace/event";
import { runEvent } from "../../engine/trace/run-event.fixture";
import { Trace } from "../../engine/trace/trace";

/** A log given as a list of terms. Unless an entry specifies a command, its command is its index. */
export type LogTerms = readonly (number | { term: number; command: unknown })[];

/** The saved state, apart from the term. */
interface SavedFields {
  votedFor?: NodeId | null;
  log?: LogTerms;
  base?: number;
  baseTerm?: number;
  snapshot?: string;
}

function entriesFrom(first: number, terms: LogTerms): { term: number; command: unknown }[] {
  return terms.map((each, i) => (typeof each === "number" ? { term: each, command: first + i } : each));
}

export class TraceBuilder {
  private readonly trace = new Trace();
  private calls = 0;
  private readonly ends = new Map<number, { from: NodeId; to: NodeId }>();

  constructor(servers = 3, lab = "2b", changesVoters = false) {
    this.record(runEvent({ lab, scenario: "staged", servers, facts: changesVoters ? { changesVoters } : {} }));
    for (let id = 0; id < servers; id++) this.record({ kind: "boot", server: id, incarnation: 1 });
  }

  get events(): readonly TraceEvent[] {
    return this.trace.events;
  }

  jsonl(): string {
    return this.trace.jsonl();
  }

  record(event: EventData): TraceEvent {
    return this.trace.record(this.trace.events.length * 1_000, event);
  }

  /** Fires the server's election timer, which starts a new turn. */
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

  /** Sends and delivers a RequestVote. Returns the call number, for use with `answer`. */
  requestVote(from: NodeId, to: NodeId, term: number, lastLogIndex = 0, lastLogTerm = 0): number {
    return this.call(from, to, "Raft.requestVote", { term, candidateId: from, lastLogIndex, lastLogTerm });
  }

  appendEntries(
    from: NodeId,
    to: NodeId,
    term: number,
    prev: [index: number, term: number],
    log: LogTerms,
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

  /** Sends a request and delivers it immediately. */
  call(from: NodeId, to: NodeId, method: string, args: object): number {
    const call = this.send(from, to, method, args);
    this.deliver(call);
    return call;
  }

  send(from: NodeId, to: NodeId, method: string, args: object): number {
    const call = ++this.calls;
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

  /** Delivers the reply to the sender of the request. */
  return(call: number): void {
    const { from, to } = this.ends.get(call)!;
    this.record({ kind: "return", server: from, from: to, call });
  }

  /** Adds a final event, and returns a violation of `law` at that event. */
  violation(law: string, servers: NodeId[] = []): Violation {
    this.record({ kind: "step", text: "the end" });
    return this.violationAtLast(law, servers);
  }

  /** Returns a violation of `law` at the last event. */
  violationAtLast(law: string, servers: NodeId[]): Violation {
    const { n, atUs } = this.events.at(-1)!;
    const words = { title: "", source: "", what: "it went wrong", expected: "", got: "", often: "" };
    return { law, n, atUs, servers, frames: [], ...words };
  }
}
