import { withPlainLineEnds } from "../../base/index";
import { addThousandsSeparators, LINE_MOST } from "./limits";

/** Splits a stream of chunks into lines. It buffers at most {@link LINE_MOST} characters. */
export class Lines {
  /** The error for a line that is too long. Reading stops once it is set. */
  fault: { line: number; text: string } | undefined;
  private line = 1;
  private pieces: string[] = [];
  private length = 0;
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
    this.split(withPlainLineEnds(text.slice(0, text.length - this.unfinishedEnd.length)));
  }

  private split(piece: string): void {
    for (let from = 0; from < piece.length && this.fault === undefined;) {
      const end = piece.indexOf("\n", from);
      this.add(piece.slice(from, end < 0 ? piece.length : end));
      if (end < 0) return;
      this.cut();
      from = end + 1;
    }
  }

  end(): void {
    this.cut();
  }

  private add(piece: string): void {
    this.length += piece.length;
    this.pieces.push(piece);
    if (this.length <= LINE_MOST) return;
    const text = `exceeds the limit of ${addThousandsSeparators(LINE_MOST)} characters: write one event per line`;
    this.fault = { line: this.line, text };
    this.pieces = [];
  }

  private cut(): void {
    if (this.fault !== undefined) return;
    this.take(this.pieces.join(""), this.line++);
    this.pieces = [];
    this.length = 0;
  }
}
