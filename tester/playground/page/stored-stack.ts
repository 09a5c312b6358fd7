/**
 * A stack in the page's storage, for Undo. It outlasts a reload, and no entry ever makes way for another. An entry may
 * have several parts, each under a key of its own.
 */
import type { StoredGroup } from "./storage";

const POSITION_DIGITS = 9;

/** A part's name is its entry's position, its entry's random ending, and its own number. */
const entryOf = (name = ""): string => name.split(" ", 2).join(" ");

export class StoredStack<Part> {
  constructor(private readonly parts: StoredGroup<Part>) {}

  /** The parts of the top entry. An empty stack has none. */
  get top(): Part[] {
    return this.listTop().map(([, part]) => part);
  }

  /** Returns the parts' keys. */
  push(...parts: Part[]): string[] {
    const position = Number.parseInt(this.listTop().at(0)?.[0] ?? "0") + 1;
    // Two tabs may push at the same position, so an entry's name ends at random.
    const ending = crypto.getRandomValues(new Uint32Array(1))[0];
    const names = parts.map((_, i) => `${String(position).padStart(POSITION_DIGITS, "0")} ${ending} ${i}`);
    this.parts.store(Object.fromEntries(names.map((name, i) => [name, parts[i]])));
    return names.map((name) => this.parts.keyOf(name));
  }

  /** Removes the top entry, and returns its parts by key. */
  pop(): Map<string, Part> {
    const top = this.listTop();
    this.parts.store(Object.fromEntries(top.map(([name]) => [name, undefined])));
    return new Map(top.map(([name, part]) => [this.parts.keyOf(name), part]));
  }

  private listTop(): [name: string, part: Part][] {
    const all = Object.entries(this.parts.load());
    return all.filter(([name]) => entryOf(name) === entryOf(all.at(-1)?.[0]));
  }
}
