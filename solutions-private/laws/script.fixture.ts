/** Scripts the events of a run and feeds them to a law. */
import { lawOnHistory } from "../../labs/shared/versioned/history";
import type { Json } from "../../tester/api";
import type { EventOf, Group, RpcPart } from "../../tester/engine/trace/event";
import { runEvent } from "../../tester/engine/trace/run-event.fixture";
import { Trace } from "../../tester/engine/trace/trace";
import { IndexedRun, type RunView } from "../../tester/laws/goals/run-view";
import { judge, type Law } from "../../tester/laws/law";
import type { TimedEventData } from "../../tester/laws/made-trace.fixture";

// The only server of each group.
export const STORE = 0;
export const G1 = 1;
export const G2 = 2;
// The clients.
export const C0 = 3;
export const C1 = 4;
export const C2 = 5;

const GROUPS: Group[] = [
  { name: "store", servers: [STORE], runs: "store", isPlain: true },
  { name: "G1", servers: [G1] },
  { name: "G2", servers: [G2] },
];

/** The default time between two events. */
const STEP_MS = 1_000;

/** The laws of a run share one history, so the tested law never runs alone. */
const OTHER_LAW = lawOnHistory("Anything goes", () => ({}));

export const OK = { status: "OK" };

export class Script {
  private readonly events: TimedEventData[] = [];
  private readonly calls: { client: number; to: number; call: number }[] = [];
  private readonly open = new Map<number, number>();

  constructor() {
    for (const client of [C0, C1, C2]) this.add({ kind: "boot", server: client, incarnation: 1 });
  }

  add(...events: TimedEventData[]): this {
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
    this.send(client, to, method, args).deliver();
    return reply === undefined ? this : this.answer(reply).arrive();
  }

  send(client: number, to: number, method: string, args: Json): this {
    const call = this.calls.length;
    this.calls.push({ client, to, call });
    return this.add({ kind: "send", server: client, to, call, method, args: JSON.stringify(args) });
  }

  /** @param which the call's position; −1 is the latest */
  deliver(which = -1, copy = 0): this {
    const { client, to, call } = this.calls.at(which)!;
    return this.add({ kind: "deliver", server: to, from: client, call, copy });
  }

  answer(reply: Json, which = -1): this {
    const { client, to, call } = this.calls.at(which)!;
    return this.add({ kind: "answer", server: to, to: client, call, reply: JSON.stringify(reply) });
  }

  /** The latest call's reply reaches its client. */
  arrive(): this {
    const { client, to, call } = this.calls.at(-1)!;
    return this.add({ kind: "return", server: client, from: to, call });
  }

  /** The latest call's request or reply is lost. */
  lose(part: RpcPart): this {
    const { client, to: server, call } = this.calls.at(-1)!;
    const [from, to] = part === "request" ? [client, server] : [server, client];
    return this.add({ kind: "lose", call, part, from, to, why: "lost" });
  }

  timeOut(client: number, fields: Partial<EventOf<"unmet">> = {}): this {
    return this.add({
      kind: "unmet",
      demand: "operation",
      servers: [client],
      expected: "soon",
      got: "none",
      ...fields,
    });
  }

  /** Returns `what | expected | got` for a program that uses the README's messages. Empty fields are left out. */
  wordsOf(law: Law): string | undefined {
    const violation = this.findViolation(law, "handout");
    return violation && [violation.what, violation.expected, violation.got].filter((text) => text !== "").join(" | ");
  }

  /** Returns the lines of evidence without their times. */
  evidenceOf(law: Law, messages: "own" | "handout" = "handout"): string[] | undefined {
    return this.findViolation(law, messages)?.evidence?.map((line) => line.replace(/^\S+ s +/, ""));
  }

  /** Returns a law's first violation, for a program that uses either its own messages or the README's. */
  findViolation(law: Law, messages: "own" | "handout" = "own"): ReturnType<ReturnType<typeof judge>> {
    const [run, ...events] = this.view(messages).events;
    const judged = judge([OTHER_LAW, law], run as EventOf<"run">);
    for (const event of events) {
      const violation = judged(event);
      if (violation !== undefined) return violation;
    }
    return undefined;
  }

  /** Returns the finished run, as a goal sees it. */
  view(messages: "own" | "handout" = "handout"): RunView {
    const trace = new Trace();
    const facts = { groups: GROUPS, hasOwnMessages: messages === "own" || undefined };
    trace.record(0, runEvent({ role: "sharded", servers: GROUPS.length, facts }));
    const events: TimedEventData[] = [
      ...this.events,
      { kind: "end", atMs: this.events.at(-1)!.atMs ?? this.events.length * STEP_MS },
    ];
    for (const [i, { atMs = i * STEP_MS, ...event }] of events.entries()) trace.record(atMs * 1_000, event);
    return new IndexedRun(trace.events);
  }
}
