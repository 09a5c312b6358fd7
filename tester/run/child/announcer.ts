import { writeSync } from "node:fs";
import { POSITION_FD, type PositionReport } from "./child-messages";

/**
 * Reports the server and the time to the parent before each event. After an endless loop, the last report identifies the server.
 */
export class Announcer {
  atUs = 0;
  private current = -1;

  get server(): number {
    return this.current;
  }
  set server(server: number) {
    this.current = server;
    this.report();
  }

  /** Marks the start of a run. */
  begin(): void {
    this.atUs = 0;
    this.server = -1;
  }

  private report(): void {
    const location: PositionReport = { server: this.current, atUs: this.atUs };
    writeSync(POSITION_FD, `${JSON.stringify(location)}\n`);
  }
}
