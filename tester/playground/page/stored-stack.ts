/** A stack in the page's storage, for Undo. It outlasts a reload, and no entry ever makes way for another. */
import type { StoredGroup } from "./storage";

const POSITION_DIGITS = 9;

export class StoredStack<Entry> {
  constructor(private readonly entries: StoredGroup<Entry>) {}

  get top(): Entry | undefined {
    return Object.values(this.entries.load()).at(-1);
  }

  push(entry: Entry): void {
    const position = Number.parseInt(this.topName ?? "0") + 1;
    // Two tabs may push at the same position, so a name ends at random.
    const ending = crypto.getRandomValues(new Uint32Array(1))[0];
    this.entries.store({ [`${String(position).padStart(POSITION_DIGITS, "0")} ${ending}`]: entry });
  }

  pop(): void {
    const { topName } = this;
    if (topName !== undefined) this.entries.store({ [topName]: undefined });
  }

  private get topName(): string | undefined {
    return Object.keys(this.entries.load()).at(-1);
  }
}
