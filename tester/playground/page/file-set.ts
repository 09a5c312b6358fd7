/** One set of files in the editor, such as the user's Raft or an example, and the replacements that can be undone. */
import type { FileTexts } from "../file-texts";
import { PageStorage, type StoredGroup } from "./storage";
import { StoredStack } from "./stored-stack";

/** New texts by name. `undefined` removes a file. */
export type FileChanges = Partial<FileTexts>;

/** Texts that were replaced. `null` stands for a file that didn't exist. */
type Replaced = Record<string, string | null>;

export type Direction = "undo" | "redo";

export class FileSet {
  private readonly changed: StoredGroup;
  private readonly stacks: Record<Direction, StoredStack<Replaced>>;

  /**
   * @param first the files before any change
   * @param storage by default, the changes last only as long as the tab
   */
  constructor(
    readonly first: FileTexts,
    private readonly storage = new PageStorage(),
    name = "",
  ) {
    this.changed = storage.group(name);
    const stack = (direction: Direction): StoredStack<Replaced> =>
      new StoredStack(storage.group(`history.${name}.${direction}`));
    this.stacks = { undo: stack("undo"), redo: stack("redo") };
  }

  load(): FileTexts {
    return { ...this.first, ...this.changed.load() };
  }

  /** Stores what the user has typed, which the editor itself can undo. */
  edit(changes: FileChanges): void {
    this.changed.store(changes);
  }

  /** The redo stack stays, because it may have the only copy of later work. */
  replace(changes: FileChanges): void {
    const files = new Map(Object.entries(this.load()));
    const differing = Object.entries(changes).filter(([name, text]) => files.get(name) !== text);
    this.exchange(differing, "undo");
  }

  /** Returns the names of the files that an undo or a redo would change. */
  namesFor(direction: Direction): string[] {
    return this.stacks[direction].top.flatMap((part) => Object.keys(part));
  }

  /** Undoes or redoes a replacement. The opposite step brings back the files as they are now, with any later edits. */
  step(direction: Direction): void {
    const parts = this.stacks[direction].pop();
    const texts = [...parts.values()].flatMap((part) => Object.entries(part));
    this.exchange(texts, direction === "undo" ? "redo" : "undo");
    for (const [key, part] of parts) {
      const fileKeys = Object.keys(part).map((name) => this.changed.keyOf(name));
      this.storage.unstored.move(key, fileKeys);
    }
  }

  /** Moves the files' texts onto a stack, and gives them new ones. Each is a part, so a large one holds up no other. */
  private exchange(texts: readonly [name: string, text: string | null | undefined][], onto: Direction): void {
    const files = new Map(Object.entries(this.load()));
    const keys = this.stacks[onto].push(...texts.map(([name]) => ({ [name]: files.get(name) ?? null })));
    for (const [i, [name, text]] of texts.entries()) {
      this.storage.unstored.move(this.changed.keyOf(name), [keys[i]]);
      this.changed.store({ [name]: text ?? undefined });
    }
  }
}
