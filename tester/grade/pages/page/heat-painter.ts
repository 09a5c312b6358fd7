/** Draws the visible part of the class report's heat map (submissions by tests) on a canvas. */
import { MARKS, type ClassData, type GradeMark } from "../class-data";
import { LEGIBLE_PX, type Grid, type GridCell } from "./grid";

interface HeatPicture {
  grid: Grid;
  /** The size and the scroll offset of the visible area. */
  view: Box;
  /** The indexes of the submissions and the tests, in display order. */
  rows: readonly number[];
  columns: readonly number[];
  chosen: GridCell | undefined;
  isByLab: boolean;
}

/** The colors of a mark. They are read from the legend, so they follow the page's color scheme. */
interface Colours {
  background: string;
  foreground: string;
}

interface Box {
  xPx: number;
  yPx: number;
  widthPx: number;
  heightPx: number;
}

/** The room between a name and its row, which is enough for a total such as 512.34. */
const POINTS_PX = 54;

export class HeatPainter {
  private readonly context: CanvasRenderingContext2D;
  private colours = new Map<string, Colours>();
  private page!: Colours & { focus: string };

  constructor(
    private readonly canvas: HTMLCanvasElement,
    private readonly legend: HTMLElement,
    private readonly data: ClassData,
  ) {
    this.context = canvas.getContext("2d", { alpha: false })!;
  }

  draw(picture: HeatPicture): void {
    this.readColours();
    this.resizeCanvas(picture.view);
    this.drawCells(picture);
    this.drawColumnNames(picture);
    this.drawRowNames(picture);
    this.context.fillStyle = this.page.background;
    this.context.fillRect(0, 0, picture.grid.leftPx, picture.grid.topPx);
  }

  private readColours(): void {
    for (const swatch of this.legend.querySelectorAll<HTMLElement>(".swatch")) {
      const { backgroundColor, color } = getComputedStyle(swatch);
      this.colours.set(swatch.dataset.mark!, { background: backgroundColor, foreground: color });
    }
    const style = getComputedStyle(this.canvas);
    this.page = { background: style.backgroundColor, foreground: style.color, focus: style.outlineColor };
  }

  private resizeCanvas({ widthPx, heightPx }: Box): void {
    const { canvas, context } = this;
    const scale = devicePixelRatio;
    const width = Math.round(widthPx * scale);
    const height = Math.round(heightPx * scale);
    if (canvas.width !== width) canvas.width = width;
    if (canvas.height !== height) canvas.height = height;
    canvas.style.width = `${widthPx}px`;
    canvas.style.height = `${heightPx}px`;
    context.setTransform(scale, 0, 0, scale, 0, 0);
    context.fillStyle = this.page.background;
    context.fillRect(0, 0, widthPx, heightPx);
  }

  private drawCells({ grid, view, rows, columns, chosen }: HeatPicture): void {
    const { context } = this;
    const { widthPx, heightPx, leftPx, topPx } = grid;
    context.textAlign = "center";
    context.textBaseline = "middle";
    context.font = "12px ui-monospace, monospace";
    for (const row of visibleIndexes(rows.length, heightPx, view.yPx, view.heightPx - topPx)) {
      const yPx = topPx + row * heightPx - view.yPx;
      for (const column of visibleIndexes(columns.length, widthPx, view.xPx, view.widthPx - leftPx)) {
        const mark = this.data.submissions[rows[row]].marks[columns[column]] as GradeMark;
        this.drawCell(mark, { xPx: leftPx + column * widthPx - view.xPx, yPx, widthPx, heightPx });
      }
    }
    if (chosen === undefined) return;
    const xPx = leftPx + chosen.column * widthPx - view.xPx;
    const yPx = topPx + chosen.row * heightPx - view.yPx;
    context.strokeStyle = this.page.focus;
    context.lineWidth = 1;
    context.strokeRect(leftPx, yPx, view.widthPx, heightPx);
    context.strokeRect(xPx, topPx, widthPx, view.heightPx);
    context.lineWidth = 3;
    context.strokeRect(xPx - 1, yPx - 1, widthPx + 2, heightPx + 2);
  }

  private drawCell(mark: GradeMark, { xPx, yPx, widthPx, heightPx }: Box): void {
    const { context } = this;
    const { background, foreground } = this.colours.get(mark)!;

    // Round to whole pixels to avoid seams. Leave a gap between cells if they are large enough.
    const left = Math.round(xPx);
    const top = Math.round(yPx);
    const gapX = widthPx > 4 ? 1 : 0;
    const gapY = heightPx > 4 ? 1 : 0;
    context.fillStyle = background;
    context.fillRect(left, top, Math.round(xPx + widthPx) - left - gapX, Math.round(yPx + heightPx) - top - gapY);
    if (Math.min(widthPx, heightPx) < LEGIBLE_PX || mark === "p") return;
    context.fillStyle = foreground;
    context.fillText(MARKS[mark].sign, xPx + widthPx / 2 - 0.5, yPx + heightPx / 2);
  }

  private drawRowNames({ grid, view, rows, chosen }: HeatPicture): void {
    const { context } = this;
    const { heightPx, leftPx, topPx } = grid;
    context.fillStyle = this.page.background;
    context.fillRect(0, topPx, leftPx, view.heightPx);
    if (Math.min(heightPx, leftPx) < LEGIBLE_PX) return;
    context.textAlign = "right";
    context.direction = "ltr";
    context.fillStyle = this.page.foreground;
    for (const row of visibleIndexes(rows.length, heightPx, view.yPx, view.heightPx - topPx)) {
      const { name, points } = this.data.submissions[rows[row]];
      const yPx = topPx + (row + 0.5) * heightPx - view.yPx;
      context.font = `${chosen?.row === row ? "bold " : ""}12px system-ui, sans-serif`;
      const number = points === null ? "?" : String(points);
      context.fillText(number, leftPx - 6, yPx);
      context.fillText(this.truncate(name, leftPx - POINTS_PX - 10), leftPx - POINTS_PX, yPx);
    }
  }

  private drawColumnNames({ grid, view, columns, chosen, isByLab }: HeatPicture): void {
    const { context } = this;
    const { widthPx, leftPx, topPx } = grid;
    context.fillStyle = this.page.background;
    context.fillRect(0, 0, view.widthPx, topPx);
    context.fillStyle = this.page.foreground;
    const isNamed = widthPx >= LEGIBLE_PX;
    let previousLab = "";
    let freePx = -Infinity;
    for (const column of visibleIndexes(columns.length, widthPx, view.xPx, view.widthPx - leftPx)) {
      const { lab, scenario } = this.data.tests[columns[column]];
      const xPx = leftPx + column * widthPx - view.xPx;
      if (isNamed) {
        this.drawVerticalText(
          isByLab ? scenario : `${lab}/${scenario}`,
          xPx + widthPx / 2,
          topPx - 5,
          topPx - 28,
          chosen?.column === column,
        );
      }
      if (!isByLab || lab === previousLab || xPx < freePx) continue;
      freePx = this.drawHeading(lab, Math.max(xPx, leftPx));
      previousLab = lab;
    }
    if (!isByLab && !isNamed) this.drawHeading("most failed first →", leftPx);
  }

  /** Draws a heading, and returns the position from which there is room for the next. */
  private drawHeading(text: string, xPx: number): number {
    const { context } = this;
    context.font = "bold 13px system-ui, sans-serif";
    context.textAlign = "left";
    context.fillText(text, xPx, 12);
    return xPx + context.measureText(`${text} `).width;
  }

  private drawVerticalText(text: string, xPx: number, yPx: number, roomPx: number, isChosen: boolean): void {
    const { context } = this;
    context.save();
    context.translate(xPx, yPx);
    context.rotate(-Math.PI / 2);
    context.textAlign = "left";
    context.font = `${isChosen ? "bold " : ""}12px system-ui, sans-serif`;
    context.fillText(this.truncate(text, roomPx), 0, 0);
    context.restore();
  }

  /** Shortens text to fit `roomPx`, and isolates it so that right-to-left text doesn't reorder its surroundings. */
  private truncate(text: string, roomPx: number): string {
    const isolated = (part: string) => `\u2068${part}\u2069`;
    if (this.context.measureText(text).width <= roomPx) return isolated(text);
    const letters = [...text];
    let low = 0;
    let high = letters.length;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      const fits = this.context.measureText(`${letters.slice(0, middle).join("")}…`).width <= roomPx;
      if (fits) low = middle;
      else high = middle - 1;
    }
    return isolated(`${letters.slice(0, low).join("")}…`);
  }
}

function visibleIndexes(count: number, sizePx: number, scrolledPx: number, viewPx: number): number[] {
  const first = Math.max(0, Math.floor(scrolledPx / sizePx));
  const end = Math.min(count, Math.ceil((scrolledPx + viewPx) / sizePx));
  return Array.from({ length: Math.max(0, end - first) }, (_, i) => first + i);
}
