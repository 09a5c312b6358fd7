/**
 * An attachment is a file of an opened zip that gets no tab, such as a picture or a test outside the source folder. It
 * is stored among the editor's files, in base64 and under its path in the zip with a slash in front, so Undo covers it.
 */
import { strFromU8, strToU8 } from "fflate";
import type { SubmittedFile } from "../submission/file-selection";
import type { Path } from "../submission/tree";

type Files = Readonly<Record<string, string>>;

/** The entry that says in which folder of the zip the editor's files belong. */
const SOURCE_FOLDER = "/";

export function isAttachment(name: string): boolean {
  return name.startsWith("/");
}

export function attach(path: Path, bytes: Uint8Array): SubmittedFile {
  return { name: `/${path.join("/")}`, text: btoa(strFromU8(bytes, true)) };
}

export function recordSourceFolder(folder: Path): SubmittedFile {
  return { name: SOURCE_FOLDER, text: [...folder, ""].join("/") };
}

/** Returns stored names as the user knows them. */
export function shownNames(names: readonly string[]): string[] {
  return names.filter((name) => name !== SOURCE_FOLDER).map((name) => name.replace(/^\//, ""));
}

/** Returns the contents of the zip that gives back all stored files. */
export function zipContents({ [SOURCE_FOLDER]: folder = "", ...files }: Files): Record<string, Uint8Array> {
  const names = Object.keys(files);
  return Object.fromEntries([
    ...names.filter(isAttachment).map((name) => [name.slice(1), strToU8(atob(files[name]), true)] as const),
    ...names.filter((name) => !isAttachment(name)).map((name) => [folder + name, strToU8(files[name])] as const),
  ]);
}
