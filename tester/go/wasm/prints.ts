/**
 * Limits a Go server's output. The Go labs allow unlimited printing, so excess output is dropped and never fails a run.
 */
import { isUtf8 } from "node:buffer";
import { BUDGETS } from "../../engine/cluster/budget";

/**
 * The fraction of the print budget that each boot of a Go server may use. The margin keeps printing from failing a run.
 */
const BUDGET_SHARE = 0.9;

const OMITTED_NOTICE = "… (too much output: the tester omits the rest of this second)";

export class PrintAllowance {
  private second = -1;
  private lines = 0;
  private characters = 0;

  /**
   * Returns the line if it is within this second's limit. Returns a note for the first line over the limit, and then
   * undefined.
   */
  take(line: string, nowUs: number): string | undefined {
    const second = Math.floor(nowUs / 1_000_000);
    if (second !== this.second) {
      this.second = second;
      this.lines = 0;
      this.characters = 0;
    }
    if (this.isSpent) return undefined;
    this.lines++;
    this.characters += line.length;
    return this.isSpent ? OMITTED_NOTICE : line;
  }

  private get isSpent(): boolean {
    return this.lines > BUDGET_SHARE * BUDGETS.logs.limit || this.characters > BUDGET_SHARE * BUDGETS.logBytes.limit;
  }
}

/** The maximum length of a line from a log file. Longer lines are truncated. */
const LOGGED_LINE_MAX = 2_000;

/** Shows the lines of a server's log files as printed output, because the files can't be opened after the run. */
export class LoggedLines {
  private last: { bytes: Buffer; to: "console" | "file" } | undefined;

  /** Whether the same bytes were just written to the other destination, as happens with `io.MultiWriter`. */
  repeats(bytes: Buffer, to: "console" | "file"): boolean {
    const isRepeated = this.last !== undefined && this.last.to !== to && this.last.bytes.equals(bytes);
    this.last = isRepeated ? undefined : { bytes, to };
    return isRepeated;
  }

  /** Returns the lines of one write to a file, or none for binary data. */
  linesOf(bytes: Buffer): string[] {
    if (this.repeats(bytes, "file") || bytes.includes(0) || !isUtf8(bytes)) return [];
    const lines = bytes.toString().split("\n");
    return lines.filter((line) => line !== "").map((line) => line.slice(0, LOGGED_LINE_MAX));
  }
}
