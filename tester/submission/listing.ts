/** The names below a submission's folder. A folder is listed only when an import leads into it. */
import { folded, isLitter } from "./file-name";
import { IMPORTABLE } from "./imports";
import { itemsOf, Refusal, type Item, type Path, type Tree } from "./tree";

/** Most folders that imports may lead into. */
const FOLDERS_MAX = 100;

/** Something below the submission's folder. */
export interface Listed extends Item {
  /** From the submission's folder, with slashes. Accents and the ending are spelled in one way, whatever the system did. */
  name: string;
  /** Where the tree has it. */
  path: Path;
}

function nameOf(above: string, { name }: Item): string {
  return above + name.normalize("NFC").replace(IMPORTABLE, (ending) => ending.toLowerCase());
}

export class Listing {
  /** All that was listed, by its folded name. */
  private readonly known = new Map<string, Listed[]>();
  private readonly opened = new Set<Listed>();
  /** What lies in the submission's folder itself. */
  readonly top: readonly Listed[];

  constructor(
    private readonly tree: Tree,
    folder: Path,
  ) {
    this.top = this.list("", folder);
  }

  /** All that was listed, but for the folders whose contents were. */
  get leaves(): Listed[] {
    return [...this.known.values()].flat().filter((item) => !this.opened.has(item));
  }

  /** What has this name, in any letter case. Packages are nobody's own files, so nothing is found in node_modules. */
  named(name: string): readonly Listed[] {
    const steps = folded(name).split("/");
    for (let depth = 1; depth < steps.length; depth++) {
      const items = this.known.get(steps.slice(0, depth).join("/"));
      if (items === undefined || steps[depth - 1] === "node_modules") return [];
      for (const item of items) this.open(item);
    }
    return this.known.get(folded(name)) ?? [];
  }

  private open(item: Listed): void {
    if (item.kind !== "folder" || this.opened.has(item)) return;
    if (this.opened.size === FOLDERS_MAX)
      throw new Refusal(`The submission imports from too many folders. The limit is ${FOLDERS_MAX}.`);
    this.opened.add(item);
    this.list(`${item.name}/`, item.path);
  }

  private list(above: string, folder: Path): Listed[] {
    const items = itemsOf(this.tree, folder).filter(({ name }) => !isLitter(name));
    const listed = items.map((item) => ({ name: nameOf(above, item), kind: item.kind, path: [...folder, item.name] }));
    for (const item of listed) this.known.set(folded(item.name), [...(this.known.get(folded(item.name)) ?? []), item]);
    return listed;
  }
}
