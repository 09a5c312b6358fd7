/** Lists the files whose saves watch mode must test, at almost no cost while nothing changes. */
import { readdirSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { serviceFiles } from "../../course/roles";
import type { SubmittedFile } from "../../submission/file-selection";
import { FolderTree } from "../../submission/folder-tree";
import { languageOfFile } from "../../submission/languages";
import { takeFiles } from "../../submission/take";
import type { Path, TreeItem } from "../../submission/tree";

interface Listing {
  sources: string[];
  /** All files and folders that were read to find the sources. */
  consulted: string[];
}

/** The coarsest clock of a file system, that of FAT. */
const CLOCK_STEP_MS = 2_000;

/** A folder that records which of its files are read, and which of its folders are listed. */
class RecordingTree extends FolderTree {
  readonly names = new Set<string>();
  readonly folders = new Set<string>([""]);

  override list(folder: Path, max: number): TreeItem[] {
    this.folders.add(join(...folder));
    return super.list(folder, max);
  }

  override read(file: Path, maxBytes: number): Buffer {
    this.names.add(join(...file));
    return super.read(file, maxBytes);
  }
}

/** Whether a file is one of the course's tests, and was read only to find that the submission needs nothing from it. */
function isUnusedTest(name: string, submittedFiles: readonly SubmittedFile[]): boolean {
  const isTest = languageOfFile(name)?.isCourseFile({ name: basename(name), text: "" }) ?? false;
  return isTest && submittedFiles.length > 0 && !submittedFiles.some((each) => basename(each.name) === basename(name));
}

/**
 * Finds the files that decide what the submission is. The submission's own list isn't enough, because its files may
 * have other names there, and refused files are missing from it.
 */
function findSources(folder: string): Listing {
  // Also watch top-level files that aren't part of the submission, since a stray file can get the submission rejected.
  const topLevel = readdirSync(folder).filter((name) => name.endsWith(".ts"));
  const tree = new RecordingTree(folder);
  const { files } = takeFiles(tree, [], undefined, serviceFiles());
  const used = [...tree.names].filter((name) => !isUnusedTest(name, files));
  return { sources: [...topLevel, ...used], consulted: [...tree.names, ...tree.folders] };
}

/** Returns a function that lists one folder's sources. It reads them again only if something has changed. */
export function createSourceLister(): (folder: string) => string[] {
  let cache: (Listing & { stamp: string; stampedAtMs: number; isSettled: boolean }) | undefined;
  return (folder) => {
    if (cache?.isSettled && stampOf(folder, cache.consulted) === cache.stamp) return cache.sources;
    const startedAtMs = performance.now();
    const listing = findSources(folder);
    const stamp = stampOf(folder, listing.consulted);
    // An unchanged stamp doesn't prove much at first: a file may have changed during the search, or twice within one
    // tick of the file system's clock. So the cache is trusted (`isSettled`) only once the stamp had been stable for a
    // whole tick when a search began.
    const stampedAtMs = stamp === cache?.stamp ? cache.stampedAtMs : performance.now();
    cache = { ...listing, stamp, stampedAtMs, isSettled: startedAtMs - stampedAtMs >= CLOCK_STEP_MS };
    return listing.sources;
  };
}

/** Returns a fingerprint of the files' times and sizes, which changes only when a file is saved. */
export function stampOf(folder: string, names: readonly string[]): string {
  const stats = names.map((name) => statSync(join(folder, name), { throwIfNoEntry: false }));
  return names.map((name, i) => `${name} ${stats[i]?.mtimeMs} ${stats[i]?.ino} ${stats[i]?.size}`).join("\n");
}
