import type { NodeId, TraceEvent } from "../../../engine/trace/event";

/** A clock for each server that stands still while the server is paused. */
export class RunningTime {
  private readonly pausedAtUs: number[] = [];
  private readonly lostUs: number[] = [];

  see(event: TraceEvent): void {
    if (event.kind === "pause") this.pausedAtUs[event.server] = this.usOf(event);
    if (event.kind === "resume") this.lostUs[event.server] = event.atUs - this.pausedAtUs[event.server];
  }

  /** Returns the time of a running server's event on that server's clock. */
  usOf({ server, atUs }: { server: NodeId; atUs: number }): number {
    return atUs - (this.lostUs[server] ?? 0);
  }
}
