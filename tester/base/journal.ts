/**
 * An append-only journal that lets long-running work resume. It has one line of JSON for each finished piece of work.
 */
import { appendFileSync, existsSync, readFileSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { withFile } from "./machine-error";
import { makeFolder } from "./make-folder";
import { tryParseJson } from "./text/json";

export interface JournalFormat<Entry> {
  /** If two entries have the same key, the later one wins. */
  keyOf(entry: Entry): string;
  /**
   * Returns the entry in a line, or undefined to skip the line. Throws for a bad line that must not be skipped.
   *
   * @param value the parsed line, or undefined if it isn't JSON
   * @param place the file and line number, for error messages
   */
  read(value: unknown, place: string): Entry | undefined;
  /** A header line that records the inputs of the work. If the file's header differs, its entries are discarded. */
  head?: object;
}

/** An open journal. It ignores a last line that was truncated by a kill or a full disk. */
export class Journal<Entry> {
  private readonly entries = new Map<string, Entry>();
  /** The error from a failed write. Every later write throws it too. */
  private writeError: unknown;

  /** @param isFresh ignore the existing entries */
  constructor(
    private readonly file: string,
    private readonly format: JournalFormat<Entry>,
    isFresh = false,
  ) {
    makeFolder(dirname(file));
    const lines = existsSync(file) ? withFile(file, () => readCompleteLines(file)) : [];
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

  /** Appends an entry. After one write fails, all later ones fail too, so that no line follows a partial one. */
  add(entry: Entry): void {
    if (this.writeError !== undefined) throw this.writeError;
    // The file may have been deleted in the meantime.
    const bytes = statSync(this.file, { throwIfNoEntry: false })?.size ?? 0;
    try {
      withFile(this.file, () => appendFileSync(this.file, `${JSON.stringify(entry)}\n`));
    } catch (error) {
      this.writeError = error;
      this.truncateTo(bytes);
      throw error;
    }
    this.entries.set(this.format.keyOf(entry), entry);
  }

  private read(lines: readonly string[], first: number): void {
    for (let i = first; i < lines.length; i++) {
      const entry = this.format.read(tryParseJson(lines[i]), `${this.file}, line ${i + 1}`);
      if (entry !== undefined) this.entries.set(this.format.keyOf(entry), entry);
    }
  }

  private truncateTo(bytes: number): void {
    try {
      truncateSync(this.file, bytes);
    } catch {
      // The partial line will be removed the next time the journal is opened.
    }
  }
}

/**
 * Returns the complete lines. Also removes a partial last line from the file, so that the next entry isn't appended to
 * it.
 */
function readCompleteLines(file: string): string[] {
  const bytes = readFileSync(file);
  const end = bytes.lastIndexOf("\n") + 1;
  if (end < bytes.length) truncateSync(file, end);
  return bytes.subarray(0, end).toString("utf8").split(/\r?\n/).slice(0, -1);
}
