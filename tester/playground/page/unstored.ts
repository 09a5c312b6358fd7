/**
 * The changes that are only in a tab's memory, and which of them the browser must store together.
 *
 * Undo moves a version of a file from one key to another. If the browser stored only the key that it left, the version
 * would be lost. So a key goes with the key from which its version came. All other keys are independent, and a value
 * that the browser refuses doesn't hold them up.
 */

/** A value, through all its edits and moves. */
interface Version {
  /** The key under which the browser has it, if any. */
  storedAt?: string;
}

export interface Change {
  key: string;
  /** `undefined` is a removal. */
  value: unknown;
  version: Version | undefined;
}

export class Unstored {
  readonly values = new Map<string, unknown>();
  /** Only a key that took part in a move is listed. */
  private readonly versions = new Map<string, Version>();

  /** Records that the version at one key goes on under other keys. */
  move(from: string, to: readonly string[]): void {
    for (const key of to) this.versions.set(key, this.versions.get(from) ?? { storedAt: from });
    this.versions.set(from, {});
  }

  /** Splits the changes into batches. The browser must store all of a batch, or nothing of it. */
  listBatches(): Change[][] {
    const batchOf = new Map<string, Change[]>();
    for (const [key, value] of this.values) batchOf.set(key, [{ key, value, version: this.versions.get(key) }]);
    for (const key of this.values.keys()) {
      const source = batchOf.get(this.versions.get(key)?.storedAt ?? key) ?? [];
      const joined = [...new Set([...batchOf.get(key)!, ...source])];
      for (const change of joined) batchOf.set(change.key, joined);
    }
    return [...new Set(batchOf.values())];
  }

  /** Records that the browser has stored a change. Its key may have changed again in the meantime. */
  confirm({ key, value, version }: Change): void {
    if (version !== undefined) version.storedAt = key;
    if (this.values.get(key) === value && this.versions.get(key) === version) this.values.delete(key);
  }
}
