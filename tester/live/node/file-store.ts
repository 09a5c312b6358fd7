/** The file operations that an atomic write needs, on a real disk or on one that loses unsynced data. */
import { closeSync, fdatasyncSync, fsyncSync, openSync, writeFileSync } from "node:fs";
import { system } from "../../base/platform/system";
import { rename } from "../../base/platform/rename.cjs";

export interface FileStore {
  write(file: string, text: string): void;
  /** Makes the file's contents survive a power failure. */
  sync(file: string): void;
  rename(from: string, to: string): void;
  /** Makes the folder's entries, including renames, survive a power failure. */
  syncFolder(folder: string): void;
}

function openAndSync(path: string, flags: string, sync: (descriptor: number) => void): void {
  const descriptor = openSync(path, flags);
  try {
    sync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

export const realStore: FileStore = {
  write: (file, text) => writeFileSync(file, text),
  sync: (file) => openAndSync(file, "r+", fdatasyncSync),
  rename,
  syncFolder(folder) {
    // Windows can't open a folder to sync it, but it makes renames durable without a sync.
    if (system.syncsFolders) openAndSync(folder, "r", fsyncSync);
  },
};

/**
 * A store that treats a killed process like a worst-case power failure: unsynced data exists only in memory. If a file
 * is renamed before it is synced, half of its contents are lost.
 */
export class LossyStore implements FileStore {
  private readonly unsyncedTexts = new Map<string, string>();
  private readonly unsyncedRenames: [from: string, to: string][] = [];

  write(file: string, text: string): void {
    this.unsyncedTexts.set(file, text);
  }

  sync(file: string): void {
    const text = this.unsyncedTexts.get(file);
    if (text !== undefined) realStore.write(file, text);
    this.unsyncedTexts.delete(file);
  }

  rename(from: string, to: string): void {
    this.unsyncedRenames.push([from, to]);
  }

  syncFolder(): void {
    for (const [from, to] of this.unsyncedRenames.splice(0)) {
      const text = this.unsyncedTexts.get(from);
      if (text !== undefined) realStore.write(from, text.slice(0, text.length / 2));
      this.unsyncedTexts.delete(from);
      realStore.rename(from, to);
    }
  }
}
