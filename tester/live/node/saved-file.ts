/** A live server's saved state, in a file that is replaced atomically. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { withFile } from "../../base/machine-error";
import { realStore, type FileStore } from "./file-store";

interface Saved {
  /** The number of this save, starting at 1. */
  number: number;
  state?: string;
  snapshot?: string | undefined;
}

/**
 * A server's disk. Once {@link save} returns, the state survives a crash of the process or the machine: it writes and syncs a new
 * file, and then renames that over the old one.
 */
export class SavedFile {
  private saved: Saved = { number: 0 };

  constructor(
    private readonly folder: string,
    private readonly store: FileStore = realStore,
  ) {
    const file = join(folder, "saved.json");
    if (existsSync(file)) this.saved = JSON.parse(readFileSync(file, "utf8")) as Saved;
  }

  get number(): number {
    return this.saved.number;
  }

  get state(): string | undefined {
    return this.saved.state;
  }

  get snapshot(): string | undefined {
    return this.saved.snapshot;
  }

  /** Saves the state. Without a `snapshot`, it keeps the previous one. */
  save(state: string, snapshot = this.saved.snapshot): void {
    this.saved = { number: this.saved.number + 1, state, snapshot };
    const { store, folder } = this;
    const file = join(folder, "saved.json");
    const fresh = `${file}.new`;
    withFile(file, () => {
      store.write(fresh, JSON.stringify(this.saved));
      store.sync(fresh);
      store.rename(fresh, file);
      store.syncFolder(folder);
    });
  }
}
