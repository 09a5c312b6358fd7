import { withPlainLineEnds } from "../../base/text/decode";
import { LINE_MOST } from "./limits";

/** Takes a line without its end. `line` counts from 1. */
export type TakeLine = (text: string, line: number) => void;

/** Cuts a text that comes in pieces into lines. Of a line it holds no more than is read. */
export class Lines {
  /** What is wrong with the text, where it is too large. Nothing is read then. */
  fault: { line: number; text: string } | undefined;
  private line = 1;
  /** Of the line that has begun. */
  private pieces: string[] = [];
  private length = 0;
  /** The `\r` or `\r\r` at the end of the last piece: a `\n` may follow. */
  private unfinishedEnd = "";

  constructor(private readonly take: TakeLine) {}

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

  /** No more pieces: what is left is the last line. */
  end(): void {
    if (this.fault === undefined) this.cut();
  }

  private add(piece: string): void {
    this.length += piece.length;
    if (this.length > LINE_MOST) {
      this.tell(`is longer than ${grouped(LINE_MOST)} characters, the most that is read: write one event a line`);
    } else this.pieces.push(piece);
  }

  private tell(text: string): void {
    this.fault = { line: this.line, text };
    this.pieces = [];
  }

  private cut(): void {
    if (this.fault !== undefined) return;
    const whole = this.pieces.length === 1 ? this.pieces[0] : this.pieces.join("");
    this.take(whole, this.line++);
    this.pieces = [];
    this.length = 0;
  }
}

/** `16,777,216` */
export function grouped(count: number): string {
  return count.toLocaleString("en-US");
}
