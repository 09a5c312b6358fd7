/** Finds the Go Raft package in a submission. A repository may contain drafts and backups next to the real package. */
import { existsSync } from "node:fs";
import { basename, join, resolve, sep } from "node:path";
import { Refusal, type Path, type Tree, type TreeItem } from "../submission/tree";
import { byName } from "../base/sort-by";
import { FolderTree } from "../submission/folder-tree";
import { GO } from "../submission/language-list";
import { isDraft } from "../submission/file-name";
import { readTextOrEmpty } from "../submission/source-text";
import { isSourceName, mayBeIncluded } from "./constraints";
import { parseHeader } from "./header";
import { GO_MOD } from "./module";
import { KV_FOLDER, RAFT_FOLDERS, SERVICE_FOLDERS } from "./packages";

export const RAFT_FILE = GO.entryFile;

/** How many folders deep the search for raft.go goes. */
const DEPTH_MAX = 6;
/** After this many folders, the search enters only the likely ones. */
const FOLDERS_MAX = 1_000;
/** The most packages that the search compares, and the most other files that it reads in each. */
const COMPARED_MAX = 20;

/**
 * The maximum number of entries in a folder. It is high because a package may contain the logs of thousands of test
 * runs.
 */
const NAMES_MAX = 50_000;

/** Where a submission's Go packages are in its tree of folders. */
export interface GoPlace {
  /** The folder of the module, or the folder that contains the packages. */
  root: Path;
  /** The folder of raft.go. Equal to `root` if the files were submitted without their folders. */
  raft: Path;
  /** The other folders with a raft.go. */
  others: Path[];
  /** The folder of Lab 3's package, if it is in another assignment's folder than Raft. */
  store?: Path | undefined;
  /** Set if the submission has only services. `raft` is then where the Raft package would be. */
  lacksRaft?: true;
}

/** Caches the folder listings of a tree. */
export class FolderListings {
  private readonly listed = new Map<string, TreeItem[]>();

  constructor(readonly tree: Tree) {}

  items(folder: Path): TreeItem[] {
    const key = folder.join("/");
    if (!this.listed.has(key)) this.listed.set(key, this.list(folder));
    return this.listed.get(key)!;
  }

  has(folder: Path, name: string, kind: TreeItem["kind"] = "file"): boolean {
    return this.items(folder).some((item) => item.name === name && item.kind === kind);
  }

  /** Treats a folder with too many entries as empty: it holds logs or data, not a package. */
  private list(folder: Path): TreeItem[] {
    try {
      return this.tree.list(folder, NAMES_MAX).sort(byName);
    } catch (error) {
      if (error instanceof Refusal) return [];
      throw error;
    }
  }
}

/** Returns the folders that may contain a package, in breadth-first order from `top`. */
function listFoldersBelow(folders: FolderListings, top: Path): Path[] {
  const isLikely = ({ name }: TreeItem): number => Number(name === "src" || RAFT_FOLDERS.includes(name));
  const queue = [top];
  // The queue grows during the loop.
  for (const folder of queue) {
    if (folder.length === top.length + DEPTH_MAX) break;
    const inner = folders
      .items(folder)
      .filter(({ name, kind }) => kind === "folder" && !/^([._]|(node_modules|vendor|tester)$)/.test(name))
      .sort((a, b) => isLikely(b) - isLikely(a));
    const selected = inner.filter((item, i) => queue.length + i < FOLDERS_MAX || isLikely(item));
    queue.push(...selected.map(({ name }) => [...folder, name]));
  }
  return queue;
}

/**
 * Returns the nearest folder with a go.mod, from `raft` up to `top`. Without one, returns the parent of a folder with
 * one of Raft's usual names, and otherwise `raft` itself.
 */
function rootOf(folders: FolderListings, top: Path, raft: Path): Path {
  for (let length = raft.length; length >= top.length; length--)
    if (folders.has(raft.slice(0, length), GO_MOD)) return raft.slice(0, length);
  return raft.length > top.length && RAFT_FOLDERS.includes(raft.at(-1)!) ? raft.slice(0, -1) : raft;
}

/**
 * Scores a candidate folder, most important criterion first. The last one prefers more code, as a sign of more
 * progress.
 */
function scoreCandidate(folders: FolderListings, top: Path, raft: Path): number[] {
  const sources = folders.items(raft).filter(({ name, kind }) => kind === "file" && isSourceName(name));
  const main = readTextOrEmpty(folders.tree, [...raft, RAFT_FILE]);
  const segments = raft.slice(top.length);
  const root = rootOf(folders, top, raft);
  const others = sources.filter(({ name }) => name !== RAFT_FILE).slice(0, COMPARED_MAX);
  const texts = [main, ...others.map(({ name }) => readTextOrEmpty(folders.tree, [...raft, name]))];
  // Since 2025 the folder is called raft1. In earlier editions, a folder with this name is a student's copy.
  const isNewerEdition = segments.at(-1) === "raft1" && texts.some((text) => /\/(tester1|raftapi)"/.test(text));
  return [
    // In order: a library that Go would build; not in a draft's folder; has the course's folder name; directly in the
    // module; directly in src; shallow; of the newer edition; long.
    mayBeIncluded(main) && parseHeader(main).package !== "main",
    !segments.some(isDraft),
    isNewerEdition || segments.at(-1) === "raft",
    raft.length === root.length + 1,
    segments.at(-2) === "src",
    -segments.length,
    isNewerEdition,
    texts.join("").length,
  ].map(Number);
}

/** Returns the location of the raft.go that is most likely the real one, if any. */
export function findGo(tree: Tree, top: Path): GoPlace | undefined {
  const folders = new FolderListings(tree);
  const allFolders = listFoldersBelow(folders, top);
  const found = allFolders.filter((folder) => folders.has(folder, RAFT_FILE));
  if (found.length === 0) return findServicesWithoutRaft(folders, top, allFolders);
  const raft = found.length === 1 ? found[0] : chooseBestCandidate(folders, top, found.slice(0, COMPARED_MAX));
  const others = found.filter((folder) => folder !== raft);
  return { root: rootOf(folders, top, raft), raft, others, store: findStoreElsewhere(folders, top, raft, allFolders) };
}

/**
 * Finds the key/value store's package in a repository that has one source tree for each assignment, such as
 * hw2/src/raft and hw3/src/kvraft. Of several, the last is the newest.
 */
function findStoreElsewhere(
  folders: FolderListings,
  top: Path,
  raft: Path,
  allFolders: readonly Path[],
): Path | undefined {
  // Only the older editions, whose folder is called raft, need this search, and only if the store isn't next to Raft.
  if (raft.at(-1) !== RAFT_FOLDERS[1] || folders.has(raft.slice(0, -1), KV_FOLDER, "folder")) return undefined;
  const isStore = (folder: Path): boolean => folder.at(-1) === KV_FOLDER && folders.has(folder, "server.go");
  return allFolders
    .filter((folder) => folder.length === raft.length && isStore(folder) && !folder.slice(top.length).some(isDraft))
    .at(-1);
}

/**
 * Locates a submission that has services but no Raft. The course's first lab needs none, and an instructor may supply
 * one.
 */
function findServicesWithoutRaft(folders: FolderListings, top: Path, allFolders: readonly Path[]): GoPlace | undefined {
  const packages = allFolders.slice(1).filter((folder) => folders.items(folder).some(({ name }) => isSourceName(name)));
  const newer = packages.find((folder) => SERVICE_FOLDERS.includes(folder.at(-1)!));
  const service = newer ?? packages.find((folder) => folder.at(-1) === KV_FOLDER);
  if (service === undefined) return undefined;
  const parent = service.slice(0, -1);
  // Raft's folder would be raft in the older editions (index 1), and raft1 in the newer ones (index 0).
  const raft = [...parent, RAFT_FOLDERS[newer === undefined ? 1 : 0]];
  return { root: rootOf(folders, top, parent), raft, others: [], lacksRaft: true };
}

function chooseBestCandidate(folders: FolderListings, top: Path, found: readonly Path[]): Path {
  const ranked = found.map((folder) => ({ folder, merits: scoreCandidate(folders, top, folder) }));
  ranked.sort((a, b) => b.merits.map((score, i) => score - a.merits[i]).find((difference) => difference !== 0) ?? 0);
  return ranked[0].folder;
}

/**
 * Returns the module that contains a package folder, since a package may import its siblings. Returns undefined for a
 * draft, so that a user who names a draft tests that draft and not the real package.
 */
export function findEnclosingModule(folder: string): string | undefined {
  const service = SERVICE_FOLDERS.find((name) => resolve(folder).split(sep).join("/").endsWith(`/${name}`));
  const isPackage = (): boolean =>
    new FolderListings(new FolderTree(folder)).items([]).some(({ name }) => isSourceName(name));
  if (service !== undefined && isPackage()) return join(folder, ...service.split("/").map(() => ".."));
  const parent = join(folder, "..");
  const isInModule = [GO_MOD, "labrpc"].some((name) => existsSync(join(parent, name)));
  if (!isInModule || !existsSync(join(folder, RAFT_FILE))) return undefined;
  return findGo(new FolderTree(parent), [])?.raft.join("/") === basename(folder) ? parent : undefined;
}
