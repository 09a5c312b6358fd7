/** A stack in the page's storage, for Undo. It outlasts a reload. */
import type { StoredGroup } from "./storage";

/** The oldest entries make way at this size, so that they never take the room that the code needs. */
const CHARS_MAX = 300_000;

export class StoredStack<Entry> {
  constructor(
    private readonly group: StoredGroup,
    private readonly name: string,
  ) {}

  get top(): Entry | undefined {
    return this.entries.at(-1);
  }

  push(entry: Entry): void {
    const entries = [...this.entries, entry];
    while (entries.length > 1 && JSON.stringify(entries).length > CHARS_MAX) entries.shift();
    this.group.store({ [this.name]: JSON.stringify(entries) });
  }

  pop(): void {
    this.group.store({ [this.name]: JSON.stringify(this.entries.slice(0, -1)) });
  }

  private get entries(): Entry[] {
    return JSON.parse(this.group.load()[this.name] ?? "[]") as Entry[];
  }
}
