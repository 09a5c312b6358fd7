import type { LogEntry } from "./messages";

export interface LogImage {
  snapshotIndex: number;
  snapshotTerm: number;
  entries: LogEntry[];
}

export class Log {
  #entries: LogEntry[] = [];
  #snapshotIndex = 0;
  #snapshotTerm = 0;

  get snapshotIndex(): number {
    return this.#snapshotIndex;
  }

  get snapshotTerm(): number {
    return this.#snapshotTerm;
  }

  get lastIndex(): number {
    return this.#snapshotIndex + this.#entries.length;
  }

  get lastTerm(): number {
    return this.#entries.at(-1)?.term ?? this.#snapshotTerm;
  }

  entryAt(index: number): LogEntry {
    return this.#entries[this.#position(index)];
  }

  termAt(index: number): number {
    return index === this.#snapshotIndex ? this.#snapshotTerm : this.entryAt(index).term;
  }

  entriesFrom(index: number): LogEntry[] {
    return this.#entries.slice(this.#position(index));
  }

  matches(index: number, term: number): boolean {
    if (index < this.#snapshotIndex) return true;
    return index <= this.lastIndex && this.termAt(index) === term;
  }

  isAheadOf(index: number, term: number): boolean {
    if (this.lastTerm !== term) return this.lastTerm > term;
    return this.lastIndex > index;
  }

  retryPoint(index: number): number {
    if (index > this.lastIndex) return this.lastIndex + 1;
    const term = this.termAt(index);
    let first = index;
    while (first > this.#snapshotIndex + 1 && this.termAt(first - 1) === term) first--;
    return first;
  }

  append(entry: LogEntry): number {
    this.#entries.push(entry);
    return this.lastIndex;
  }

  merge(prevIndex: number, entries: LogEntry[]): boolean {
    let changed = false;
    entries.forEach((entry, offset) => {
      const index = prevIndex + 1 + offset;
      if (this.matches(index, entry.term)) return;
      this.#truncateFrom(index);
      this.append(entry);
      changed = true;
    });
    return changed;
  }

  compact(index: number, term: number): void {
    this.#entries = this.matches(index, term) ? this.entriesFrom(index + 1) : [];
    this.#snapshotIndex = index;
    this.#snapshotTerm = term;
  }

  toImage(): LogImage {
    return { snapshotIndex: this.#snapshotIndex, snapshotTerm: this.#snapshotTerm, entries: this.#entries };
  }

  restore(image: LogImage): void {
    this.#entries = image.entries;
    this.#snapshotIndex = image.snapshotIndex;
    this.#snapshotTerm = image.snapshotTerm;
  }

  #truncateFrom(index: number): void {
    this.#entries.splice(this.#position(index));
  }

  #position(index: number): number {
    return index - this.#snapshotIndex - 1;
  }
}
