/** Prints a report's lines and paragraphs, and keeps the progress bar out of their way. */
import { line, type Shown } from "../../base/text/shown";
import type { Progress } from "./progress";

export class Printer {
  /** Whether the next paragraph needs no blank line before it. */
  private isAfterBlankLine = true;

  constructor(
    private readonly write: (text: Shown) => void,
    readonly progress: Progress,
  ) {}

  print(text: Shown): void {
    this.progress.clear();
    this.write(line`${text}\n`);
    this.isAfterBlankLine = text.endsWith("\n");
  }

  /** Prints text after a blank line, unless it is the first output or a blank line was just printed. */
  paragraph(text: Shown): void {
    this.print(this.isAfterBlankLine ? text : line`\n${text}`);
  }

  /** Prints a paragraph that the next one follows without a blank line. */
  heading(text: Shown): void {
    this.paragraph(text);
    this.isAfterBlankLine = true;
  }
}
