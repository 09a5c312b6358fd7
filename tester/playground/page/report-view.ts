/**
 * Renders the text of a report in the playground, with ANSI colors. Source locations and tokens (the texts that replay
 * runs) become clickable, and a README links to its page in the handbook.
 */
import { button, element } from "../../report/element";

/** An ANSI color code. Reports contain no other escape sequences. */
const COLOUR = /\x1b\[(\d+)m/;

const PLACE = /starter\/[\w./-]+\.m?ts:\d+(?::\d+)?/;
const README = /labs\/[\w-]+\/README\.md/;
const TOKEN = /(?<![\w/.:-])[a-z\d-]*[a-z][a-z\d-]*\/[a-z\d-]+\/\d+(?:\+\S*\w)?/;
const LINK = new RegExp(`(${PLACE.source}|${README.source}|${TOKEN.source})`);

/** Maps each reset code to the codes that it turns off. */
const RESETS: Readonly<Record<string, RegExp>> = { "22": /^[12]$/, "39": /^(3|9)\d$/ };

export class ReportView {
  private colours: string[] = [];

  /** @param onLinkClick is called with the source location or token that the user clicks */
  constructor(
    private readonly host: HTMLElement,
    private readonly onLinkClick: (link: string) => void,
  ) {}

  /** The number of characters that fit on a line. The element must be visible. */
  get columns(): number {
    const probe = this.host.appendChild(element("span", "", "0".repeat(10)));
    const characterPx = probe.getBoundingClientRect().width / 10;
    probe.remove();
    const { paddingLeft, paddingRight } = getComputedStyle(this.host);
    return Math.floor((this.host.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight)) / characterPx);
  }

  clear(): void {
    this.host.replaceChildren();
    this.colours = [];
  }

  add(text: string): void {
    text.split(COLOUR).forEach((piece, i) => (i % 2 === 0 ? this.appendText(piece) : this.applyColourCode(piece)));
  }

  private applyColourCode(code: string): void {
    const ends = RESETS[code];
    if (ends === undefined) this.colours.push(code);
    else this.colours = this.colours.filter((each) => !ends.test(each));
  }

  private appendText(text: string): void {
    text.split(LINK).forEach((piece, i) => {
      if (piece === "") return;
      const made = i % 2 === 0 ? element("span") : this.createLink(piece);
      made.textContent = piece;
      made.classList.add(...this.colours.map((code) => `colour-${code}`));
      this.host.append(made);
    });
  }

  private createLink(text: string): HTMLElement {
    if (!README.test(text)) return button("", () => this.onLinkClick(text), "place");
    return Object.assign(element("a"), { href: text.replace(/md$/, "html#what-to-build"), target: "_blank" });
  }
}
