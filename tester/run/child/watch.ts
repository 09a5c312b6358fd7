/** Indexes into the shared memory. */
const SERVER = 0;
const AT_US = 1;
const FIELDS = 2;

/** A run's current position, for the watcher thread. It uses shared memory because the run may never yield. */
export class Watch {
  private readonly fields: Float64Array;

  constructor(readonly memory = new SharedArrayBuffer(FIELDS * Float64Array.BYTES_PER_ELEMENT)) {
    this.fields = new Float64Array(memory);
  }

  /** The server whose event is being handled, or −1 before the first event. */
  get server(): number {
    return this.fields[SERVER];
  }
  set server(server: number) {
    this.fields[SERVER] = server;
  }

  get atUs(): number {
    return this.fields[AT_US];
  }
  set atUs(us: number) {
    this.fields[AT_US] = us;
  }

  begin(): void {
    this.server = -1;
    this.atUs = 0;
  }
}
