/**
 * Tracks client operations by reading the trace. The scenario's clerk objects can't tell, because they stop working
 * once an audit takes over the run to inject its own faults.
 */
import type { ServiceInterface } from "../../engine/runtime/entries";
import { isWrite } from "../../engine/trace/operations";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";

export class Operations {
  private readonly byClient = new Map<NodeId, EventOf<"invoke">>();
  private readonly otherClients = new Set<NodeId>();
  private readonly requests = new Set<string>();
  private readonly writes: EventOf<"invoke">[] = [];
  private scannedCount = 0;

  constructor(private readonly events: readonly TraceEvent[]) {}

  /**
   * Returns the pending operations of the clerks or of the other clients. An operation stays pending if its client
   * crashes.
   */
  open(clientKind: "clerks" | "other clients"): EventOf<"invoke">[] {
    this.scanNewEvents();
    return [...this.byClient.values()].filter(
      ({ server }) => this.otherClients.has(server) === (clientKind !== "clerks"),
    );
  }

  /** Returns the writes so far, in the order in which they began. */
  allWrites(): readonly EventOf<"invoke">[] {
    this.scanNewEvents();
    return this.writes;
  }

  /** Whether this operation has returned. */
  hasEnded(invoke: EventOf<"invoke">): boolean {
    this.scanNewEvents();
    return this.byClient.get(invoke.server) !== invoke;
  }

  /** Counts the distinct requests from non-clerk clients. Retries don't count. */
  countDistinctRequests(): number {
    this.scanNewEvents();
    return this.requests.size;
  }

  private scanNewEvents(): void {
    for (; this.scannedCount < this.events.length; this.scannedCount++) {
      const event = this.events[this.scannedCount];
      const { kind } = event;
      if (kind === "invoke" && isWrite(event)) this.writes.push(event);
      if (kind === "invoke") this.byClient.set(event.server, event);
      else if (kind === "ok") this.byClient.delete(event.server);
      else if (kind === "boot" && event.runs !== undefined) this.otherClients.add(event.server);
      else if (kind === "send" && this.otherClients.has(event.server))
        this.requests.add(`${event.server} ${event.method} ${event.args}`);
    }
  }
}

/** Returns the name of the service's first read that takes one argument. */
export function findReadOperation({ operations }: ServiceInterface): string | undefined {
  return Object.entries(operations).find(([, { isWrite, takes }]) => !isWrite && Object.keys(takes).length === 1)?.[0];
}
