/**
 * An attachment is a file of an opened zip that gets no tab, such as a picture or a test outside the source folder. It
 * is stored among the editor's files, in base64 and under its path in the zip with a slash in front, so Undo covers it.
 */
import { strToU8 } from "fflate";
import { fromBase64, toBase64 } from "../base/text/base64";
import { foldName } from "../submission/file-name";
import type { SubmittedFile } from "../submission/file-selection";
import type { Path } from "../submission/tree";
import type { FileTexts } from "./file-texts";
import { withNumber } from "./numbered-name";

/** The entry that says in which folder of the zip the editor's files belong. */
const SOURCE_FOLDER = "/";

export function isAttachment(name: string): boolean {
  return name.startsWith("/");
}

export function attach(path: Path, bytes: Uint8Array): SubmittedFile {
  return { name: `/${path.join("/")}`, text: toBase64(bytes) };
}

export function recordSourceFolder(folder: Path): SubmittedFile {
  return { name: SOURCE_FOLDER, text: [...folder, ""].join("/") };
}

/** Returns a stored name as the user knows it. */
export function shownName(name: string): string {
  return name === SOURCE_FOLDER ? "the code's folder in the zip" : name.replace(/^\//, "");
}

/** Returns the stored names of the attachments among these files. */
export function listAttachments(files: FileTexts): string[] {
  return Object.keys(files).filter((name) => isAttachment(name) && name !== SOURCE_FOLDER);
}

/**
 * Returns the contents of the zip that gives back all stored files. An attachment from one zip may have the same path
 * as a file from another. It then gets a number.
 */
export function zipContents({ [SOURCE_FOLDER]: folder = "", ...files }: FileTexts): Record<string, Uint8Array> {
  const contents = new Map<string, [path: string, bytes: Uint8Array]>();
  const add = (path: string, bytes: Uint8Array): void => {
    let free = path;
    for (let n = 2; contents.has(foldName(free)); n++) free = withNumber(path, n);
    contents.set(foldName(free), [free, bytes]);
  };
  for (const [name, text] of Object.entries(files)) if (!isAttachment(name)) add(folder + name, strToU8(text));
  for (const [name, text] of Object.entries(files)) if (isAttachment(name)) add(name.slice(1), fromBase64(text));
  return Object.fromEntries(contents.values());
}
