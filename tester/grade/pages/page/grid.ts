/**
 * The layout of the class report's heat map, which has a row for each submission and a column for each test. Lengths
 * are in CSS pixels.
 */
export interface Grid {
  /** The size of one cell. */
  widthPx: number;
  heightPx: number;
  /** The offset of the first cell, which leaves room for the row and column labels. */
  leftPx: number;
  topPx: number;
  rows: number;
  columns: number;
}

/**
 * `whole` shrinks the cells, down to a minimum, to fit the class in view. `names` leaves room for symbols and names.
 */
export type GridSize = "whole" | "names";

const CELL_PX = 18;
/** The height of the column labels, which are written vertically. */
const LABELS_PX = 215;
const SMALLEST = { widthPx: 1, heightPx: 2 };
/** The smallest row height or column width at which a label is legible. */
export const LEGIBLE_PX = 11;

export function layOutGrid(
  size: GridSize,
  view: { widthPx: number; heightPx: number },
  rows: number,
  columns: number,
): Grid {
  const namesPx = Math.min(200, Math.round(view.widthPx * 0.35));
  if (size === "names")
    return { widthPx: CELL_PX, heightPx: CELL_PX, leftPx: namesPx, topPx: LABELS_PX, rows, columns };
  const fit = (roomPx: number, count: number, minPx: number) => Math.min(CELL_PX, Math.max(minPx, roomPx / count));
  const isTall = (view.heightPx - 24) / rows >= LEGIBLE_PX;
  const leftPx = isTall && namesPx + columns * SMALLEST.widthPx < view.widthPx ? namesPx : 8;
  const widthPx = fit(view.widthPx - leftPx - 1, columns, SMALLEST.widthPx);
  const topPx = widthPx >= LEGIBLE_PX ? LABELS_PX : 24;
  return { widthPx, heightPx: fit(view.heightPx - topPx - 1, rows, SMALLEST.heightPx), leftPx, topPx, rows, columns };
}

export interface GridCell {
  row: number;
  column: number;
}

export function cellAt(grid: Grid, xPx: number, yPx: number): GridCell | undefined {
  const column = Math.floor((xPx - grid.leftPx) / grid.widthPx);
  const row = Math.floor((yPx - grid.topPx) / grid.heightPx);
  return row < 0 || column < 0 || row >= grid.rows || column >= grid.columns ? undefined : { row, column };
}
