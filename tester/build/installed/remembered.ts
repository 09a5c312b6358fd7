/** Remembers one text in a course's cache, so that later commands needn't compute it again. */
import { join } from "node:path";
import { BUILT } from "../../base/outputs";
import { sha256 } from "../../base/platform/sha256";
import { readTextOrEmpty } from "../../base/read-text";
import { writeIfPossible } from "../../base/whole-file";

export class Remembered {
  private readonly file: string;
  private readonly head: string;

  /** @param input everything that the text depends on */
  constructor(course: string, name: string, input: string) {
    this.file = join(course, BUILT, "cache", name);
    this.head = `${sha256([input])}\n`;
  }

  get(): string | undefined {
    const stored = readTextOrEmpty(this.file);
    return stored.startsWith(this.head) ? stored.slice(this.head.length) : undefined;
  }

  /** Returns the text, also if the course's folder is read-only. */
  set(text: string): string {
    writeIfPossible(this.file, this.head + text);
    return text;
  }
}
