/**
 * Renders the text of a report in the playground, with ANSI colors. Source locations and tokens (the texts that replay
 * runs) become clickable.
 */
import { element } from "../../report/element";

/** An ANSI color code. Reports contain no other escape sequences. */
const COLOUR = /\x1b\[(\d+)m/;

/** Matches a source location (`starter/raft.ts:69:5`) or a token. */
const LINK = /(starter\/[\w./-]+\.m?ts:\d+(?::\d+)?|(?<![\w/.:-])[a-z\d-]*[a-z][a-z\d-]*\/[a-z\d-]+\/\d+(?:\+\S*\w)?)/;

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
      const made = element(i % 2 === 0 ? "span" : "button");
      made.textContent = piece;
      made.className = this.colours.map((code) => `colour-${code}`).join(" ");
      if (i % 2 === 1) made.addEventListener("click", () => this.onLinkClick(piece));
      this.host.append(made);
    });
  }
}
