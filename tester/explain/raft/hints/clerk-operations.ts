/** What the clerks of a run asked for and were told, and the entries of the log that carry it. */
import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
import type { SeenCall } from "../seen";
import type { World } from "../world";

/** An operation as its clerk saw it, with the entries of the log that carry its value. */
export interface Asked {
  invoke: EventOf<"invoke">;
  ok?: EventOf<"ok">;
  /** Events at which some server first applied an entry of it, by index. */
  entries: Map<number, EventOf<"apply">>;
}

/** An operation is known in the log by the text that it puts or appends, whatever else its command carries. */
export class Clients {
  readonly asked = new Map<number, Asked>();
  /** The event at which some server first applied an index. */
  private readonly firstApplied = new Map<number, number>();
  /** What servers answer at once that don't lead, and leaders seldom. */
  readonly refusals: ReadonlySet<string>;

  constructor(private readonly world: World) {
    this.refusals = refusalsIn(world);
    const byText = new Map<string, Asked>();
    for (const event of world.events) {
      if (event.kind === "invoke") {
        const asked: Asked = { invoke: event, entries: new Map() };
        this.asked.set(event.operation, asked);
        if (event.value !== undefined && event.value !== "") byText.set(event.value, asked);
      }
      if (event.kind === "ok") this.asked.get(event.operation)!.ok = event;
      if (event.kind !== "apply") continue;
      if (!this.firstApplied.has(event.index)) this.firstApplied.set(event.index, event.n);
      for (const text of textsIn(event.command)) {
        const asked = byText.get(text);
        if (asked !== undefined && !asked.entries.has(event.index)) asked.entries.set(event.index, event);
      }
    }
  }

  /** Gets of a key that have returned a value. */
  readsOf(key: string): Asked[] {
    return [...this.asked.values()].filter(({ invoke, ok }) => {
      return invoke.op === "get" && invoke.key === key && ok?.value !== undefined;
    });
  }

  /** Whether one of some events applies an entry that may be this get: with its key, with nothing that was written to it, and new. */
  isAmong({ invoke }: Asked, events: readonly TraceEvent[]): boolean {
    const key = JSON.stringify(invoke.key);
    const writes = [...this.asked.values()].filter((each) => each.invoke.key === invoke.key && each.invoke.value);
    // A text that is the key, too, stands in every entry of it.
    const texts = writes.map((each) => JSON.stringify(each.invoke.value)).filter((text) => text !== key);
    return events.some((event) => {
      const isNew = event.kind === "apply" && this.firstApplied.get(event.index)! > invoke.n;
      return isNew && event.command.includes(key) && !texts.some((text) => event.command.includes(text));
    });
  }

  /** Whether a written text can only be this write, wherever it stands: no other text and no key contains it. */
  isDistinct({ invoke: { value = "" } }: Asked): boolean {
    const all = [...this.asked.values()].map(({ invoke }) => invoke);
    const isElsewhere = all.some(({ key }) => key.includes(value));
    return !isElsewhere && all.filter((each) => each.value?.includes(value)).length === 1;
  }

  /** The call whose answer ended an operation. */
  lastCallOf({ invoke, ok }: Asked): SeenCall | undefined {
    const last = ok && this.lastOf(invoke.server, ok.n);
    const call = last?.kind === "return" ? this.world.calls.get(last.call) : undefined;
    return call !== undefined && call.send.n > invoke.n && call.send.to < this.world.servers ? call : undefined;
  }

  callsOf({ invoke, ok }: Asked): SeenCall[] {
    const until = ok?.n ?? Infinity;
    const calls = [...this.world.calls.values()];
    return calls.filter(({ send }) => send.server === invoke.server && send.n > invoke.n && send.n < until);
  }

  /** Those that came to a leader, or to a server which didn't refuse at once: it may have put the operation into its log. */
  takenOf(asked: Asked): SeenCall[] {
    return this.callsOf(asked).filter(({ delivery, answer }) => {
      return delivery !== undefined && (delivery.before.isLeader || !this.refusals.has(answer?.reply ?? ""));
    });
  }

  /** The server whose reply ended an operation. */
  answererOf(asked: Asked): NodeId | undefined {
    return this.lastCallOf(asked)?.send.to;
  }

  /** What the clerk was told last before it returned. */
  lastOf(clerk: NodeId, n: number): EventOf<"return" | "noreply" | "fire"> | undefined {
    for (let i = n - 1; i >= 0; i--) {
      const event = this.world.events[i];
      if ((event.kind === "return" || event.kind === "noreply" || event.kind === "fire") && event.server === clerk)
        return event;
    }
    return undefined;
  }

  /** What a server was handed and did before event `n`. */
  eventsOf(server: NodeId | undefined, n: number): TraceEvent[] {
    return this.world.events.slice(0, n).filter((event) => "server" in event && event.server === server);
  }
}

/** The texts in a command, wherever they stand. */
export function textsIn(command: string): string[] {
  return (command.match(/"(?:[^"\\]|\\.)*"/g) ?? []).map((text) => JSON.parse(text) as string);
}

function refusalsIn({ calls, servers }: World): Set<string> {
  const times = new Map<string, number>();
  for (const { answer, delivery, send } of calls.values()) {
    if (answer === undefined || delivery === undefined || send.server < servers) continue;
    const isAtOnce = answer.atUs === delivery.at.atUs;
    const weight = delivery.before.isLeader ? -1 : Number(isAtOnce);
    times.set(answer.reply, (times.get(answer.reply) ?? 0) + weight);
  }
  return new Set([...times].flatMap(([reply, count]) => (count > 0 ? [reply] : [])));
}
