/** Makes whatever a watch mode prints fit a terminal of 12 rows or more. The key `m` shows the rest, page by page. */
import { line, type Shown } from "../../../base/text/shown";
import { endPage, print, say, startPage, widthOfOutput } from "../../say";

/** The width of the longest line that lists the available keys. */
const KEYS_COLUMNS = 76;

/** Starts a page below a heading. The cursor takes one more row below the keys. A file has no height. */
export function turnPage(heading: readonly Shown[] = []): void {
  endPage();
  for (const text of heading) say(text);
  startPage((process.stdout.rows || Infinity) - heading.length - Math.ceil(KEYS_COLUMNS / widthOfOutput()) - 1);
}

export class Pages {
  /** The unread part of each key's text, or of the round's. The latest comes last. */
  private readonly unread = new Map<string, Shown>();
  private subject = "";

  /** The key that shows the next page, if there is one. */
  get keys(): { key: Shown; label: Shown }[] {
    return this.unread.size === 0 ? [] : [{ key: line`m`, label: line`more` }];
  }

  /** Drops the unread pages, which a new round makes obsolete. */
  forget(): void {
    this.unread.clear();
  }

  beginRound(): void {
    this.forget();
    this.begin("round");
  }

  /** A new text replaces only the unread pages on its own subject. */
  begin(subject: string, heading: readonly Shown[] = []): void {
    this.subject = subject;
    this.unread.delete(subject);
    turnPage(heading);
  }

  /** Without keys, nobody could ask for the rest, so it is printed at once. */
  end(): void {
    const rest = endPage();
    if (rest === undefined) return;
    if (process.stdin.isTTY) this.unread.set(this.subject, rest);
    else print(rest);
  }

  /** Goes on with the latest text that has unread pages. */
  showMore(heading: readonly Shown[] = []): void {
    const latest = [...this.unread].at(-1);
    if (latest === undefined) return;
    const [subject, text] = latest;
    this.begin(subject, heading);
    print(text);
  }
}
