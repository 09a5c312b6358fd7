/** The paths in a zip or a tarball, as folders and files. An entry's name is never used as a path on this machine. */
import { showName } from "./file-name";
import {
  Refusal,
  makeTooManyFilesError,
  makeTooLargeError,
  Unreadable,
  type TreeItem,
  type Path,
  type Tree,
} from "./tree";

/** Path separators. Windows PowerShell writes backslashes. */
const SEPARATOR = /[/\\]/;

/** Splits a path into names. Some tools write `./raft.ts` for raft.ts, and `./` for the top folder. */
export function splitPath(path: string): string[] {
  return path.split(SEPARATOR).filter((each) => each !== "" && each !== ".");
}

/** Matches a prefix that leads out of an archive: `/`, `C:\` or `../`. */
const ESCAPING_PREFIX = /^([A-Za-z]:)?[/\\]+|^(\.\.[/\\])+/;

/** Returns the escaping prefix that all names share, as after `zip -r lab.zip ../starter`. It is safe to drop. */
function sharedEscapingPrefix(names: readonly string[]): string {
  const [prefix = "", other] = new Set(names.map((name) => ESCAPING_PREFIX.exec(name)?.[0] ?? ""));
  return other === undefined ? prefix : "";
}

/** An entry whose path is outside the archive. It is never read. */
interface Outsider {
  name: string;
  why: string;
}

export interface ArchiveEntry extends TreeItem {
  /** The size of the unpacked contents. */
  bytes: number;
}

export abstract class ArchiveTree<Entry extends ArchiveEntry> implements Tree {
  readonly outsiders: Outsider[] = [];
  /** Keyed by slash-separated path. A folder's path ends in a slash. */
  private readonly entries = new Map<string, Entry>();
  /** The paths of two different files. Different tools would disagree about which one to unpack. */
  private readonly ambiguousPaths = new Set<string>();

  /** @param areSame whether two entries have the same contents, as when a command names a file twice */
  constructor(
    private readonly format: "zip" | "tarball",
    entries: Iterable<Entry>,
    private readonly areSame: (one: Entry, other: Entry) => boolean = () => false,
  ) {
    const named = [...entries].filter(({ name }) => splitPath(name).some((each) => each !== ".."));
    const prefix = sharedEscapingPrefix(named.map(({ name }) => name));
    for (const entry of named) {
      const name = entry.name.slice(prefix.length);
      const why = this.whyOutside(name);
      if (why === undefined) this.addEntry({ ...entry, name, kind: /[/\\]$/.test(name) ? "folder" : entry.kind });
      else this.outsiders.push({ name: entry.name, why });
    }
  }

  /** The entries that point outside the archive, each with its reason, for a message. See `Tree.strays`. */
  get strays(): string[] {
    return this.outsiders.map(({ name, why }) => `${showName(name)} (${why})`);
  }

  /** An archive may have a file and a folder of one name. Both are listed. */
  list(folder: Path, max: number): TreeItem[] {
    const folderPrefix = folder.map((name) => `${name}/`).join("");
    const items = new Map<string, TreeItem>();
    for (const [path, entry] of this.entries) {
      if (path === folderPrefix || !path.startsWith(folderPrefix)) continue;
      const name = path.slice(folderPrefix.length).split("/", 1)[0];
      const kind = path.length > folderPrefix.length + name.length ? "folder" : entry.kind;
      items.set(`${kind}/${name}`, { name, kind });
      if (items.size > max) throw makeTooManyFilesError(max);
    }
    return [...items.values()];
  }

  all(): Entry[] {
    return [...this.entries.values()];
  }

  isAmbiguous(file: Path): boolean {
    return this.ambiguousPaths.has(file.join("/"));
  }

  /** @throws Refusal if two different files have this path */
  read(file: Path, maxBytes: number): Uint8Array {
    if (this.isAmbiguous(file))
      throw new Refusal(
        `The ${this.format} contains ${showName(file.join("/"))} twice, so it is unclear which one counts.`,
        `Create a new ${this.format}.`,
      );
    const entry = this.entries.get(file.join("/"));
    if (entry?.kind !== "file") throw new Unreadable("not a file");
    if (entry.bytes > maxBytes) throw makeTooLargeError(maxBytes);
    return this.contentsOf(entry);
  }

  abstract close(): void;

  protected abstract contentsOf(file: Entry): Uint8Array;

  private addEntry(entry: Entry): void {
    const path = splitPath(entry.name).join("/") + (entry.kind === "folder" ? "/" : "");
    const earlier = this.entries.get(path);
    if (earlier !== undefined && entry.kind !== "folder" && !this.areSame(earlier, entry))
      this.ambiguousPaths.add(path);
    this.entries.set(path, entry);
  }

  private whyOutside(name: string): string | undefined {
    if (/^([A-Za-z]:)?[/\\]/.test(name)) return "an absolute path";
    return name.split(SEPARATOR).includes("..") ? `a path that points outside the ${this.format}` : undefined;
  }
}
