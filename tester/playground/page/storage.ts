/**
 * What the page keeps between visits: groups of named values. Each value has a key of its own, because two tabs that
 * rewrite one key lose each other's changes.
 *
 * The page reads a copy in memory, so it never waits. Nothing makes way if the disk is full: a refused change stays in
 * memory, and is offered again with each later one.
 */
import { readValues, TABLE_ID, writeChanges } from "./database";
import { Unstored, type Change } from "./unstored";

export interface StoredGroup<Value = string> {
  /** Returns the values, sorted by name. */
  load(): Record<string, Value>;
  /** `undefined` removes a value. */
  store(changes: Readonly<Partial<Record<string, Value>>>): void;
  keyOf(name: string): string;
}

/** Dispatches `change` when it has read new values, and `settle` when the browser has answered all writes. */
export class PageStorage extends EventTarget {
  /** Whether the browser has refused any of the latest writes. */
  hasRefused = false;
  readonly unstored = new Unstored();
  private stored = new Map<string, unknown>();
  /**
   * The keys that this tab changed before it could read them. Writing them would replace work that the user hasn't
   * seen. Undefined until a read succeeds.
   */
  private unseen: ReadonlySet<string> | undefined;
  /** Undefined if the values last only as long as the tab. */
  private otherTabs: BroadcastChannel | undefined;
  private runningSave: Promise<void> | undefined;
  private isSaveDue = false;

  /** Reads what the browser has stored, and tests whether it stores more. */
  async open(otherTabs: BroadcastChannel): Promise<void> {
    this.otherTabs = otherTabs;
    otherTabs.onmessage = ({ data }: MessageEvent<string[]>) => void this.reread(data);
    await this.reread();
    await this.save();
  }

  /** Whether closing the tab now would lose a change that should be stored. */
  get hasUnstored(): boolean {
    return this.otherTabs !== undefined && this.unstored.values.size > 0;
  }

  group<Value = string>(group: string): StoredGroup<Value> {
    const prefix = `${group}:`;
    return {
      load: () => {
        const found = [...new Map([...this.stored, ...this.unstored.values])]
          .filter(([key, value]) => key.startsWith(prefix) && value !== undefined)
          .sort(([one], [other]) => (one < other ? -1 : 1));
        return Object.fromEntries(found.map(([key, value]) => [key.slice(prefix.length), value as Value]));
      },
      store: (changes) => {
        for (const [name, value] of Object.entries(changes)) this.unstored.values.set(prefix + name, value);
        if (this.hasUnstored) void this.save();
      },
      keyOf: (name) => prefix + name,
    };
  }

  /** Takes over the changes of other tabs: to these keys, or to any. */
  async reread(keys?: readonly string[]): Promise<void> {
    const wanted = this.unseen === undefined ? undefined : keys;
    const found = await readValues(wanted).catch(() => undefined);
    if (found === undefined) return;
    this.unseen ??= new Set([...this.unstored.values.keys()].filter((key) => found.has(key)));
    this.stored = wanted === undefined ? found : new Map([...this.stored, ...found]);
    this.dispatchEvent(new Event("change"));
  }

  /** Offers the browser every value that it lacks. */
  save(): Promise<void> {
    this.isSaveDue = true;
    return (this.runningSave ??= this.saveWhileDue());
  }

  private async saveWhileDue(): Promise<void> {
    while (this.isSaveDue) {
      // The caller makes its other changes during this wait.
      await (this.unseen ?? this.reread());
      this.isSaveDue = false;
      const batches = this.unstored.listBatches();
      // After a refusal, writing all at once would only fail again.
      const isWhole = !(this.hasRefused && batches.length > 0) && (await this.write(batches.flat()));
      this.hasRefused = !isWhole && !(await this.writeEach(batches));
    }
    this.runningSave = undefined;
    this.dispatchEvent(new Event("settle"));
  }

  /** Returns whether there are batches, and the browser has stored them all. */
  private async writeEach(batches: readonly Change[][]): Promise<boolean> {
    let isStored = batches.length > 0;
    for (const batch of batches.toReversed()) if (!(await this.write(batch))) isStored = false;
    return isStored;
  }

  /** Returns whether the browser has stored the changes. */
  private async write(changes: readonly Change[]): Promise<boolean> {
    const { unseen } = this;
    if (unseen === undefined || changes.some(({ key }) => unseen.has(key))) return false;
    try {
      const id = await writeChanges(changes);
      for (const change of changes) {
        this.stored.set(change.key, change.value);
        this.unstored.confirm(change);
      }
      if (id !== (this.stored.get(TABLE_ID) ?? id)) this.storeAllAgain();
      this.stored.set(TABLE_ID, id);
      if (changes.length > 0) this.otherTabs!.postMessage(changes.map(({ key }) => key));
      return true;
    } catch {
      return false;
    }
  }

  /** The table was erased, so this tab has the only copy. */
  private storeAllAgain(): void {
    const { values } = this.unstored;
    for (const [key, value] of this.stored) if (key !== TABLE_ID && !values.has(key)) values.set(key, value);
    this.isSaveDue = true;
  }
}
