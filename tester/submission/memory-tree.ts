/** A tree of in-memory files, such as those in the playground's editor. */
import { makeTooLargeError, makeTooManyFilesError, type TreeItem, type Path, type Tree } from "./tree";

export class MemoryTree implements Tree {
  readonly strays = [];

  /** @param files the contents, keyed by slash-separated path */
  constructor(private readonly files: Readonly<Record<string, string | Uint8Array>>) {}

  list(folder: Path, max: number): TreeItem[] {
    const prefix = folder.map((name) => `${name}/`).join("");
    const items = new Map<string, TreeItem>();
    for (const path of Object.keys(this.files).filter((each) => each.startsWith(prefix))) {
      const [name, ...below] = path.slice(prefix.length).split("/");
      items.set(name, { name, kind: below.length > 0 ? "folder" : "file" });
    }
    if (items.size > max) throw makeTooManyFilesError(max);
    return [...items.values()];
  }

  read(file: Path, maxBytes: number): Uint8Array {
    const contents = this.files[file.join("/")];
    const bytes = typeof contents === "string" ? new TextEncoder().encode(contents) : contents;
    if (bytes.length > maxBytes) throw makeTooLargeError(maxBytes);
    return bytes;
  }

  close(): void {
    // There is nothing to close.
  }
}
