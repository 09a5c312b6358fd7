/** The journal with which long work resumes: a line of JSON for each piece that is done, never changed afterwards. */
import { appendFileSync, existsSync, readFileSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { withFile } from "./machine-error";
import { makeFolder } from "./make-folder";
import { parsedJson } from "./text/json";

/** What the lines of one kind of journal mean. */
export interface JournalFormat<Entry> {
  /** If two entries have the same key, the later one counts. */
  keyOf(entry: Entry): string;
  /**
   * Returns the entry in a line, or undefined to skip the line. It throws if the line must not be skipped.
   * @param value undefined if the line isn't JSON
   * @param place the file and the line's number, for a message
   */
  read(value: unknown, place: string): Entry | undefined;
  /** The first line, which says what all entries depend on. A file with another first line starts over. */
  head?: object;
}

/** A line that a kill or a full disk has cut off counts as not written. */
export class Journal<Entry> {
  private readonly entries = new Map<string, Entry>();
  /** Why nothing more can be written. */
  private refused: unknown;

  /** @param isFresh ignore the entries that are there */
  constructor(
    private readonly file: string,
    private readonly format: JournalFormat<Entry>,
    isFresh = false,
  ) {
    makeFolder(dirname(file));
    const lines = existsSync(file) ? withFile(file, () => wholeLines(file)) : [];
    const head = format.head && JSON.stringify(format.head);
    if (head !== undefined && (isFresh || lines[0] !== head)) withFile(file, () => writeFileSync(file, `${head}\n`));
    else if (!isFresh) this.read(lines, head === undefined ? 0 : 1);
  }

  get size(): number {
    return this.entries.size;
  }

  get(key: string): Entry | undefined {
    return this.entries.get(key);
  }

  /** Returns the entries in the order in which their keys were first written. */
  all(): Entry[] {
    return [...this.entries.values()];
  }

  /** After a write has failed, all later ones fail too, because no line may follow half a line. */
  add(entry: Entry): void {
    if (this.refused !== undefined) throw this.refused;
    // Somebody may have removed the file meanwhile.
    const bytes = statSync(this.file, { throwIfNoEntry: false })?.size ?? 0;
    try {
      withFile(this.file, () => appendFileSync(this.file, `${JSON.stringify(entry)}\n`));
    } catch (error) {
      this.refused = error;
      this.cutTo(bytes);
      throw error;
    }
    this.entries.set(this.format.keyOf(entry), entry);
  }

  private read(lines: readonly string[], first: number): void {
    for (let i = first; i < lines.length; i++) {
      const entry = this.format.read(parsedJson(lines[i]), `${this.file}, line ${i + 1}`);
      if (entry !== undefined) this.entries.set(this.format.keyOf(entry), entry);
    }
  }

  private cutTo(bytes: number): void {
    try {
      truncateSync(this.file, bytes);
    } catch {
      // The next reader cuts the half line off.
    }
  }
}

/** Removes a last line without its end from the file, or the next line would be written onto it. */
function wholeLines(file: string): string[] {
  const bytes = readFileSync(file);
  const end = bytes.lastIndexOf("\n") + 1;
  if (end < bytes.length) truncateSync(file, end);
  return bytes.subarray(0, end).toString("utf8").split(/\r?\n/).slice(0, -1);
}
