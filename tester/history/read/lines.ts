import { withPlainLineEnds } from "../../base/text/decode";
import type { LineProblem } from "./event";
import { addThousandsSeparators, LINE_MAX } from "./limits";

/** Splits a stream of chunks into lines. It buffers at most {@link LINE_MAX} characters. */
export class Lines {
  /** The error for a line that is too long. Reading stops once it is set. */
  fault: LineProblem | undefined;
  private line = 1;
  /** The part of the current line that has arrived. */
  private partialLine = "";
  /**
   * One or two carriage returns at the end of the previous chunk, held back because the next may start with a line
   * feed.
   */
  private unfinishedEnd = "";

  /** @param take receives each line without its line ending, and its number, which counts from 1 */
  constructor(private readonly take: (text: string, line: number) => void) {}

  feed(piece: string): void {
    const text = this.unfinishedEnd + piece;
    this.unfinishedEnd = /\r*$/.exec(text.slice(-2))![0];
    const parts = withPlainLineEnds(text.slice(0, text.length - this.unfinishedEnd.length)).split("\n");
    for (let i = 0; i < parts.length && this.fault === undefined; i++) {
      if (i > 0) this.end();
      this.add(parts[i]);
    }
  }

  private add(piece: string): void {
    this.partialLine += piece;
    if (this.partialLine.length <= LINE_MAX) return;
    const text = `exceeds the limit of ${addThousandsSeparators(LINE_MAX)} characters: write one event per line`;
    this.fault = { line: this.line, text };
    this.partialLine = "";
  }

  /** Ends the current line. Call it after the last chunk. */
  end(): void {
    if (this.fault !== undefined) return;
    this.take(this.partialLine, this.line++);
    this.partialLine = "";
  }
}
