/** A tree of in-memory files, such as those in the playground's editor. */
import { tooLarge, tooMany, type TreeItem, type Path, type Tree } from "./tree";

export class MemoryTree implements Tree {
  readonly strays = [];

  /** @param files the contents, keyed by slash-separated path */
  constructor(private readonly files: Readonly<Record<string, string | Uint8Array>>) {}

  list(folder: Path, max: number): TreeItem[] {
    const above = folder.map((name) => `${name}/`).join("");
    const items = new Map<string, TreeItem>();
    for (const path of Object.keys(this.files).filter((each) => each.startsWith(above))) {
      const [name, ...below] = path.slice(above.length).split("/");
      items.set(name, { name, kind: below.length > 0 ? "folder" : "file" });
    }
    if (items.size > max) throw tooMany(max);
    return [...items.values()];
  }

  read(file: Path, maxBytes: number): Uint8Array {
    const contents = this.files[file.join("/")];
    const bytes = typeof contents === "string" ? new TextEncoder().encode(contents) : contents;
    if (bytes.length > maxBytes) throw tooLarge(maxBytes);
    return bytes;
  }

  close(): void {
    // There is nothing to close.
  }
}
