/** A server's saved data, which is all that survives a crash (docs/students/interface.md#persister). */
export class Disk {
  state: string | undefined;
  snapshot: string | undefined;

  /** Saves atomically. If `snapshot` is undefined, the previous snapshot is kept. */
  save(state: string, snapshot: string | undefined): void {
    this.state = state;
    if (snapshot !== undefined) this.snapshot = snapshot;
  }
}
