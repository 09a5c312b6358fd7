/** What a file that is always whole needs of a disk, and a disk that forgets as much as it may. */
import { closeSync, fdatasyncSync, fsyncSync, openSync, renameSync, writeFileSync } from "node:fs";
import { system } from "../../base/platform/system";

export interface FileStore {
  write(file: string, text: string): void;
  /** What is in the file stays, whatever happens to the machine. */
  sync(file: string): void;
  rename(from: string, to: string): void;
  /** Names in the folder stay too. */
  syncFolder(folder: string): void;
}

function synced(path: string, flags: string, sync: (descriptor: number) => void): void {
  const descriptor = openSync(path, flags);
  try {
    sync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

export const realStore: FileStore = {
  write: (file, text) => writeFileSync(file, text),
  sync: (file) => synced(file, "r+", fdatasyncSync),
  rename: renameSync,
  syncFolder(folder) {
    // Windows opens no folders, and keeps names by itself.
    if (system.syncsFolders) synced(folder, "r", fsyncSync);
  },
};

/**
 * The worst that a disk may do when the power fails, as soon as a process is killed: what wasn't synced was only in memory. A
 * name may be there before the text behind it, and then half of the text is missing.
 */
export class LossyStore implements FileStore {
  private readonly texts = new Map<string, string>();
  private readonly names: [from: string, to: string][] = [];

  write(file: string, text: string): void {
    this.texts.set(file, text);
  }

  sync(file: string): void {
    const text = this.texts.get(file);
    if (text !== undefined) realStore.write(file, text);
    this.texts.delete(file);
  }

  rename(from: string, to: string): void {
    this.names.push([from, to]);
  }

  syncFolder(): void {
    for (const [from, to] of this.names.splice(0)) {
      const text = this.texts.get(from);
      if (text !== undefined) realStore.write(from, text.slice(0, text.length / 2));
      this.texts.delete(from);
      realStore.rename(from, to);
    }
  }
}
