import { appendFileSync, existsSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { withFile } from "../base/machine-error";
import { makeFolder } from "../base/make-folder";
import type { Bounds } from "./explorer";

/** Of what a search is a function. */
export interface Searched extends Bounds {
  kit: string;
  submission: string;
}

/**
 * What a search has done so far, a line of JSON each: first of what it is a function, then the beginnings of schedules
 * from which everything has been run. A line that was cut off in the middle counts as not written.
 */
export class Journal {
  private readonly finished = new Set<string>();

  /** Goes on with the file where it is of the very same search, and begins it anew where it isn't or that is asked for. */
  constructor(
    private readonly file: string,
    searched: Searched,
    isFresh = false,
  ) {
    const head = JSON.stringify(searched);
    const [first, ...lines] = existsSync(file) ? this.wholeLines() : [];
    if (first === head && !isFresh) for (const line of lines) this.read(line);
    else this.begin(head);
  }

  get size(): number {
    return this.finished.size;
  }

  isDone(edits: string): boolean {
    return this.finished.has(edits);
  }

  done(edits: string): void {
    this.finished.add(edits);
    withFile(this.file, () => appendFileSync(this.file, `${JSON.stringify({ edits })}\n`));
  }

  /** What was cut off at the end goes, or the next line would be written onto it. */
  private wholeLines(): string[] {
    const bytes = readFileSync(this.file);
    const end = bytes.lastIndexOf("\n") + 1;
    if (end < bytes.length) truncateSync(this.file, end);
    return bytes.subarray(0, end).toString("utf8").split("\n").slice(0, -1);
  }

  private begin(head: string): void {
    makeFolder(dirname(this.file));
    withFile(this.file, () => writeFileSync(this.file, `${head}\n`));
  }

  private read(line: string): void {
    try {
      const { edits } = JSON.parse(line) as { edits: unknown };
      if (typeof edits === "string") this.finished.add(edits);
    } catch {
      // Not a line of ours: done again.
    }
  }
}
