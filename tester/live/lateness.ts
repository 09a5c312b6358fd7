/**
 * Measures how late timers and messages were in a run on real processes. If a busy machine delayed them, the program
 * isn't blamed for the resulting late heartbeats.
 */
import type { NetworkProfile } from "../engine/net/profile";
import type { EventData, NodeId } from "../engine/trace/event";

interface DueTimer {
  server: NodeId;
  atUs: number;
}

export class TimerLateness {
  worstUs = 0;
  private readonly due = new Map<string, DueTimer>();
  /** The maximum delay that the network profile deliberately adds. */
  private readonly transitUs: number;
  /** True once the network profile has changed. After that, the expected delay of a message is unknown. */
  private hasChanged = false;

  constructor({ maxUs, longUs }: Pick<NetworkProfile, "maxUs" | "longUs">) {
    this.transitUs = maxUs + longUs;
  }

  /** Takes the run's next event, and updates `worstUs` if it is a timer or a message that came late. */
  see(atUs: number, event: EventData): void {
    switch (event.kind) {
      case "pause":
        // Ignore the events that a paused server is waiting for, because the pause explains their delay.
        for (const [key, { server }] of this.due) if (server === event.server) this.due.delete(key);
        return;
      case "fault":
        this.hasChanged ||= event.verb === "network";
        return;
      case "arm":
        this.due.set(`timer ${event.server}.${event.timer}`, {
          server: event.server,
          atUs: atUs + event.delayUs,
        });
        return;
      case "fire":
        return this.recordArrival(`timer ${event.server}.${event.timer}`, atUs);
      case "send":
        return this.expectMessage(`request ${event.call}`, event.to, atUs);
      case "deliver":
        return this.recordArrival(`request ${event.call}`, atUs);
      case "answer":
        return this.expectMessage(`reply ${event.call}`, event.to, atUs);
      case "return":
        return this.recordArrival(`reply ${event.call}`, atUs);
      default:
    }
  }

  private expectMessage(key: string, server: NodeId, sentAtUs: number): void {
    if (!this.hasChanged) this.due.set(key, { server, atUs: sentAtUs + this.transitUs });
  }

  private recordArrival(key: string, atUs: number): void {
    const due = this.due.get(key);
    if (due === undefined) return;
    this.due.delete(key);
    this.worstUs = Math.max(this.worstUs, atUs - due.atUs);
  }
}
