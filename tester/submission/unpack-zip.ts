/**
 * Unpacks a platform's download of a whole class. A single submission is never unpacked. An entry that can't be
 * unpacked is reported, and the others are unpacked without it.
 */
import { closeSync, ftruncateSync, openSync, symlinkSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { isFile, isFolder } from "../base/disk";
import { systemCode, withFile } from "../base/machine-error";
import { makeFolder } from "../base/make-folder";
import { splitPath } from "./archive-tree";
import { storableName } from "./disk-name";
import { isSystemFile, showName } from "./file-name";
import { openBytes } from "./folder-tree";
import { Refusal, Unreadable, type Path, type Bytes } from "./tree";
import type { ZipEntry } from "./zip-directory";
import { ZipTree } from "./zip-tree";

const GIB_MAX = 2;

/** The grader notices these folders, but reads nothing in them. */
const UNREAD = ["node_modules", ".git"];

/** The system's errors that an entry's name can cause. */
const NAME_ERRORS: Readonly<Partial<Record<string, string>>> = {
  EEXIST: "another entry has the same name",
  EISDIR: "another entry has the same name",
  ENAMETOOLONG: "its path is too long",
  EINVAL: "this system doesn't allow its name",
  EILSEQ: "this system doesn't allow its name",
};

/** An entry whose contents are missing from the folder. An empty file may stand in its place. */
export interface Skipped {
  /** Where it belongs in the folder. */
  path: Path;
  /** Names the entry and the cause. */
  sentence: string;
}

export interface Unpacked {
  skipped: Skipped[];
  /** Sentences about names that were changed. */
  notes: string[];
  /** Some names aren't in Unicode, so they may be misread. */
  hasLegacyNames: boolean;
}

interface PlacedEntry extends ZipEntry {
  /** The path in the folder. */
  path: Path;
}

/** Decides where an entry goes. Anything inside node_modules or .git is reduced to that folder, which stays empty. */
function placeEntry(entry: ZipEntry): PlacedEntry {
  const path = splitPath(entry.name).map((name) => storableName(name));
  const end = path.findIndex((name) => UNREAD.includes(name)) + 1 || path.length;
  const kind = end < path.length ? "folder" : entry.kind;
  return { ...entry, kind, path: path.slice(0, end), bytes: kind === "file" ? entry.bytes : 0 };
}

function toSkipped({ name, path }: Pick<PlacedEntry, "name" | "path">, why: string): Skipped {
  return { path, sentence: `${showName(name)} can't be unpacked: ${why}.` };
}

/** Runs `write` for each entry, and returns the entries for which it failed. @throws Error if the machine fails */
function writeEach(entries: readonly PlacedEntry[], write: (entry: PlacedEntry) => void): Map<PlacedEntry, string> {
  const failures = new Map<PlacedEntry, string>();
  for (const entry of entries) {
    try {
      write(entry);
    } catch (error) {
      // The advice after the colon is for whoever made the zip.
      const why =
        error instanceof Unreadable ? error.message.replace(/: .*/, "") : NAME_ERRORS[systemCode(error) ?? ""];
      if (why === undefined) throw error;
      failures.set(entry, why);
    }
  }
  return failures;
}

class Unpacker {
  private remainingBytes = GIB_MAX * 2 ** 30;

  constructor(
    private readonly zip: ZipTree,
    private readonly folder: string,
  ) {}

  /**
   * Makes all folders first, so that no file or link takes a folder's name. The smallest files come next, so that only
   * the largest can exceed the limit.
   */
  unpack(entries: readonly PlacedEntry[]): Map<PlacedEntry, string> {
    const folderFailures = writeEach(entries, ({ path, kind }) =>
      makeFolder(join(this.folder, ...(kind === "folder" ? path : path.slice(0, -1)))),
    );
    const rest = entries.filter((entry) => entry.kind !== "folder" && !folderFailures.has(entry));
    rest.sort((a, b) => a.bytes - b.bytes);
    return new Map([...folderFailures, ...writeEach(rest, (entry) => this.write(entry))]);
  }

  private write(entry: PlacedEntry): void {
    const to = join(this.folder, ...entry.path);
    // The grader follows no link, so this one leads nowhere. On Windows, only a junction needs no privilege.
    if (entry.kind === "link") return symlinkSync(`${this.folder}.nowhere`, to, "junction");
    // Some tools write a folder as an empty file.
    if (entry.bytes === 0 && isFolder(to)) return;
    const file = openSync(to, "wx");
    try {
      withFile(to, () => this.fill(file, entry));
    } catch (error) {
      ftruncateSync(file);
      throw error;
    } finally {
      closeSync(file);
    }
  }

  private fill(file: number, entry: PlacedEntry): void {
    if (entry.kind !== "file") throw new Unreadable("it isn't a regular file");
    if (this.zip.isAmbiguous(splitPath(entry.name)))
      throw new Unreadable("the zip has two different files of this name");
    if (entry.bytes > this.remainingBytes) throw new Unreadable(`with it, the zip unpacks to more than ${GIB_MAX} GiB`);
    this.remainingBytes -= entry.bytes;
    this.zip.unpack(entry, (piece) => writeFileSync(file, piece));
  }
}

function describeChangedNames(entries: readonly PlacedEntry[]): string[] {
  const changed = entries.flatMap(({ name, path }) => {
    const names = splitPath(name);
    return path.filter((each, i) => each !== names[i]);
  });
  return [...new Set(changed)].map(
    (name) => `This system can't store a name in the zip, so it was changed to ${showName(name)}.`,
  );
}

/** Returns the path that a name would have if it couldn't leave the zip. */
function pathInside(name: string): Path {
  return splitPath(posix.resolve("/", splitPath(name.replace(/^[A-Za-z]:/, "")).join("/"))).map((each) =>
    storableName(each),
  );
}

/**
 * Writes nothing outside `folder`, and holds only a piece of one file in memory.
 *
 * @throws Refusal if the zip's table of contents is damaged, or none of its files can be unpacked
 */
export function unpackZip(file: string, folder: string): Unpacked {
  const bytes = openBytes(file);
  try {
    const zip = new ZipTree(bytes);
    makeFolder(folder);
    const entries = zip.all().map(placeEntry);
    const failures = new Unpacker(zip, folder).unpack(entries);
    const skipped = [
      ...[...failures].map(([entry, why]) => toSkipped(entry, why)),
      ...zip.outsiders.map(({ name, why }) => toSkipped({ name, path: pathInside(name) }, `it has ${why}`)),
    ];
    if (skipped.length > 0 && entries.every((entry) => entry.kind === "folder" || failures.has(entry)))
      throw new Refusal(skipped[0].sentence);
    return {
      skipped: skipped.filter(({ path }) => !path.some(isSystemFile)),
      notes: describeChangedNames(entries),
      hasLegacyNames: entries.some(({ hasLegacyName }) => hasLegacyName),
    };
  } finally {
    bytes.close();
  }
}

/** Whether every file of a zip is in `folder` already, with the same bytes. An unreadable zip never is. */
export function isUnpackedIn(file: string, folder: string): boolean {
  let bytes: Bytes | undefined;
  try {
    bytes = openBytes(file);
    const zip = new ZipTree(bytes);
    const files = zip.all().filter(({ name, kind }) => kind !== "folder" && !splitPath(name).some(isSystemFile));
    return files.length > 0 && files.every((entry) => hasCopyAt(zip, entry, join(folder, ...splitPath(entry.name))));
  } catch (error) {
    if (error instanceof Refusal || error instanceof Unreadable) return false;
    throw error;
  } finally {
    bytes?.close();
  }
}

function hasCopyAt(zip: ZipTree, entry: ZipEntry, path: string): boolean {
  if (entry.kind !== "file" || zip.isAmbiguous(splitPath(entry.name)) || !isFile(path)) return false;
  const copy = openBytes(path);
  try {
    let isSame = copy.size === entry.bytes;
    if (isSame)
      zip.unpack(entry, (piece, at) => {
        isSame &&= Buffer.compare(piece, copy.read(at, piece.length)) === 0;
      });
    return isSame;
  } finally {
    copy.close();
  }
}
