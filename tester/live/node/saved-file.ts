/** The disk of one server in a live cluster: its saved state and snapshot, in one file that is replaced atomically. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { withFile } from "../../base/machine-error";
import { readJson } from "../../base/read-text";
import { realStore, type FileStore } from "./file-store";

/**
 * A server's disk. Once {@link save} returns, the state survives a crash of the process or the machine: it writes and
 * syncs a new file, and then renames that over the old one.
 */
export class SavedFile {
  /** The number of saves so far. */
  number = 0;
  state: string | undefined = undefined;
  snapshot: string | undefined = undefined;

  constructor(
    private readonly folder: string,
    private readonly store: FileStore = realStore,
  ) {
    const file = join(folder, "saved.json");
    if (existsSync(file)) Object.assign(this, readJson(file));
  }

  /** Saves the state. Without a `snapshot`, it keeps the previous one. */
  save(state: string, snapshot = this.snapshot): void {
    const saved = { number: this.number + 1, state, snapshot };
    Object.assign(this, saved);
    const { store, folder } = this;
    const file = join(folder, "saved.json");
    const fresh = `${file}.new`;
    withFile(file, () => {
      store.write(fresh, JSON.stringify(saved));
      store.sync(fresh);
      store.rename(fresh, file);
      store.syncFolder(folder);
    });
  }
}
