/** Pages terminal output: lets through as many lines as fit in a given number of rows, and holds back the rest. */
import { joinShown, type Shown } from "../../base/text/shown";
import { countRows } from "./rows";

export class Page {
  private readonly overflow: Shown[] = [];
  private isEmpty = true;

  constructor(
    public rowsLeft: number,
    private readonly width: number,
  ) {}

  /** The lines that didn't fit, unless they are all blank. */
  get rest(): Shown | undefined {
    return this.overflow.some((each) => each.trim() !== "") ? joinShown(this.overflow, "") : undefined;
  }

  /**
   * Returns the lines of a text that fit. The page's first line is always let through, so that paging makes progress.
   */
  take(text: Shown): Shown {
    const fitting: Shown[] = [];
    for (const each of text.split(/(?<=\n)/) as Shown[]) {
      const rows = each.endsWith("\n") ? countRows([each], this.width) - 1 : 0;
      if (this.overflow.length > 0 || (rows > this.rowsLeft && !this.isEmpty)) this.overflow.push(each);
      else {
        fitting.push(each);
        this.rowsLeft -= rows;
        this.isEmpty &&= rows === 0;
      }
    }
    return joinShown(fitting, "");
  }
}
