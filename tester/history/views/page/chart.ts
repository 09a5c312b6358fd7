/**
 * Draws the chart on the HTML page of `raftlab check-history`, with a lane for each client and a bar for each
 * operation. It handles scrolling, zooming and keyboard navigation.
 */
import { layOut, type Bar, type HistoryLayout } from "../layout";
import type { PageOperation } from "../history-report";
import { clientName } from "../words";
import { element } from "../../../report/element";

/** The height of a row, and the space above the first row. Both must match page.css. */
const ROW_PX = 44;
const TOP_PX = 24;
/** Bars are drawn this far outside the viewport, so that scrolling shows no gaps. */
const MARGIN_PX = 600;

const STEP_PX = 22;
const NARROWEST_PX = 150;

/** The chart of lanes and bars. Only the bars near the viewport are in the DOM, so a history can have any length. */
export class Chart {
  private layout!: HistoryLayout;
  private drawn = new Map<Bar, HTMLElement>();
  private chosen: Bar | undefined;
  private stepPx = STEP_PX;
  private operations: readonly PageOperation[] = [];
  private hasOnePart = true;

  constructor(
    private readonly viewport: HTMLElement,
    private readonly canvas: HTMLElement,
    private readonly onChoose: (operation: PageOperation) => void,
  ) {
    viewport.addEventListener("scroll", () => this.draw(), { passive: true });
    window.addEventListener("resize", () => this.draw());
    canvas.addEventListener("keydown", (event) => this.onKeyDown(event));
  }

  show(operations: readonly PageOperation[]): void {
    this.operations = operations;
    this.hasOnePart = operations.every(({ part }) => part === operations[0].part);
    this.chosen = undefined;
    this.arrange();
  }

  zoom(factor: number): void {
    const middle = (this.viewport.scrollLeft + this.viewport.clientWidth / 2) / this.layout.widthPx;
    this.stepPx = Math.min(120, Math.max(8, this.stepPx * factor));
    const operation = this.chosen?.operation;
    this.arrange();
    this.chosen = this.layout.bars.find((bar) => bar.operation === operation);
    this.viewport.scrollLeft = middle * this.layout.widthPx - this.viewport.clientWidth / 2;
    this.draw();
  }

  choose(operation: PageOperation | undefined, focus: boolean): void {
    const bar = this.layout.bars.find((each) => each.operation === operation);
    if (bar !== undefined) this.selectBar(bar, focus);
  }

  private arrange(): void {
    const narrowestPx = NARROWEST_PX * Math.min(1, this.stepPx / STEP_PX);
    this.layout = layOut(this.operations, { stepPx: this.stepPx, narrowestPx });
    this.drawn.clear();
    this.canvas.replaceChildren(element("span", "corner", "time →"));
    this.canvas.style.width = `${this.layout.widthPx + 24}px`;
    this.canvas.style.height = `${this.layout.rows * ROW_PX + TOP_PX + 8}px`;
    for (const lane of this.layout.lanes) {
      const node = element("div", "lane", element("span", "", clientName(lane.client)));
      node.style.top = `${lane.row * ROW_PX + TOP_PX}px`;
      node.style.height = `${lane.rows * ROW_PX}px`;
      this.canvas.append(node);
    }
    if (this.layout.stopPx !== undefined) this.drawStop(this.layout.stopPx);
    this.draw();
  }

  private drawStop(stopPx: number): void {
    const stop = element("div", "", element("span", "", "✕ the longest valid order ends here"));
    stop.id = "stop";
    stop.style.left = `${stopPx}px`;
    stop.style.height = `${this.layout.rows * ROW_PX + TOP_PX}px`;
    this.canvas.append(stop);
  }

  /** Adds the bars near the viewport to the DOM, and removes the others. */
  private draw(): void {
    const { scrollLeft, clientWidth, scrollTop, clientHeight } = this.viewport;
    const isNear = ({ leftPx, widthPx, row }: Bar) =>
      leftPx < scrollLeft + clientWidth + MARGIN_PX &&
      leftPx + widthPx > scrollLeft - MARGIN_PX &&
      row * ROW_PX < scrollTop + clientHeight + MARGIN_PX &&
      (row + 1) * ROW_PX > scrollTop - MARGIN_PX;
    for (const bar of this.layout.bars) {
      const node = this.drawn.get(bar);
      const isNeeded = isNear(bar) || bar === this.chosen;
      if (isNeeded && node === undefined) this.drawn.set(bar, this.canvas.appendChild(this.createBar(bar)));
      if (!isNeeded && node !== undefined) {
        node.remove();
        this.drawn.delete(bar);
      }
    }
    // Only one bar is a tab stop. The arrow keys reach the others.
    const entry = this.chosen ?? this.layout.bars[0];
    for (const [bar, node] of this.drawn) node.tabIndex = bar === entry ? 0 : -1;
  }

  private createBar(bar: Bar): HTMLElement {
    const { operation } = bar;
    const classes = ["bar"];
    if (operation.to === null) classes.push("open");
    if (operation.isSmallest) classes.push("smallest");
    if (operation.isStuck) classes.push("stuck");
    if (bar === this.chosen) classes.push("chosen");
    const node = element("button", classes.join(" "));
    node.style.left = `${bar.leftPx}px`;
    node.style.top = `${bar.row * ROW_PX + TOP_PX + 4}px`;
    node.style.width = `${bar.widthPx}px`;
    node.title = operation.text;
    const text = this.hasOnePart ? operation.label : operation.text;
    node.append(element("span", "label", operation.isSmallest ? `◆ ${text}` : text));
    if (bar.pointPx !== undefined) {
      const point = element("span", "point", String(operation.place));
      point.style.left = `${bar.pointPx}px`;
      node.append(point);
    }
    if (operation.isStuck) node.append(element("span", "cross", "✕ can’t come next"));
    node.addEventListener("click", () => this.selectBar(bar, true));
    node.addEventListener("mouseenter", () => this.onChoose(operation));
    node.addEventListener("mouseleave", () => this.chosen && this.onChoose(this.chosen.operation));
    node.addEventListener("focus", () => bar !== this.chosen && this.selectBar(bar, false));
    return node;
  }

  private selectBar(bar: Bar, focus: boolean): void {
    this.drawn.get(this.chosen!)?.classList.remove("chosen");
    this.chosen = bar;
    this.reveal(bar);
    this.draw();
    const node = this.drawn.get(bar)!;
    node.classList.add("chosen");
    if (focus) node.focus({ preventScroll: true });
    this.onChoose(bar.operation);
  }

  private reveal({ leftPx, widthPx, row, pointPx }: Bar): void {
    const { viewport } = this;
    // For a wide bar, center on the point where it takes effect.
    const at = widthPx > viewport.clientWidth / 2 ? leftPx + (pointPx ?? 0) : leftPx + widthPx / 2;
    if (leftPx < viewport.scrollLeft || leftPx + widthPx > viewport.scrollLeft + viewport.clientWidth - 120) {
      viewport.scrollLeft = at - viewport.clientWidth / 2;
    }
    const topPx = row * ROW_PX;
    if (topPx < viewport.scrollTop || topPx + 2 * ROW_PX > viewport.scrollTop + viewport.clientHeight) {
      viewport.scrollTop = topPx - viewport.clientHeight / 2;
    }
  }

  private onKeyDown(event: KeyboardEvent): void {
    const next = this.chosen === undefined ? undefined : this.findBarForKey(this.chosen, event.key);
    if (next === undefined) return;
    event.preventDefault();
    this.selectBar(next, true);
  }

  private findBarForKey(from: Bar, key: string): Bar | undefined {
    const { bars } = this.layout;
    const place = from.operation.place;
    const barAt = (position: number) =>
      bars.find(({ operation }) => operation.part === from.operation.part && operation.place === position);
    const inRow = (row: number) => bars.filter((bar) => bar.row === row);
    const distance = (bar: Bar) => Math.abs(bar.leftPx - from.leftPx);
    const nearestIn = (row: number) =>
      inRow(row)
        .sort((a, b) => distance(a) - distance(b))
        .at(0);
    switch (key) {
      case "ArrowLeft":
        return inRow(from.row).findLast((bar) => bar.leftPx < from.leftPx);
      case "ArrowRight":
        return inRow(from.row).find((bar) => bar.leftPx > from.leftPx);
      case "ArrowUp":
        return nearestIn(from.row - 1);
      case "ArrowDown":
        return nearestIn(from.row + 1);
      case "Home":
        return bars[0];
      case "End":
        return bars.at(-1);
      case "n":
        return barAt(place === null ? 1 : place + 1);
      case "p":
        return place === null ? undefined : barAt(place - 1);
    }
    return undefined;
  }
}
