/** Scripts the events of a run and feeds them to a law. It doesn't need Go. */
import type { Json } from "../../../tester/api";
import type { EventOf, Group, Happening } from "../../../tester/engine/trace/event";
import { runEvent } from "../../../tester/engine/trace/run-event.fixture";
import { Trace } from "../../../tester/engine/trace/trace";
import { judge, type Law } from "../../../tester/laws/law";

/** The only server of each group, and the clients. */
export const [STORE, G1, G2, C0, C1, C2] = [0, 1, 2, 3, 4, 5];

const GROUPS: Group[] = [
  { name: "store", servers: [STORE], runs: "store", isPlain: true },
  { name: "G1", servers: [G1] },
  { name: "G2", servers: [G2] },
];

/** The time between two events. */
const STEP_US = 1_000_000;

export class Script {
  private readonly events: Happening[] = [];
  private readonly open = new Map<number, number>();

  constructor() {
    for (const client of [C0, C1, C2]) this.add({ kind: "boot", server: client, incarnation: 1 });
  }

  add(...events: Happening[]): this {
    this.events.push(...events);
    return this;
  }

  begin(client: number, op: string, ...args: Json[]): this {
    const operation = this.events.length;
    this.open.set(client, operation);
    return this.add({ kind: "invoke", server: client, operation, op, key: "", args: JSON.stringify(args) });
  }

  end(client: number, result: Json = null): this {
    return this.add({ kind: "ok", server: client, operation: this.open.get(client)!, reply: JSON.stringify(result) });
  }

  /** Delivers a request to its server. If `reply` is omitted, the call stays pending. */
  call(client: number, to: number, method: string, args: Json, reply?: Json): this {
    const call = this.events.length;
    this.add({ kind: "send", server: client, to, call, method, args: JSON.stringify(args) });
    this.add({ kind: "deliver", server: to, from: client, call, copy: 0 });
    if (reply === undefined) return this;
    this.add({ kind: "answer", server: to, to: client, call, reply: JSON.stringify(reply) });
    return this.add({ kind: "return", server: client, from: to, call });
  }

  /** Returns a law's first violation, for a program that uses either its own messages or the handout's. */
  breachOf(law: Law, messages: "own" | "handout" = "own"): ReturnType<ReturnType<typeof judge>> {
    const trace = new Trace();
    const facts = { groups: GROUPS, hasOwnMessages: messages === "own" || undefined };
    const run = trace.record(0, runEvent({ role: "sharded", servers: GROUPS.length, facts }));
    const judged = judge([law], run as EventOf<"run">);
    for (const [i, event] of [...this.events, { kind: "end" } as const].entries()) {
      const breach = judged(trace.record(i * STEP_US, event));
      if (breach !== undefined) return breach;
    }
    return undefined;
  }
}
