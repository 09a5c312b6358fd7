import { writeSync } from "node:fs";
import { POSITION_FD, type PositionReport } from "./child-messages";

/**
 * Writes the running server and the virtual time to the parent process before each event, so that the parent knows
 * which server is stuck in an endless loop.
 */
export class Announcer {
  atUs = 0;
  private current = -1;

  get server(): number {
    return this.current;
  }
  set server(server: number) {
    this.current = server;
    writeSync(POSITION_FD, `${JSON.stringify({ server, atUs: this.atUs } satisfies PositionReport)}\n`);
  }

  begin(): void {
    this.atUs = 0;
    this.server = -1;
  }
}
