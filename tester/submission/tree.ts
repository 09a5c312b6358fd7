/** What was handed in, as names in folders: a folder of the file system, a zip, or texts in memory. */

/** Something that lies in a folder, and what it is; a link is a link, whatever it points to. */
export interface Item {
  name: string;
  kind: "file" | "folder" | "link" | "other";
}

/** Names from the top downwards; none is the top itself. */
export type Path = readonly string[];

export interface Tree {
  /** What has no place in any folder, each with its reason, as in `Submission.ignored`. */
  readonly strays: readonly string[];
  /**
   * What lies in a folder, in any order, without following links.
   * @throws Refusal when it is more than `max`
   */
  list(folder: Path, max: number): Item[];
  /**
   * The bytes of a file. Nothing but a plain file is read, whatever it was a moment ago.
   * @throws Unreadable when it can't be had, or has more than `maxBytes`
   */
  read(file: Path, maxBytes: number): Uint8Array;
  close(): void;
}

/** A file that is read in parts, as a zip is. */
export interface Bytes {
  readonly size: number;
  /** So many bytes from `position` on, or fewer where the file ends. */
  read(position: number, length: number): Uint8Array;
  close(): void;
}

/** Most names that are looked at in one folder: what holds more is no submission. */
export const NAMES_MAX = 1_000;

/** What lies in a folder. Whatever the file system's order is, ours is that of the characters' codes. */
export function itemsOf(tree: Tree, folder: Path): Item[] {
  return tree.list(folder, NAMES_MAX).sort(byName);
}

export function byName(a: { name: string }, b: { name: string }): number {
  return a.name < b.name ? -1 : a.name > b.name ? 1 : 0;
}

/** A reason to take nothing at all, in a sentence. */
export class Refusal extends Error {}

/** Why one file can't be taken: `a link, and links are not followed`. */
export class Unreadable extends Error {}

export function tooMany(max: number): Refusal {
  return new Refusal(`A folder of the submission has more than ${max} files: submit only the .ts files.`);
}

export function tooLarge(maxBytes: number): Unreadable {
  return new Unreadable(`larger than ${maxBytes / 1_024} KiB`);
}
