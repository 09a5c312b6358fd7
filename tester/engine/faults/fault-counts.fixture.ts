/** Counts the faults in a trace, for the tests of what each scenario declares. */
import { reliable } from "../net/profile";
import { NETWORK_FAULTS, type NodeId, type TraceEvent } from "../trace/event";
import type { FaultKind } from "./fault-kind";

/** Counts the faults of each kind in a trace, so that a test can check the scenarios' `faults`. */
export function faultsIn(events: readonly TraceEvent[]): Map<FaultKind, number> {
  const counts = new Map<FaultKind, number>();
  const delays = new Delays();
  for (const event of events) {
    const kind = delays.isLate(event) ? "delay" : kindOf(event);
    if (kind !== undefined) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  return counts;
}

function kindOf(event: TraceEvent): FaultKind | undefined {
  switch (event.kind) {
    case "fault":
      return NETWORK_FAULTS.find((verb) => verb === event.verb);
    case "held":
      return "hold";
    case "lose":
      return event.why === "lost" ? "lose" : undefined;
    case "deliver":
      return event.copy > 0 ? "duplicate" : undefined;
    case "crash":
      return event.kept + event.cut > 0 ? "crash within" : "crash";
    case "boot":
      return event.incarnation > 1 ? "restart" : undefined;
    case "applySnapshot":
      return "snapshot";
    case "pause":
    case "kill":
      return event.kind;
    default:
      return undefined;
  }
}

class Delays {
  private readonly sentAtUs = new Map<string, number>();
  private readonly held = new Set<string>();
  private readonly resumedAtUs = new Map<NodeId, number>();

  /** Whether the event is the arrival of a delayed message. Must be called for every event, in order. */
  isLate(event: TraceEvent): boolean {
    const { atUs } = event;
    if (event.kind === "send") this.sentAtUs.set(`request ${event.call}`, atUs);
    if (event.kind === "answer") this.sentAtUs.set(`reply ${event.call}`, atUs);
    if (event.kind === "held") this.held.add(`${event.part} ${event.call}`);
    if (event.kind === "resume") this.resumedAtUs.set(event.server, atUs);
    if (event.kind === "deliver" && event.copy === 0) return this.isOverdue(`request ${event.call}`, event);
    return event.kind === "return" && this.isOverdue(`reply ${event.call}`, event);
  }

  /** Whether the message took too long. A message that waited for a paused server doesn't count. */
  private isOverdue(message: string, { server, atUs }: { server: NodeId; atUs: number }): boolean {
    const sentAtUs = this.sentAtUs.get(message);
    if (sentAtUs === undefined || this.held.has(message)) return false;
    const resumedAtUs = this.resumedAtUs.get(server) ?? -1;
    return resumedAtUs < sentAtUs && atUs - sentAtUs > reliable.maxUs;
  }
}
