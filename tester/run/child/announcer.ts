import { writeSync } from "node:fs";
import { SIGHTING_FD, type Sighting } from "./child-messages";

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
    this.tell();
  }

  /** Marks the start of a run. */
  begin(): void {
    this.atUs = 0;
    this.server = -1;
  }

  private tell(): void {
    const sighting: Sighting = { server: this.current, atUs: this.atUs };
    writeSync(SIGHTING_FD, `${JSON.stringify(sighting)}\n`);
  }
}
