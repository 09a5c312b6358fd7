import { secondsOf } from "../../../engine/trace/event";
import { button, element } from "../../element";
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
    private readonly onGo: (mark: TimelineMark) => void,
  ) {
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
    const current = chosen === undefined ? undefined : list.querySelector<HTMLElement>(`[data-mark="${now}"]`)!;
    if (current === this.current) return;
    this.current?.removeAttribute("aria-current");
    this.current = current;
    if (current === undefined) return;
    current.ariaCurrent = "true";
    this.reveal();
  }

  /** Scrolls only the list. On a phone, `scrollIntoView` would move the page away from the picture. */
  private reveal(): void {
    const { list, current } = this;
    if (current === undefined || list.hidden) return;
    const panel = list.parentElement!;
    const lowest = current.offsetTop + current.offsetHeight - panel.clientHeight;
    panel.scrollTop = Math.min(current.offsetTop, Math.max(panel.scrollTop, lowest));
  }

  private item(mark: TimelineMark): HTMLElement {
    const { run } = this;
    const made = button("", () => this.onGo(mark), isBad(mark) ? "bad" : "");
    made.dataset.mark = String(run.marks.indexOf(mark));
    const words = element("span", "words", mark.text);
    const at = element("span", "at faint", secondsOf(run.events[run.placeOf(mark.n)].atUs));
    made.append(element("span", "sign faint", SIGNS[mark.kind]), at, words);
    return element("li", "", made);
  }
}
