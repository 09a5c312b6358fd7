/** What one real server has saved, in a file that is always whole. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { withFile } from "../../base/machine-error";
import { realStore, type FileStore } from "./file-store";

interface Saved {
  /** Counts the saves of this server, from 1. */
  number: number;
  state?: string;
  snapshot?: string | undefined;
}

/**
 * The disk of a server. A save is on it when {@link save} returns, whatever happens to the process or the machine then: a
 * new file is written and synced before it takes the old one's name.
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

  /** How often this server has saved so far. */
  get number(): number {
    return this.saved.number;
  }

  get state(): string | undefined {
    return this.saved.state;
  }

  get snapshot(): string | undefined {
    return this.saved.snapshot;
  }

  /** Without a snapshot the one saved before stays. */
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
