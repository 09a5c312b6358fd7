/**
 * Gives source files back the names that a browser, an editor or a platform changed, as in `raft (1).ts` or
 * `raft.ts.txt`.
 */
import { foldName, showName } from "./file-name";
import { findRelativeSpecifiers } from "./imports";
import { readTextOrEmpty } from "./source-text";
import { isEntryFile, isMainFile } from "./take";
import { FILES_MAX } from "./file-selection";
import type { TreeItem, Path, Tree } from "./tree";

/** Returns the name that a source file had before it was copied or uploaded. Any other name is returned unchanged. */
export function originalName(name: string): string {
  const plain = name.replace(/(?:[ _+]?\(\d+\)(?:-\d+)?){0,3}(\.(?:ts|go))(?:(?: ?\(\d+\)|-\d+)?\.txt)?$/i, "$1");
  // A bare number may be part of a helper's name, as in `figure-8.ts`.
  const main = plain.replace(/([- ]\d+|( -)? copy( \d+)?)(?=\.\w+$)/i, "");
  return isMainFile(main) ? foldName(main) : plain;
}

/** A tree in which a needed file has its original name, if no other file of its folder can be meant. */
export class RestoredNames implements Tree {
  readonly strays: readonly string[];
  /** The actual names, by restored path. */
  private readonly actual = new Map<string, string>();
  /** A sentence for each renamed file that has been read. */
  readonly notes = new Set<string>();

  constructor(private readonly tree: Tree) {
    this.strays = tree.strays;
  }

  list(folder: Path, max: number): TreeItem[] {
    const items = this.tree.list(folder, max);
    const versions = Map.groupBy(items, ({ name }) => foldName(originalName(name)));
    let imports: string | undefined;
    const isImported = (name: string): boolean =>
      (imports ??= this.importsIn(folder, items)).includes(`./${name.replace(/\.ts$/, "")}`);
    return items.map((item) => {
      const name = originalName(item.name);
      // Leave alone a name that is unchanged or that a lab loads as it is, and anything but a file.
      if (name === item.name || isEntryFile(item.name) || item.kind !== "file") return item;
      // Don't guess between several versions, and don't rename a file that is imported by its present name.
      if (versions.get(foldName(name))!.length > 1 || isImported(item.name)) return item;
      // Restore only a name that a lab loads, or that some file imports.
      if (!isMainFile(name) && !isEntryFile(name) && !isImported(name)) return item;
      this.actual.set([...folder, name].join("/"), item.name);
      return { ...item, name };
    });
  }

  read(file: Path, maxBytes: number): Uint8Array {
    const actual = this.actual.get(file.join("/"));
    if (actual === undefined) return this.tree.read(file, maxBytes);
    this.notes.add(`${showName(actual)} is treated as ${showName(file.at(-1)!)}.`);
    return this.tree.read([...file.slice(0, -1), actual], maxBytes);
  }

  close(): void {
    this.tree.close();
  }

  /** Returns the relative imports of a folder's sources, one on each line. */
  private importsIn(folder: Path, items: readonly TreeItem[]): string {
    const sources = items.filter(({ name, kind }) => kind === "file" && originalName(name).endsWith(".ts"));
    return sources
      .slice(0, FILES_MAX)
      .flatMap(({ name }) => findRelativeSpecifiers(readTextOrEmpty(this.tree, [...folder, name])))
      .join("\n");
  }
}
