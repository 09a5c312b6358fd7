import { basename, dirname } from "node:path";
import { FolderTree } from "../../submission/folder-tree";
import { Unreadable, type TreeItem, type Path, type Tree } from "../../submission/tree";

/** Presents separately uploaded files as one folder. */
export class LooseFiles implements Tree {
  readonly strays = [];

  /** @param paths each file's path, by its original name */
  constructor(private readonly paths: ReadonlyMap<string, string>) {}

  list(): TreeItem[] {
    return [...this.paths.keys()].map((name) => ({ name, kind: "file" }));
  }

  read([name]: Path, maxBytes: number): Buffer {
    const path = this.paths.get(name);
    if (path === undefined) throw new Unreadable("not a file");
    return new FolderTree(dirname(path)).read([basename(path)], maxBytes);
  }

  close(): void {
    // There is nothing to close: read() closes each file.
  }
}
