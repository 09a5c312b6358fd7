/**
 * Measures how much a busy machine delayed a real run, so that the program isn't blamed for the resulting late
 * heartbeats.
 */
import type { NetworkProfile } from "../engine/index";
import type { EventData, NodeId } from "../engine/trace/index";

interface DueTimer {
  server: NodeId;
  atUs: number;
  /** How many times the server had been paused when this event was scheduled. */
  pauses: number;
}

export class TimerLateness {
  worstUs = 0;
  private readonly due = new Map<string, DueTimer>();
  private readonly pauses = new Map<NodeId, number>();
  /** The maximum delay that the network profile deliberately adds. */
  private readonly transitUs: number;
  /** True once the network profile has changed. After that, the expected delay of a message is unknown. */
  private hasChanged = false;

  constructor({ maxUs, longUs }: Pick<NetworkProfile, "maxUs" | "longUs">) {
    this.transitUs = maxUs + longUs;
  }

  see(atUs: number, event: EventData): void {
    switch (event.kind) {
      case "pause":
        return void this.pauses.set(event.server, this.pausesOf(event.server) + 1);
      case "fault":
        this.hasChanged ||= event.verb === "network";
        return;
      case "arm":
        return this.expect(`timer ${event.server}.${event.timer}`, event.server, atUs + event.delayUs);
      case "fire":
        return this.come(`timer ${event.server}.${event.timer}`, atUs);
      case "send":
        return this.expectMessage(`request ${event.call}`, event.to, atUs);
      case "deliver":
        return this.come(`request ${event.call}`, atUs);
      case "answer":
        return this.expectMessage(`reply ${event.call}`, event.to, atUs);
      case "return":
        return this.come(`reply ${event.call}`, atUs);
      default:
    }
  }

  private pausesOf(server: NodeId): number {
    return this.pauses.get(server) ?? 0;
  }

  private expectMessage(what: string, server: NodeId, sentAtUs: number): void {
    if (!this.hasChanged) this.expect(what, server, sentAtUs + this.transitUs);
  }

  private expect(what: string, server: NodeId, atUs: number): void {
    this.due.set(what, { server, atUs, pauses: this.pausesOf(server) });
  }

  private come(what: string, atUs: number): void {
    const due = this.due.get(what);
    // Ignore an event if its server was paused in the meantime, because the pause explains the delay.
    if (due === undefined || due.pauses !== this.pausesOf(due.server)) return;
    this.due.delete(what);
    this.worstUs = Math.max(this.worstUs, atUs - due.atUs);
  }
}
