/** Reads the files of a zip in a browser. The grader's reader needs Node, and also checks for links and damage. */
import { strToU8, unzipSync, type UnzipFileInfo, type Unzipped } from "fflate";
import { decodeText } from "../base/text/decode";
import { ArchiveTree, type ArchiveEntry } from "../submission/archive-tree";
import { Refusal } from "../submission/tree";

/** fflate gives one character for each byte of a name, unless the zip says that it is UTF-8. macOS doesn't say so. */
function nameOf({ name }: UnzipFileInfo): string {
  return /[^ -\xff]/.test(name) ? name : decodeText(strToU8(name, true)).text;
}

interface Entry extends ArchiveEntry {
  file: UnzipFileInfo;
}

function unzip(zip: Uint8Array, filter: (file: UnzipFileInfo) => boolean): Unzipped {
  try {
    return unzipSync(zip, { filter });
  } catch {
    throw new Refusal("The zip file can't be read.", "Create a new zip, without a password.");
  }
}

/** Unpacks only the requested files. */
export class BrowserZip extends ArchiveTree<Entry> {
  /** @throws Refusal if the zip is damaged */
  constructor(private readonly zip: Uint8Array) {
    const entries: Entry[] = [];
    unzip(zip, (file) => {
      entries.push({ name: nameOf(file), kind: "file", bytes: file.originalSize, file });
      return false;
    });
    super("zip", entries, (one, other) => one.bytes === other.bytes && one.file.size === other.file.size);
  }

  close(): void {
    // There is nothing to close.
  }

  protected contentsOf({ file }: Entry): Uint8Array {
    return unzip(this.zip, ({ name }) => name === file.name)[file.name];
  }
}
