/**
 * Lists a zip's entries without unpacking anything. Only the central directory determines the zip's contents, so two
 * readers can't see different files in the same zip.
 *
 * The rules that read a submission are synchronous, and yauzl calls back at once if its reader does. zip.js is always
 * asynchronous, adm-zip holds the whole zip in memory, and fflate reports neither links nor encryption.
 */
import { isUtf8 } from "node:buffer";
import { fromRandomAccessReader, getFileNameLowLevel, RandomAccessReader, type Entry, type ZipFile } from "yauzl";
import { Refusal, type Bytes, type TreeItem } from "./tree";

/** One entry of the central directory. All of its fields are untrusted. */
export interface ZipEntry extends TreeItem {
  /** The zip doesn't give the name in Unicode, so it may be misread. */
  hasLegacyName: boolean;
  bytes: number;
  record: Entry;
}

/** The maximum size of the central directory. A zipped handout with its node_modules needs about 3 MB. */
export const LIST_BYTES_MAX = 16 * 1_048_576;

const RECORD_SIGNATURE = Buffer.from("PK\x01\x02");
const NAME_IN_UTF8 = 0x0800;

/** The ids of the host systems that store Unix file modes: Unix and macOS. */
const UNIX_HOSTS = [3, 19];
/** The file types, by the top four bits of a Unix mode. */
const KINDS: Readonly<Record<number, TreeItem["kind"]>> = { 0: "file", 0o10: "file", 0o04: "folder", 0o12: "link" };

class BytesReader extends RandomAccessReader {
  bytesRead = 0;
  /** Where the last read ended. */
  position = 0;

  constructor(private readonly zip: Bytes) {
    super();
  }

  override read(to: Buffer, at: number, length: number, position: number, done: (error: null, count: number) => void) {
    const bytes = position < this.zip.size ? this.zip.read(position, length) : new Uint8Array();
    to.set(bytes, at);
    this.bytesRead += bytes.length;
    this.position = position + bytes.length;
    done(null, bytes.length);
  }
}

function makeZipError(state: "missing" | "damaged"): Refusal {
  return new Refusal(`The zip file can't be read: its table of contents is ${state}.`, "Create a new zip.");
}

export class ZipDirectory {
  readonly entries: ZipEntry[] = [];
  private readonly file: ZipFile;

  /** @throws Refusal if the file isn't a zip, is damaged, or has too many entries */
  constructor(zip: Bytes) {
    const reader = new BytesReader(zip);
    const options = { autoClose: false, lazyEntries: true, decodeStrings: false, validateEntrySizes: false };
    let file: ZipFile | undefined;
    fromRandomAccessReader(reader, zip.size, options, (_, opened) => (file = opened));
    if (file === undefined) throw makeZipError("missing");
    // After an error, an entry is missing below.
    this.file = file.on("entry", (record: Entry) => this.entries.push(toEntry(record))).on("error", () => undefined);
    for (let count = 1; count <= file.entryCount; count++) {
      file.readEntry();
      if (this.entries.length < count) throw makeZipError("damaged");
      if (reader.bytesRead > LIST_BYTES_MAX)
        throw new Refusal(
          `The zip's table of contents exceeds the limit of ${LIST_BYTES_MAX / 1_048_576} MiB: submit only your own files.`,
        );
    }
    // If the zip understates the number of its entries, a student's files may be among the rest.
    if (RECORD_SIGNATURE.equals(zip.read(reader.position, RECORD_SIGNATURE.length))) throw makeZipError("damaged");
  }

  /** Returns where an entry's packed bytes start, or undefined if its header is damaged. */
  startOf({ record }: ZipEntry): number | undefined {
    let start: number | undefined;
    this.file.readLocalFileHeader(record, { minimal: true }, (_, header) => (start = header?.fileDataStart));
    return start;
  }
}

function toEntry(record: Entry): ZipEntry {
  const type = UNIX_HOSTS.includes(record.versionMadeBy >> 8) ? record.externalFileAttributes >>> 28 : 0;
  return { ...nameOf(record), kind: KINDS[type] ?? "other", bytes: record.uncompressedSize, record };
}

/**
 * Many tools write UTF-8 without saying so. Windows writes the machine's code page, and the zip doesn't say which one
 * that is. Such a name is read in code page 437, the format's default. One path may mix both kinds of names.
 */
function nameOf({ fileNameRaw, extraFields }: Entry): Pick<ZipEntry, "name" | "hasLegacyName"> {
  const inUtf8 = getFileNameLowLevel(NAME_IN_UTF8, fileNameRaw, extraFields, true);
  if (!inUtf8.includes("\ufffd")) return { name: inUtf8, hasLegacyName: false };
  const names = fileNameRaw
    .toString("latin1")
    .split("/")
    .map((name) => Buffer.from(name, "latin1"));
  const decode = (name: Buffer): string => {
    if (isUtf8(name)) return name.toString();
    const text = getFileNameLowLevel(0, name, [], true);
    // In a path with slashes, the byte of a backslash is half of an East Asian character, and no separator.
    return names.length > 1 ? text.replaceAll("\\", "\uff3c") : text;
  };
  return { name: names.map(decode).join("/"), hasLegacyName: !isUtf8(fileNameRaw) };
}
