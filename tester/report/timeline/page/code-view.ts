/** The panel that shows a whole source file, and marks the lines that ran in the selected event. */
import { shownLine } from "../../../base/text/shown";
import { button, element, find } from "../../element";
import type { FileLine, Listings, MarkedLine } from "../timeline-data";

function row(text: string, index: number): HTMLElement {
  const code = element("code", "", shownLine(text.replaceAll("\t", "  ")));
  // A line that wraps continues to the right of its own indentation.
  code.style.setProperty("--indent", `${Math.min(code.textContent.search(/\S|$/), 12) + 2}ch`);
  return element("div", "", element("span", "number", String(index + 1)), code);
}

export class CodeView {
  private readonly source = find("source");
  private readonly files = find<HTMLSelectElement>("files");
  private shownFile: string | undefined;
  private lines: readonly MarkedLine[] = [];

  constructor(private readonly listings: Listings) {
    for (const file of Object.keys(listings.files)) this.files.append(new Option(shownLine(file), file));
    this.files.addEventListener("change", () => {
      const file = this.files.value;
      this.goTo(this.lines.find((each) => each.file === file) ?? { file, line: 1 });
    });
  }

  /** Shows the lines of the event at `place`. It scrolls to the failure's line if that ran, or else to the first line that ran. */
  show(place: number, when: string): void {
    const { lines, lists, ofEvents, site } = this.listings;
    this.lines = lists[ofEvents[place]].map((index) => lines[index]);
    const starts = this.lines.filter(({ starts }) => starts !== undefined);
    find("functions").replaceChildren(
      starts.length === 0 ? `${when}: no lines were recorded.` : `${when} ran:`,
      ...starts.map((each) => button(each.starts!, () => this.goTo(each))),
    );
    const first = this.lines.find(({ file, line }) => file === site?.file && line === site.line) ?? this.lines.at(0);
    if (first === undefined) this.draw(this.files.value);
    else this.goTo(first);
  }

  private goTo({ file, line }: FileLine): void {
    this.draw(file);
    const target = this.source.children[line - 1] as HTMLElement;
    target.ariaCurrent = "location";
    this.source.scrollTop = target.offsetTop - this.source.clientHeight / 3;
  }

  private draw(file: string): void {
    const { source } = this;
    const texts = this.listings.files[file];
    if (file !== this.shownFile) {
      source.replaceChildren();
      for (const [i, text] of texts.entries()) source.append(row(text, i));
      this.files.value = this.shownFile = file;
    }
    for (const [i, old] of [...source.children].entries()) if (old.hasAttributes()) old.replaceWith(row(texts[i], i));
    for (const { line, note } of this.lines.filter((each) => each.file === file)) {
      const marked = source.children[line - 1];
      marked.className = "ran";
      if (note !== undefined) marked.lastElementChild!.append(" ", element("em", "", note));
    }
  }
}
