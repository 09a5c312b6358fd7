/** One set of files in the editor, such as the user's Raft or an example, and the replacements that can be undone. */
import { PageStorage, type StoredGroup } from "./storage";
import { StoredStack } from "./stored-stack";
import type { EditorFiles } from "./zip";

/** New texts by name. `undefined` removes a file. */
export type FileChanges = Partial<EditorFiles>;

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
    readonly first: EditorFiles,
    storage = new PageStorage(),
    name = "",
  ) {
    this.changed = storage.group(name);
    const stack = (direction: Direction): StoredStack<Replaced> =>
      new StoredStack(storage.group(`history.${name}.${direction}`));
    this.stacks = { undo: stack("undo"), redo: stack("redo") };
  }

  load(): EditorFiles {
    return { ...this.first, ...this.changed.load() };
  }

  /** Stores what the user has typed, which the editor itself can undo. */
  edit(changes: FileChanges): void {
    this.changed.store(changes);
  }

  replace(changes: FileChanges): void {
    const replaced = this.exchange(changes);
    // The redo stack stays, because it may have the only copy of later work.
    if (Object.keys(replaced).length > 0) this.stacks.undo.push(replaced);
  }

  /** Returns the names of the files that an undo or a redo would change. */
  namesFor(direction: Direction): string[] {
    return Object.keys(this.stacks[direction].top ?? {});
  }

  /** Undoes or redoes a replacement. The opposite step brings back the files as they are now, with any later edits. */
  step(direction: Direction): void {
    const texts = Object.entries(this.stacks[direction].top ?? {}).map(([name, text]) => [name, text ?? undefined]);
    const replaced = this.exchange(Object.fromEntries(texts) as FileChanges);
    this.stacks[direction].pop();
    if (Object.keys(replaced).length > 0) this.stacks[direction === "undo" ? "redo" : "undo"].push(replaced);
  }

  private exchange(changes: FileChanges): Replaced {
    const files = this.load();
    const differing = Object.entries(changes).filter(([name, text]) => files[name] !== text);
    this.changed.store(Object.fromEntries(differing));
    return Object.fromEntries(differing.map(([name]) => [name, files[name] ?? null]));
  }
}
