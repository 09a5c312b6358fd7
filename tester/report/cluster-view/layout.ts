/** Where servers and clerks stand. One unit is one pixel, so that text has the same size at every width. */
import type { NodeId } from "../../engine/trace/event";
import type { Group } from "./film";
import type { Point } from "./sprite";

/** Two lines of words above or below a server. */
const LABEL_PX = 44;
const CAPTION_PX = 22;
/** A ring gets at least this width before the next one begins a new row. */
const RING_MIN_PX = 176;
export const CLERK = { heightPx: 38, minPx: 118, maxPx: 190, gapPx: 8, rows: 2 };

/** A server's centre and radius, and the side on which its words stand: -1 above, 1 below. */
export interface Seat extends Point {
  r: number;
  side: 1 | -1;
  /** How far its words move away from the ring's middle. */
  shift: number;
}

export interface Layout {
  seats: Map<NodeId, Seat>;
  /** For each group, the middle of its caption and its width. */
  captions: (Point & { width: number })[];
  /** The middles of the clerks' boxes. */
  desks: Point[];
  deskPx: number;
  height: number;
}

export function layoutOf(groups: readonly Group[], clerks: number, fullWidth: number, width: number): Layout {
  const rowCount = Math.ceil(groups.length / Math.max(1, Math.floor(width / RING_MIN_PX)));
  const columns = Math.ceil(groups.length / rowCount);
  const layout: Layout = { seats: new Map(), captions: [], desks: [], deskPx: 0, height: 0 };
  for (let first = 0; first < groups.length; first += columns) {
    const row = groups.slice(first, first + columns);
    const cell = width / columns;
    const middles = row.map((_, i) => width / 2 + (i - (row.length - 1) / 2) * cell);
    const heights = row.map(({ servers }, i) => seat(servers, middles[i], cell, groups.length > 1, layout));
    layout.height += Math.max(...heights);
    layout.captions.push(...middles.map((x) => ({ x, y: layout.height + 8, width: cell - 8 })));
    if (groups.length > 1 || groups[0].caption !== "") layout.height += CAPTION_PX;
  }
  placeDesks(clerks, fullWidth, layout);
  return layout;
}

/** Seats one ring below what the layout has so far, with its first server at the top. Returns its height. */
function seat(servers: readonly NodeId[], middle: number, width: number, isSmall: boolean, layout: Layout): number {
  const count = servers.length;
  const r = isSmall || count > 7 ? 22 : 29;
  const angles = servers.map((_, i) => (2 * Math.PI * i) / count - (count === 2 ? Math.PI / 2 : 0));
  const wanted = count === 1 ? 0 : isSmall ? 22 + 11 * count : Math.min(170, 76 + 10 * count);
  const widest = Math.max(0.5, ...angles.map(Math.sin));
  const roomPx = width / 2 - (isSmall ? 38 : 58);
  const ry = wanted;
  // Where there is room, a ring is a little wider than high: words are wide too.
  const rx = Math.min(wanted * 1.3, roomPx / widest);
  const top = Math.max(...angles.map(Math.cos)) * ry + r + LABEL_PX;
  servers.forEach((id, i) => {
    const [sin, cos] = [Math.sin(angles[i]), Math.cos(angles[i])];
    const shift = isSmall || Math.abs(sin) < 0.7 || count < 4 ? 0 : Math.sign(sin) * 14;
    const [x, y] = [middle + rx * sin, layout.height + top - ry * cos];
    layout.seats.set(id, { x, y, r, side: cos > -0.01 ? -1 : 1, shift });
  });
  return top - Math.min(...angles.map(Math.cos)) * ry + r + (count > 2 ? LABEL_PX + 2 : 14);
}

function placeDesks(clerks: number, width: number, layout: Layout): void {
  if (clerks === 0) return;
  const { heightPx, minPx, maxPx, gapPx, rows } = CLERK;
  const columns = Math.min(clerks, Math.max(1, Math.floor(width / (minPx + gapPx))));
  const cell = Math.min(maxPx + gapPx, width / columns);
  const count = Math.min(clerks, rows * columns);
  layout.deskPx = cell - gapPx;
  for (let i = 0; i < count; i++) {
    const y = layout.height + 4 + heightPx / 2 + Math.floor(i / columns) * (heightPx + gapPx);
    layout.desks.push({ x: width / 2 + ((i % columns) - (columns - 1) / 2) * cell, y });
  }
  layout.height += Math.ceil(count / columns) * (heightPx + gapPx) + (count < clerks ? 16 : 0);
}
