/**
 * Lays out the chart on the HTML page of `raftlab check-history`. Each client has a lane, each operation is a bar from
 * its invocation to its return, and a point marks where it takes effect.
 */
import type { PageOperation } from "./history-report";

/** The chart's widths at zoom 1. */
export interface Scale {
  /** The distance between consecutive events. */
  stepPx: number;
  /** The minimum width of a bar, which leaves room for its label. */
  narrowestPx: number;
}

export interface Bar {
  operation: PageOperation;
  leftPx: number;
  widthPx: number;
  /** The row, counted from 0 across all lanes. */
  row: number;
  /** The offset within the bar at which the operation takes effect. Undefined if the order doesn't include it. */
  pointPx?: number;
}

/** The rows of one client. A client needs several rows if it kept working after an operation that never returned. */
interface Lane {
  client: string;
  row: number;
  rows: number;
}

export interface HistoryLayout {
  /** Sorted by left edge. */
  bars: Bar[];
  lanes: Lane[];
  rows: number;
  widthPx: number;
  /** The x position where the longest valid order ends, or undefined if the order is complete. */
  stopPx?: number | undefined;
}

export function byName(a: string, b: string): number {
  return a.localeCompare(b, "en", { numeric: true });
}

/**
 * Returns the x position of each event. Events are spaced evenly, so idle time takes no room. Extra space is added
 * where a bar would be too narrow to read.
 */
function computePositions(operations: readonly PageOperation[], { stepPx, narrowestPx }: Scale): Map<number, number> {
  const invocationByReturn = new Map<number, number>();
  for (const { from, to } of operations) if (to !== null) invocationByReturn.set(to, from);
  const events = operations.flatMap(({ from, to }) => (to === null ? [from] : [from, to])).sort((a, b) => a - b);
  const found = new Map<number, number>();
  let at = 0;
  for (const event of events) {
    const from = invocationByReturn.get(event);
    if (from !== undefined) at = Math.max(at, found.get(from)! + narrowestPx - stepPx);
    at += stepPx;
    found.set(event, at);
  }
  return found;
}

/**
 * Places the point at which each operation takes effect: inside its bar, just after the latest invocation among the
 * operation and those ordered before it. Points that fall between the same two events are spaced evenly.
 */
function placePoints(bars: readonly Bar[], stepPx: number): void {
  const ordered = bars
    .filter(({ operation }) => operation.place !== null)
    .sort((a, b) => a.operation.place! - b.operation.place!);
  let latestInvocationPx = 0;
  const barsByPosition = Map.groupBy(
    ordered,
    ({ leftPx }) => (latestInvocationPx = Math.max(latestInvocationPx, leftPx)),
  );
  for (const [leftPx, sharing] of barsByPosition) {
    sharing.forEach((bar, i) => (bar.pointPx = leftPx - bar.leftPx + (stepPx * (i + 1)) / (sharing.length + 1)));
  }
}

function assignRows(bars: readonly Bar[]): Pick<HistoryLayout, "lanes" | "rows"> {
  const clientsInViolation = new Set<string>();
  for (const { operation } of bars)
    if (operation.isSmallest || operation.isStuck) clientsInViolation.add(operation.client);
  const rank = (client: string) => (clientsInViolation.has(client) ? 0 : 1);
  const clients = [...Map.groupBy(bars, ({ operation }) => operation.client)];
  // The clients involved in the violation come first, so that they appear together.
  clients.sort(([a], [b]) => rank(a) - rank(b) || byName(a, b));
  const lanes: Lane[] = [];
  let row = 0;
  for (const [client, ownBars] of clients) {
    const endsPx: number[] = [];
    for (const bar of ownBars) {
      const free = endsPx.findIndex((endPx) => endPx <= bar.leftPx);
      const rowInLane = free < 0 ? endsPx.length : free;
      endsPx[rowInLane] = bar.leftPx + bar.widthPx;
      bar.row = row + rowInLane;
    }
    lanes.push({ client, row, rows: endsPx.length });
    row += endsPx.length;
  }
  return { lanes, rows: row };
}

/** Returns the largest value, or 0. There may be too many values to spread into `Math.max`. */
function highest(values: Iterable<number>): number {
  let most = 0;
  for (const value of values) most = Math.max(most, value);
  return most;
}

/** Computes the chart's layout. The operations must be sorted by invocation. */
export function layOut(operations: readonly PageOperation[], scale: Scale): HistoryLayout {
  const at = computePositions(operations, scale);
  const widthPx = highest(at.values()) + scale.narrowestPx;
  const bars = operations.map((operation): Bar => {
    const leftPx = at.get(operation.from)!;
    const rightPx = operation.to === null ? widthPx : at.get(operation.to)!;
    return { operation, leftPx, widthPx: rightPx - leftPx, row: 0 };
  });
  for (const ofPart of Map.groupBy(bars, ({ operation }) => operation.part).values()) placePoints(ofPart, scale.stepPx);
  const stuck = bars.filter(({ operation }) => operation.isStuck);
  const reached = bars.filter(({ pointPx }) => pointPx !== undefined).map((bar) => bar.leftPx + bar.pointPx!);
  const stopPx = stuck.length === 0 ? undefined : highest(reached) + scale.stepPx / 4;
  return { bars, widthPx, stopPx, ...assignRows(bars) };
}
