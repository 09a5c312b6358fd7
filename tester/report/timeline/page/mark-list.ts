import { secondsOf } from "../../../engine/trace/index";
import { element } from "../../element";
import { isBad, type TimelineMark } from "../timeline-data";
import { SIGNS } from "./remarks";
import type { PageRun } from "./run";

/** The list shows at most this many marks, taken from around the selected one. */
const LISTED_MAX = 40;

/** The clickable list of marked events. */
export class MarkList {
  private first = -1;
  private current: HTMLElement | undefined;

  constructor(
    private readonly run: PageRun,
    private readonly list: HTMLElement,
    onGo: (mark: TimelineMark) => void,
  ) {
    list.addEventListener("click", (event) => {
      const button = (event.target as HTMLElement).closest("button");
      if (button !== null) onGo(run.marks[Number(button.dataset.mark)]);
    });
    new ResizeObserver(() => this.reveal()).observe(list.parentElement!);
  }

  /** Returns the mark after or before the selected one. If none is selected, it searches from event `n`. */
  from(n: number, chosen: TimelineMark | undefined, direction: 1 | -1): TimelineMark | undefined {
    const { marks } = this.run;
    if (chosen !== undefined) return marks[marks.indexOf(chosen) + direction];
    return direction === 1 ? marks.find((mark) => mark.n > n) : marks.findLast((mark) => mark.n < n);
  }

  show(n: number, chosen: TimelineMark | undefined): void {
    const { list, run } = this;
    const { marks } = run;
    const now = chosen === undefined ? marks.findLastIndex((mark) => mark.n <= n) : marks.indexOf(chosen);
    if (this.first < 0 || now < this.first || now >= this.first + LISTED_MAX) {
      const first = Math.max(0, Math.min(now - LISTED_MAX / 2, marks.length - LISTED_MAX));
      if (first !== this.first)
        list.replaceChildren(...marks.slice(first, first + LISTED_MAX).map((mark) => this.item(mark)));
      this.first = first;
    }
    const button = chosen === undefined ? undefined : list.querySelector<HTMLElement>(`[data-mark="${now}"]`)!;
    if (button === this.current) return;
    this.current?.removeAttribute("aria-current");
    this.current = button;
    if (button === undefined) return;
    button.ariaCurrent = "true";
    this.reveal();
  }

  /** Scrolls only the list. On a phone, `scrollIntoView` would move the page away from the picture. */
  private reveal(): void {
    const { list, current: button } = this;
    if (button === undefined || list.hidden) return;
    const panel = list.parentElement!;
    const lowest = button.offsetTop + button.offsetHeight - panel.clientHeight;
    panel.scrollTop = Math.min(button.offsetTop, Math.max(panel.scrollTop, lowest));
  }

  private item(mark: TimelineMark): HTMLElement {
    const { run } = this;
    const button = element("button", isBad(mark) ? "bad" : "");
    button.dataset.mark = String(run.marks.indexOf(mark));
    const words = element("span", "words", mark.text);
    if (mark.rule !== undefined) words.append(element("span", "rule faint", mark.rule));
    const at = element("span", "at faint", secondsOf(run.events[run.placeOf(mark.n)].atUs));
    button.append(element("span", "sign faint", SIGNS[mark.kind]), at, words);
    return element("li", "", button);
  }
}
