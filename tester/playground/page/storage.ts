/**
 * What the page keeps between visits: groups of named values, in IndexedDB. Each value has a key of its own, because
 * two tabs that rewrite one key lose each other's changes.
 *
 * The page reads a copy in memory, so it never waits. The changes of one click are stored together or not at all.
 * Nothing makes way if the disk is full: refused changes stay in memory, and go with the next one.
 */
import { openDB, type IDBPDatabase } from "idb";

const DATABASE = "raftlab";
const TABLE = "values";

export interface StoredGroup<Value = string> {
  /** Returns the values, sorted by name. */
  load(): Record<string, Value>;
  /** `undefined` removes a value. */
  store(changes: Readonly<Partial<Record<string, Value>>>): void;
}

/** Dispatches `change` when another tab has changed a value, and `settle` when the browser has answered a write. */
export class PageStorage extends EventTarget {
  /** Whether the browser has refused the latest write. */
  hasRefused = false;
  private stored = new Map<string, unknown>();
  /** The changes that are only in this tab's memory. `undefined` is a removal. */
  private readonly unstored = new Map<string, unknown>();
  /** Undefined if the values last only as long as the tab. */
  private database: Promise<IDBPDatabase> | undefined;
  private otherTabs: BroadcastChannel | undefined;
  private isWriteDue = false;

  /** Reads what the browser has stored. If that fails, every write is refused, since it might replace unseen work. */
  async open(otherTabs: BroadcastChannel): Promise<void> {
    this.otherTabs = otherTabs;
    otherTabs.onmessage = ({ data }: MessageEvent<string[]>) => void this.reread(data);
    this.database = this.connect();
    await this.database.catch(() => undefined);
  }

  /** Whether closing the tab now would lose a change that should be stored. */
  get hasUnstored(): boolean {
    return this.database !== undefined && this.unstored.size > 0;
  }

  group<Value = string>(group: string): StoredGroup<Value> {
    const prefix = `${group}:`;
    return {
      load: () => {
        const found = [...new Map([...this.stored, ...this.unstored])]
          .filter(([key, value]) => key.startsWith(prefix) && value !== undefined)
          .sort(([one], [other]) => (one < other ? -1 : 1));
        return Object.fromEntries(found.map(([key, value]) => [key.slice(prefix.length), value as Value]));
      },
      store: (changes) => {
        for (const [name, value] of Object.entries(changes)) this.unstored.set(prefix + name, value);
        if (this.hasUnstored && !this.isWriteDue) void this.writePending();
      },
    };
  }

  /** Takes over the changes of other tabs: to these keys, or to any. */
  async reread(keys?: readonly string[]): Promise<void> {
    const database = await this.database?.catch(() => undefined);
    if (database === undefined) return;
    const found = await read(database, keys);
    this.stored = keys === undefined ? found : new Map([...this.stored, ...found]);
    this.dispatchEvent(new Event("change"));
  }

  private async connect(): Promise<IDBPDatabase> {
    const database = await openDB(DATABASE, 1, { upgrade: (created) => void created.createObjectStore(TABLE) });
    this.stored = await read(database);
    return database;
  }

  private async writePending(): Promise<void> {
    this.isWriteDue = true;
    try {
      // The caller makes its other changes during this wait.
      const database = await this.database!.finally(() => (this.isWriteDue = false));
      const changes = new Map(this.unstored);
      await write(database, changes);
      for (const [key, value] of changes) {
        this.stored.set(key, value);
        if (this.unstored.get(key) === value) this.unstored.delete(key);
      }
      this.otherTabs!.postMessage([...changes.keys()]);
      this.hasRefused = false;
    } catch {
      this.hasRefused = true;
    }
    this.dispatchEvent(new Event("settle"));
  }
}

async function read(database: IDBPDatabase, wanted?: readonly string[]): Promise<Map<string, unknown>> {
  const { store } = database.transaction(TABLE);
  const keys = wanted ?? ((await store.getAllKeys()) as string[]);
  return new Map(await Promise.all(keys.map(async (key) => [key, (await store.get(key)) as unknown] as const)));
}

async function write(database: IDBPDatabase, changes: ReadonlyMap<string, unknown>): Promise<void> {
  const { store, done } = database.transaction(TABLE, "readwrite");
  const requests = [...changes].map(([key, value]) =>
    value === undefined ? store.delete(key) : store.put(value, key),
  );
  await Promise.all([...requests, done]);
}
