/** Builds short runs for tests, event by event. */
import type { Fault, EventData, TraceEvent } from "../../engine/trace/event";
import { buildFaultEvent } from "../../engine/trace/fault-text";
import { runEvent } from "../../engine/trace/run-event.fixture";
import { Trace } from "../../engine/trace/trace";

export class RunBuilder {
  private readonly trace = new Trace();
  private atUs = 0;
  private calls = 0;

  /** Boots all servers, with S0 as the leader of term 1. */
  constructor(
    private readonly servers = 3,
    protocol = "raft",
  ) {
    this.add({ ...runEvent({ servers }), protocol });
    for (let server = 0; server < servers; server++) {
      this.add({ kind: "boot", server, incarnation: 1 }, { kind: "state", server, term: 1, isLeader: server === 0 });
    }
  }

  get events(): readonly TraceEvent[] {
    return this.trace.events;
  }

  /** Records the events, and returns the number of the last one. */
  add(...events: EventData[]): number {
    for (const event of events) this.trace.record(this.atUs, event);
    return this.events.length - 1;
  }

  wait(ms: number): this {
    this.atUs += ms * 1_000;
    return this;
  }

  fault(fault: Fault): number {
    return this.add(buildFaultEvent(fault, 1, this.servers));
  }

  /** Sends a request, and returns the number of the RPC. */
  send(server: number, to: number, method: string, args: unknown): number {
    this.add({ kind: "send", server, to, call: ++this.calls, method, args: JSON.stringify(args) });
    return this.calls;
  }

  /** Records a complete RPC. The request and the reply take one millisecond each. */
  call(from: number, to: number, method: string, args: unknown, reply: unknown): void {
    const call = this.send(from, to, method, args);
    this.wait(1).add(
      { kind: "deliver", server: to, from, call, copy: 0 },
      { kind: "answer", server: to, to: from, call, reply: JSON.stringify(reply) },
    );
    this.wait(1).add({ kind: "return", server: from, from: to, call });
  }

  /** Makes S0 send a heartbeat to every other server ten times a second. */
  idle(seconds: number): void {
    const args = { term: 1, prevLogIndex: 0, entries: [], leaderCommit: 0 };
    for (let round = 0; round < 10 * seconds; round++) {
      this.wait(100);
      for (let to = 1; to < this.servers; to++)
        this.call(0, to, "Raft.appendEntries", args, { term: 1, success: true });
    }
  }
}
