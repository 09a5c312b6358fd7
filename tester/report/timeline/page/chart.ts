/**
 * The timeline page's "Full timeline": a sequence diagram that the reader scrolls, zooms and filters.
 *
 * A run can have 50,000 events, of which about fifty are in view. The diagram is a canvas, so the number of elements
 * doesn't grow with the run. Reconsider that if readers need a screen reader for the picture itself.
 */
import { shownLine } from "../../../base/text/shown";
import { methodName } from "../../../engine/trace/event";
import { ALL } from "../../../engine/trace/turns";
import { find, onClick } from "../../element";
import { lanesToHide, LaneHeads } from "./lane-heads";
import { DARK_SCHEME, pen, updateColours } from "./canvas";
import { findNearest } from "./nearest";
import { Overview } from "./overview";
import { paint } from "./painter";
import type { PageRun, TimelineSelection } from "./run";
import { GUTTER_PX, View, type Filter } from "./view";

/** With `near`, the chart scrolls only if the selection is out of view. */
export type Scroll = "near" | "centre";

/** The rest of the page, which owns the selection. */
interface ChartOwner {
  readonly selection: TimelineSelection;
  select(selection: TimelineSelection, scroll?: Scroll): void;
  onEventClick(selection: TimelineSelection): void;
}

export class Chart {
  readonly view: View;
  private readonly viewport = find("frame");
  private readonly overview: Overview;
  private readonly heads: LaneHeads;
  private isRedrawScheduled = false;
  private hasBeenSized = false;

  constructor(
    private readonly run: PageRun,
    private readonly owner: ChartOwner,
  ) {
    const view = new View(run);
    this.view = view;
    this.overview = new Overview(view, find<HTMLCanvasElement>("overview"), (fraction) =>
      owner.select({ place: run.turns[view.turnAt(fraction * view.contentHeightPx)].first }, "centre"),
    );
    this.heads = new LaneHeads(view, (node) => this.toggleLane(node));
    this.bindControls();
    this.listen();
    this.resize();
  }

  /** Scrolls the selected event into view. */
  reveal(scroll: Scroll): void {
    const { run, view, viewport } = this;
    const { place } = this.owner.selection;
    const y = view.contentY(run.turnOf[place]);
    const margin = Math.min(90, view.heightPx / 4);
    if (scroll === "centre" || y < viewport.scrollTop + margin || y > viewport.scrollTop + view.heightPx - margin) {
      // A reader wants to see what led to an event.
      viewport.scrollTop = y - view.heightPx * 0.62;
    }
    const x = view.x(run.turnAt(place).node);
    if (x !== undefined && (x < GUTTER_PX || x > view.widthPx))
      viewport.scrollLeft = x + view.scrollXPx - view.widthPx / 2;
    this.redraw();
  }

  zoom(factor: number): void {
    this.view.zoom(factor);
    this.resizeScrollArea();
  }

  /** Switches between equal rows and time drawn to scale. */
  toggleAxis(): void {
    this.view.setAxis(this.view.axis === "rows" ? "time" : "rows");
    find("axis").ariaPressed = String(this.view.axis === "time");
    this.resizeScrollArea();
  }

  /** Schedules one redraw for the browser's next frame. */
  private redraw(): void {
    if (this.isRedrawScheduled) return;
    this.isRedrawScheduled = true;
    requestAnimationFrame(() => {
      const { view, viewport, owner } = this;
      this.isRedrawScheduled = false;
      if (viewport.clientWidth === 0) return;
      view.scrollPx = viewport.scrollTop;
      view.scrollXPx = viewport.scrollLeft;
      updateColours();
      paint(view, owner.selection);
      this.overview.draw(owner.selection.place);
      find("heads").style.transform = `translateX(${-viewport.scrollLeft}px)`;
    });
  }

  /** Unfolds the fold (repeating rows that are collapsed into one) at a point, or else selects what is there. */
  private clickAt(x: number, y: number): void {
    const { view, owner } = this;
    const fold = view.foldsInView().find((each) => view.extentOf(each)[0] <= y && y <= view.extentOf(each)[1]);
    if (fold === undefined) return owner.onEventClick(findNearest(view, x, y));
    owner.select({ place: this.run.turns[fold.first].first });
    this.setFilter({ unfolded: [...view.filter.unfolded, fold.first] });
  }

  private setFilter(change: Partial<Filter>): void {
    this.view.filter = { ...this.view.filter, ...change };
    this.view.arrange();
    this.heads.show();
    find("count").textContent = this.view.isUnfiltered ? "" : this.describeMatches();
    this.resizeScrollArea();
  }

  /** Says how many rows match the filter, so that the reader knows that some are hidden. */
  private describeMatches(): string {
    const { turns } = this.run;
    const matches = this.view.rows.shown.filter((turn) => turns[turn].node !== ALL).length;
    return matches === 0 ? "No matches" : `${matches} of ${turns.filter(({ node }) => node !== ALL).length} rows`;
  }

  private toggleLane(node: number): void {
    const hidden = new Set(this.view.filter.hidden);
    if (!hidden.delete(node) && this.view.lanes.length > 1) hidden.add(node);
    this.setFilter({ hidden });
  }

  private bindControls(): void {
    const filterBy = (id: string, read: (input: HTMLInputElement) => Partial<Filter>): void =>
      find(id).addEventListener("input", () => this.setFilter(read(find(id))));
    const methods = new Set(this.run.animation.tracker.messages.map(({ method }) => methodName(method)));
    for (const name of [...methods].sort()) find("method").append(new Option(shownLine(name), name));
    filterBy("method", ({ value }) => ({ method: value }));
    filterBy("term", ({ value }) => ({ term: value === "" ? undefined : Number(value) }));
    filterBy("timers", ({ checked }) => ({ timers: checked }));
    filterBy("repeats", ({ checked }) => ({ repeats: checked, unfolded: [] }));
    const search = find<HTMLInputElement>("words");
    let timer = 0;
    search.addEventListener("input", () => {
      clearTimeout(timer);
      timer = window.setTimeout(() => this.setFilter({ words: search.value.trim().toLowerCase() }), 150);
    });
    onClick("closer", () => this.zoom(1.5));
    onClick("wider", () => this.zoom(1 / 1.5));
    onClick("axis", () => this.toggleAxis());
    onClick("sift", () => (find("sift").ariaExpanded = String(!find("filters").toggleAttribute("hidden"))));
    onClick("ask", () => find<HTMLDialogElement>("help").showModal());
    onClick("all", () => this.setFilter({ hidden: new Set() }));
  }

  private listen(): void {
    const { viewport } = this;
    viewport.addEventListener("scroll", () => this.redraw(), { passive: true });
    viewport.addEventListener("wheel", (event) => this.handleWheel(event), { passive: false });
    new ResizeObserver(() => this.resize()).observe(viewport);
    DARK_SCHEME.addEventListener("change", () => {
      this.overview.invalidate();
      this.redraw();
    });
    pen.canvas.addEventListener("click", ({ offsetX, offsetY }) => this.clickAt(offsetX, offsetY));
  }

  private handleWheel(event: WheelEvent): void {
    if (!event.ctrlKey) return;
    event.preventDefault();
    this.zoom(event.deltaY < 0 ? 1.2 : 1 / 1.2);
  }

  private resize(): void {
    const { view } = this;
    const { canvas } = pen;
    const { clientWidth, clientHeight } = this.viewport;
    if (clientWidth === 0) return;
    view.widthPx = clientWidth;
    view.heightPx = clientHeight;
    setSize(canvas, clientWidth, clientHeight);
    canvas.width = clientWidth * devicePixelRatio;
    canvas.height = clientHeight * devicePixelRatio;
    // Hide lanes automatically only when the page opens. After that, the user controls them.
    if (!this.hasBeenSized) this.setFilter({ hidden: lanesToHide(this.run, view.lanesMax) });
    this.hasBeenSized = true;
    this.heads.show();
    // Zooming by 1 only keeps the scale within the limits for the new size.
    this.zoom(1);
  }

  /** Sizes the scrollable area for the whole timeline. The canvas covers only the visible part. */
  private resizeScrollArea(): void {
    setSize(find("space"), this.view.contentWidthPx, this.view.contentHeightPx);
    this.overview.invalidate();
    this.reveal("centre");
  }
}

function setSize({ style }: HTMLElement, widthPx: number, heightPx: number): void {
  style.width = `${widthPx}px`;
  style.height = `${heightPx}px`;
}
