/**
 * An attachment is a file of an opened zip that gets no tab, such as a picture or a test outside the source folder. It
 * is stored among the editor's files, in base64 and under its path in the zip with a slash in front, so Undo covers it.
 */
import { strFromU8, strToU8 } from "fflate";
import { foldName } from "../submission/file-name";
import type { SubmittedFile } from "../submission/file-selection";
import type { Path } from "../submission/tree";
import { withNumber } from "./numbered-name";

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

/**
 * Returns the contents of the zip that gives back all stored files. An attachment from one zip may have the same path
 * as a file from another. It then gets a number.
 */
export function zipContents({ [SOURCE_FOLDER]: folder = "", ...files }: Files): Record<string, Uint8Array> {
  const contents = new Map<string, [path: string, bytes: Uint8Array]>();
  const add = (path: string, bytes: Uint8Array): void => {
    let free = path;
    for (let n = 2; contents.has(foldName(free)); n++) free = withNumber(path, n);
    contents.set(foldName(free), [free, bytes]);
  };
  for (const [name, text] of Object.entries(files)) if (!isAttachment(name)) add(folder + name, strToU8(text));
  for (const [name, text] of Object.entries(files))
    if (isAttachment(name)) add(name.slice(1), strToU8(atob(text), true));
  return Object.fromEntries(contents.values());
}
