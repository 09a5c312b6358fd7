import type { ApplyCh } from "raftlab";
import type { Log } from "./log";

export class Applier {
  #commitIndex: number;
  #lastApplied: number;

  constructor(
    private readonly log: Log,
    private readonly channel: ApplyCh,
  ) {
    this.#commitIndex = log.snapshotIndex;
    this.#lastApplied = log.snapshotIndex;
  }

  get commitIndex(): number {
    return this.#commitIndex;
  }

  commitUpTo(index: number): void {
    if (index <= this.#commitIndex) return;
    this.#commitIndex = index;
    while (this.#lastApplied < this.#commitIndex) this.#applyNext();
  }

  deliverSnapshot(snapshot: string, snapshotIndex: number, snapshotTerm: number): void {
    this.#commitIndex = snapshotIndex;
    this.#lastApplied = snapshotIndex;
    this.channel.send({ snapshot, snapshotIndex, snapshotTerm });
  }

  #applyNext(): void {
    const index = ++this.#lastApplied;
    this.channel.send({ index, command: this.log.entryAt(index).command });
  }
}
