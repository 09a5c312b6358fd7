/** The class report's heat map of submissions and tests: its order, scrolling and selection. */
import { element, find } from "../../../report/element";
import {
  MARKS,
  type ClassData,
  type GradeMark,
  columnsBy,
  rowsBy,
  type ColumnOrder,
  type RowOrder,
  type SubmissionData,
} from "../class-data";
import { cellAt, layOutGrid, type Grid, type GridSize, type GridCell } from "./grid";
import { HeatPainter } from "./heat-painter";
import { linkTo } from "./names";

/** How far each key moves the selection, in rows and columns. */
const KEY_MOVES: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  PageUp: [-20, 0],
  PageDown: [20, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

/** Room for a scrollbar and the viewport's border. */
const SCROLLBAR_PX = 20;

export class HeatMap {
  private readonly viewport = find("heat-frame");
  private readonly painter: HeatPainter;
  private rows: number[] = [];
  private columns: number[] = [];
  private grid!: Grid;
  private selected = { row: 0, column: 0 };
  private isScheduled = false;

  constructor(private readonly data: ClassData) {
    this.painter = new HeatPainter(find<HTMLCanvasElement>("heat-canvas"), find("heat-legend"), data);
    for (const id of ["heat-rows", "heat-columns", "heat-size"])
      find(id).addEventListener("change", () => this.arrange());
    this.viewport.addEventListener("scroll", () => this.drawSoon(), { passive: true });
    this.viewport.addEventListener("pointermove", (event) => this.handlePointer(event, "hover"));
    this.viewport.addEventListener("click", (event) => this.handlePointer(event, "choose"));
    this.viewport.addEventListener("keydown", (event) => this.handleKey(event));
    this.viewport.addEventListener("focus", () => this.select(this.selected));
    this.viewport.addEventListener("blur", () => this.drawSoon());
    new ResizeObserver(() => this.arrange()).observe(this.viewport);
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.arrange());
    // A folded map has never been drawn, and printing waits for no animation frame.
    addEventListener("beforeprint", () => {
      this.arrange();
      this.draw();
    });
  }

  private arrange(): void {
    const { data, viewport } = this;
    const value = (id: string) => find<HTMLSelectElement>(id).value;
    this.rows = rowsBy(value("heat-rows") as RowOrder, data);
    this.columns = columnsBy(value("heat-columns") as ColumnOrder, data);
    const gridIn = (heightPx: number) =>
      layOutGrid(
        value("heat-size") as GridSize,
        { widthPx: viewport.clientWidth, heightPx },
        this.rows.length,
        this.columns.length,
      );
    // Shrink the viewport for a small class.
    const largest = gridIn(Infinity);
    viewport.style.maxHeight = `${largest.topPx + this.rows.length * largest.heightPx + SCROLLBAR_PX}px`;
    this.grid = gridIn(viewport.clientHeight);
    const { leftPx, topPx, widthPx, heightPx } = this.grid;
    const extent = find("heat-extent");
    extent.style.width = `${Math.ceil(leftPx + this.columns.length * widthPx)}px`;
    extent.style.height = `${Math.ceil(topPx + this.rows.length * heightPx)}px`;
    this.drawSoon();
  }

  /** Schedules a redraw, at most one per animation frame. */
  private drawSoon(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    requestAnimationFrame(() => {
      this.isScheduled = false;
      this.draw();
    });
  }

  private draw(): void {
    const { viewport, grid, rows, columns } = this;
    const view = {
      widthPx: viewport.clientWidth,
      heightPx: viewport.clientHeight,
      xPx: viewport.scrollLeft,
      yPx: viewport.scrollTop,
    };
    const selected = document.activeElement === viewport ? this.selected : undefined;
    this.painter.draw({
      grid,
      view,
      rows,
      columns,
      chosen: selected,
      isByLab: find<HTMLSelectElement>("heat-columns").value === "lab",
    });
  }

  private handlePointer(event: MouseEvent, how: "hover" | "choose"): void {
    const { left, top } = this.viewport.getBoundingClientRect();
    const x = event.clientX - left - this.viewport.clientLeft;
    const y = event.clientY - top - this.viewport.clientTop;
    // Ignore the pointer over the labels, which stay in place and hide the cells that scroll under them.
    if (x < this.grid.leftPx || y < this.grid.topPx) return;
    const cell = cellAt(this.grid, x + this.viewport.scrollLeft, y + this.viewport.scrollTop);
    if (cell === undefined) return;
    if (how === "choose") this.select(cell);
    else this.showDetails(cell);
  }

  private handleKey(event: KeyboardEvent): void {
    if (event.key === "Enter") location.href = this.submissionAt(this.selected.row).page;
    const move = KEY_MOVES[event.key];
    if (move === undefined || event.ctrlKey || event.altKey || event.metaKey) return;
    event.preventDefault();

    const { row, column } = this.selected;
    this.select({
      row: clamp(row + move[0], 0, this.rows.length - 1),
      column: clamp(column + move[1], 0, this.columns.length - 1),
    });
  }

  private select(cell: GridCell): void {
    this.selected = cell;
    const { viewport, grid } = this;
    const xPx = grid.leftPx + cell.column * grid.widthPx;
    const yPx = grid.topPx + cell.row * grid.heightPx;
    viewport.scrollLeft = clamp(viewport.scrollLeft, xPx + grid.widthPx - viewport.clientWidth, xPx - grid.leftPx);
    viewport.scrollTop = clamp(viewport.scrollTop, yPx + grid.heightPx - viewport.clientHeight, yPx - grid.topPx);
    this.showDetails(cell);
    this.drawSoon();
  }

  private submissionAt(row: number): SubmissionData {
    return this.data.submissions[this.rows[row]];
  }

  private showDetails({ row, column }: GridCell): void {
    const submission = this.submissionAt(row);
    const number = this.columns[column];
    const { lab, scenario, title, ran, passed } = this.data.tests[number];
    const { sign, word } = MARKS[submission.marks[number] as GradeMark];
    const failure = submission.failures.find(([test]) => test === number);
    const why = failure === undefined ? "" : `: ${this.data.causes[failure[1]]} (${lab}/${scenario}/${failure[2]})`;
    const points = submission.noGrade ?? `${submission.points} points`;
    const passCount = ran === 0 ? "" : ` Submissions that passed this test: ${passed} of ${ran}.`;
    const strong = element("b", "", `${sign} ${word}`);
    find("heat-cell").replaceChildren(
      linkTo(submission),
      ` (${points}), ${lab}/${scenario} “${title}”: `,
      strong,
      `${why}.${passCount}`,
    );
  }
}

/** Clamps `at` to [low, high]. */
function clamp(at: number, low: number, high: number): number {
  return Math.min(Math.max(at, low), Math.max(low, high));
}
