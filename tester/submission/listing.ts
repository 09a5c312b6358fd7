/** Lists the contents of a submission lazily. A subfolder is listed only when an import refers to it. */
import { foldName, isSystemFile } from "./file-name";
import { IMPORTABLE } from "./imports";
import { listSorted, Refusal, type TreeItem, type Path, type Tree } from "./tree";

/** The maximum number of folders that a submission may import from. */
const FOLDERS_MAX = 100;

export interface ListedItem extends TreeItem {
  /** The path relative to the submission, with forward slashes. Accents and the extension's case are normalized. */
  name: string;
  /** The actual path in the tree. */
  path: Path;
}

function nameOf(prefix: string, { name }: TreeItem): string {
  return prefix + name.normalize("NFC").replace(IMPORTABLE, (ending) => ending.toLowerCase());
}

export class Listing {
  /** Every item listed so far, keyed by its case-folded name. */
  private readonly known = new Map<string, ListedItem[]>();
  private readonly opened = new Set<ListedItem>();
  /** The items directly in the submission's folder. */
  readonly top: readonly ListedItem[];

  constructor(
    private readonly tree: Tree,
    folder: Path,
  ) {
    this.top = this.list("", folder);
  }

  /** Every item listed so far, except for folders that have been opened. */
  get leaves(): ListedItem[] {
    return [...this.known.values()].flat().filter((item) => !this.opened.has(item));
  }

  /**
   * Returns the items with this name, ignoring case. It skips node_modules, since packages aren't the student's own
   * files.
   */
  findByName(name: string): readonly ListedItem[] {
    const segments = foldName(name).split("/");
    for (let depth = 1; depth < segments.length; depth++) {
      const items = this.known.get(segments.slice(0, depth).join("/"));
      if (items === undefined || segments[depth - 1] === "node_modules") return [];
      for (const item of items) this.open(item);
    }
    return this.known.get(foldName(name)) ?? [];
  }

  private open(item: ListedItem): void {
    if (item.kind !== "folder" || this.opened.has(item)) return;
    if (this.opened.size === FOLDERS_MAX)
      throw new Refusal(`The submission imports from too many folders. The limit is ${FOLDERS_MAX}.`);
    this.opened.add(item);
    this.list(`${item.name}/`, item.path);
  }

  private list(prefix: string, folder: Path): ListedItem[] {
    const items = listSorted(this.tree, folder).filter(({ name }) => !isSystemFile(name));
    const listed = items.map((item) => ({ name: nameOf(prefix, item), kind: item.kind, path: [...folder, item.name] }));
    for (const item of listed)
      this.known.set(foldName(item.name), [...(this.known.get(foldName(item.name)) ?? []), item]);
    return listed;
  }
}
