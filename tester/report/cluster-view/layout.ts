/**
 * Lays out the cluster view: the servers on a ring, a box for each client, the logs, and a box for each replica group.
 * One unit is one pixel, so text has the same size at every width.
 */
import type { NodeId } from "../../engine/trace/event";
import type { AnimatedGroup } from "./run-animation";
import type { Point } from "./sprite";

/** The height of two lines of text above or below a server. */
const LABEL_PX = 44;
/** At this width or more, a cluster without groups has its logs drawn beside its ring. */
const BESIDE_MIN_PX = 610;
/** The width of a ring that has the logs beside it. A ring of up to three servers needs less. */
const RING_PX = { few: 290, least: 340, most: 440 };
const GROUP_BOX = { minPx: 176, gapPx: 8, headPx: 42 };
/** The box size for a group that is one server and runs no replica. This box shares a row with the clients. */
const SMALL_BOX = { width: 88, height: 112 };
export const CLERK_BOX = { heightPx: 38, minPx: 128, maxPx: 240, gapPx: 8 };

/** A server's center and radius, and where its label goes: -1 above, 1 below. */
export interface ServerPosition extends Point {
  r: number;
  side: 1 | -1;
  /** How far the server's label is shifted away from the center of the ring. */
  shift: number;
}

export interface Area extends Point {
  width: number;
}

export interface GroupBox extends Area {
  group: AnimatedGroup;
  height: number;
}

export interface LayoutContents {
  groups: readonly AnimatedGroup[];
  /** The number of clients. */
  clerks: number;
  /** Returns the height of a group's logs, or 0 if it shows none. */
  logsPx(group: AnimatedGroup): number;
  /** If the boxes need several rows, the groups of these nodes come first. */
  featured: readonly NodeId[];
}

export class Layout {
  readonly serverPositions = new Map<NodeId, ServerPosition>();
  readonly boxes: GroupBox[] = [];
  readonly logs = new Map<AnimatedGroup, Area>();
  /** The centers of the clients' boxes. There may be fewer boxes than clients. */
  readonly clientPositions: Point[] = [];
  clientWidthPx = 0;
  /** The position of the note that counts the clients without a box. */
  more: Point | undefined;
  /**
   * The point toward which clients' messages travel. A message leaves its client's box on the side nearest to this
   * point.
   */
  hub: Point = { x: 0, y: 0 };
  readonly height: number;

  constructor(
    private readonly contents: LayoutContents,
    private readonly width: number,
  ) {
    const [first] = contents.groups;
    // A run without replica groups has one group with an empty name.
    this.height = first.name === "" ? this.placeCluster(first) : this.placeGroups();
  }

  /** Places one ring, with the clients below it. Returns the height. */
  private placeCluster(group: AnimatedGroup): number {
    const { width } = this;
    const logsPx = this.contents.logsPx(group);
    const isBeside = logsPx > 0 && width >= BESIDE_MIN_PX;
    const leastPx = group.servers.length <= 3 ? RING_PX.few : RING_PX.least;
    const ringPx = isBeside ? Math.max(leastPx, Math.min(RING_PX.most, 0.45 * width)) : width;
    const ringBottom = this.placeRing(group.servers, { x: 0, y: 0, width: ringPx }, "large");
    const clientsTop = isBeside ? Math.max(ringBottom, LABEL_PX + logsPx) : ringBottom;
    const bottom = this.placeClients({ x: 0, y: clientsTop + 4, width }, 2);
    this.hub = { x: ringPx / 2, y: 0 };
    if (logsPx === 0) return bottom;
    this.logs.set(group, isBeside ? { x: ringPx, y: LABEL_PX, width: width - ringPx } : { x: 0, y: bottom, width });
    return isBeside ? bottom : bottom + logsPx;
  }

  /** Places the clients at the top, so that their messages cross no logs, and the groups below. Returns the height. */
  private placeGroups(): number {
    const { width } = this;
    const { groups, featured } = this.contents;
    const loneServerGroup = groups.find(({ isPlain, servers }) => isPlain && servers.length === 1 && groups.length > 1);
    const left = loneServerGroup === undefined ? 0 : this.placeLoneServer(loneServerGroup);
    const clientsBottom = this.placeClients({ x: left, y: 1, width: width - left }, 3);
    let top = Math.max(clientsBottom, loneServerGroup === undefined ? 0 : SMALL_BOX.height) + 2 * GROUP_BOX.gapPx;
    this.hub = { x: width / 2, y: top };
    const rest = groups.filter((group) => group !== loneServerGroup);
    const rows = Math.ceil(
      rest.length / Math.max(1, Math.floor((width + GROUP_BOX.gapPx) / (GROUP_BOX.minPx + GROUP_BOX.gapPx))),
    );
    const columns = Math.ceil(rest.length / rows);
    const isFeatured = ({ servers }: AnimatedGroup): number => Number(servers.some((id) => featured.includes(id)));
    if (rows > 1) rest.sort((a, b) => isFeatured(b) - isFeatured(a));
    const cell = (width + GROUP_BOX.gapPx) / columns;
    for (let first = 0; first < rest.length; first += columns) {
      const row = rest.slice(first, first + columns);
      const bottoms = row.map((group, i) =>
        this.placeBox(group, { x: i * cell, y: top, width: cell - GROUP_BOX.gapPx }),
      );
      top = Math.max(...bottoms) + GROUP_BOX.gapPx;
    }
    return top - GROUP_BOX.gapPx;
  }

  /** Places a single server in the top left corner. Returns the width that it occupies. */
  private placeLoneServer(group: AnimatedGroup): number {
    this.boxes.push({ group, x: 0, y: 0, ...SMALL_BOX });
    this.serverPositions.set(group.servers[0], { x: SMALL_BOX.width / 2, y: 48, r: 20, side: 1, shift: 0 });
    return SMALL_BOX.width + GROUP_BOX.gapPx;
  }

  /** Places a group's ring and logs in a box. Returns the y coordinate of the box's bottom edge. */
  private placeBox(group: AnimatedGroup, area: Area): number {
    const ringBottom = this.placeRing(group.servers, { ...area, y: area.y + GROUP_BOX.headPx }, "small");
    const logsPx = this.contents.logsPx(group);
    if (logsPx > 0) this.logs.set(group, { x: area.x + 4, y: ringBottom - 4, width: area.width - 6 });
    this.boxes.push({ group, ...area, height: ringBottom + logsPx - area.y });
    return ringBottom + logsPx;
  }

  /** Places one ring, with its first server at the top. Returns the y coordinate of the ring's bottom edge. */
  private placeRing(servers: readonly NodeId[], area: Area, size: "small" | "large"): number {
    const count = servers.length;
    const isSmall = size === "small";
    const r = isSmall || count > 7 ? 22 : 29;
    // Angles run clockwise from the top. Two servers are turned by a quarter, so that they stand side by side.
    const angles = servers.map((_, i) => (2 * Math.PI * i) / count - (count === 2 ? Math.PI / 2 : 0));
    const isTight = area.width < 400 && count <= 5;
    // The ring is an ellipse with the radii `rx` and `ry`. `r` is the radius of one server.
    const ry = count === 1 ? 0 : isSmall ? 22 + 11 * count : Math.min(170, (isTight ? 58 : 76) + 10 * count);
    const widest = Math.max(0.5, ...angles.map(Math.sin));
    // If there is room, make the ring a little wider than it is tall, because its labels are wide.
    const rx = Math.min(ry * 1.3, (area.width / 2 - (isSmall ? 45 : 58)) / widest);
    const middle = area.y + Math.max(...angles.map(Math.cos)) * ry + r + LABEL_PX;
    servers.forEach((id, i) => {
      const sin = Math.sin(angles[i]);
      const cos = Math.cos(angles[i]);
      // At the far left and right of a large ring, move the label outward.
      const shift = isSmall || Math.abs(sin) < 0.7 || count < 4 ? 0 : Math.sign(sin) * 14;
      const x = area.x + area.width / 2 + rx * sin;
      const y = middle - ry * cos;
      this.serverPositions.set(id, { x, y, r, side: cos > -0.01 ? -1 : 1, shift });
    });
    return middle - Math.min(...angles.map(Math.cos)) * ry + r + (count > 2 ? LABEL_PX + 2 : 14);
  }

  /** Places as many clients as fit in `rows` rows. Returns the y coordinate of their bottom edge. */
  private placeClients({ x, y, width }: Area, rows: number): number {
    const { clerks } = this.contents;
    if (clerks === 0) return y;
    const { heightPx, minPx, maxPx, gapPx } = CLERK_BOX;
    const maxColumns = Math.max(1, Math.floor(width / (minPx + gapPx)));
    // Two rows of wide boxes show more of an operation than one row of narrow boxes.
    const columns = Math.min(maxColumns, clerks <= 2 ? clerks : Math.ceil(clerks / 2));
    const cell = Math.min(maxPx + gapPx, width / columns);
    const count = Math.min(clerks, rows * columns);
    this.clientWidthPx = cell - gapPx;
    for (let i = 0; i < count; i++) {
      const top = y + Math.floor(i / columns) * (heightPx + gapPx);
      this.clientPositions.push({
        x: x + width / 2 + ((i % columns) - (columns - 1) / 2) * cell,
        y: top + heightPx / 2,
      });
    }
    const bottom = y + Math.ceil(count / columns) * (heightPx + gapPx) - 4;
    if (count === clerks) return bottom;
    this.more = { x: x + width / 2, y: bottom + 6 };
    return bottom + 16;
  }
}
