/** Reads the files of a zip in a browser. The grader's reader needs Node, and also checks for links and damage. */
import { strToU8, unzipSync, type UnzipFileInfo, type Unzipped } from "fflate";
import { decodeText } from "../base/text/decode";
import { ArchiveIndex } from "../submission/archive-index";
import { makeTooLargeError, Refusal, Unreadable, type Path, type Tree, type TreeItem } from "../submission/tree";

/** fflate gives one character for each byte of a name, unless the zip says that it is UTF-8. macOS doesn't say so. */
function nameOf({ name }: UnzipFileInfo): string {
  return /[^ -\xff]/.test(name) ? name : decodeText(strToU8(name, true)).text;
}

/** Unpacks only the requested files. @throws Refusal if the zip is damaged */
export function openZip(zip: Uint8Array): Tree {
  const unzip = (filter: (file: UnzipFileInfo) => boolean): Unzipped => {
    try {
      return unzipSync(zip, { filter });
    } catch {
      throw new Refusal("The zip file can't be read.", "Create a new zip, without a password.");
    }
  };
  const entries: (TreeItem & { file: UnzipFileInfo })[] = [];
  unzip((file) => {
    entries.push({ name: nameOf(file), kind: "file", file });
    return false;
  });
  const index = new ArchiveIndex(
    "zip",
    entries,
    ({ file: one }, { file: other }) => one.size === other.size && one.originalSize === other.originalSize,
  );
  const read = (path: Path, maxBytes: number): Uint8Array => {
    const entry = index.at(path);
    if (entry?.kind !== "file") throw new Unreadable("not a file");
    if (entry.file.originalSize > maxBytes) throw makeTooLargeError(maxBytes);
    return unzip(({ name }) => name === entry.file.name)[entry.file.name];
  };
  return { strays: index.strays, list: (folder, max) => index.list(folder, max), read, close: () => undefined };
}
