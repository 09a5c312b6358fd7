/**
 * Draws the slice of the sequence diagram (lanes, arrows and symbols) beside one row of a run's narrative, as SVG. Its
 * coordinates are percentages, so it stretches to the height of the row's text.
 */
import type { NodeId } from "../../../engine/trace/event";
import { DARK, hueOf, LIGHT } from "../../cluster-view/colours";
import { isSeparated } from "../../cluster-view/cuts";
import type { ServerAppearance } from "../../cluster-view/server-appearance";
import { escape } from "../../html-text";
import type { Arrow, Drawing, Sign } from "../../narrative/step";

export interface LaneRow extends Drawing {
  /** The servers above and below the row's event. */
  before: readonly ServerAppearance[];
  after: readonly ServerAppearance[];
  /** The senders of the late messages that are under way in the upper and in the lower half. */
  waiting: [upper: NodeId[], lower: NodeId[]];
  /** The symbol of the cause or the failure, and the nodes that get it. */
  mark?: { text: string; nodes: readonly NodeId[] } | undefined;
}

/** The arrows of a row share this range of its height, in percent. */
const TOP = 22;
const BOTTOM = 76;
/** A message that may not arrive stops this share of a lane's width before its receiver. */
const STOP_SHORT_FRACTION = 0.4;

/** A term has the same color as in the animation. */
export const TERM_STYLES = `<style>${LIGHT.terms.map((light, i) => `.term${i}{--term:light-dark(${light},${DARK.terms[i]})}`).join("")}</style>`;

export const ARROWHEADS = `<svg class="unseen" aria-hidden="true">${[9, 18, 24]
  .map(
    (gap, i) =>
      `<marker id="tip${i}" viewBox="0 0 8 8" refX="${gap}" refY="4" markerWidth="8" markerHeight="8" markerUnits="userSpaceOnUse" orient="auto"><path d="M0 1L8 4L0 7z"/></marker>`,
  )
  .join("")}</svg>`;

function line(look: string, x1: number, y1: number, x2: number, y2: number): string {
  return `<line class="${look}" x1="${x1}%" y1="${y1}%" x2="${x2}%" y2="${y2}%"/>`;
}

/** Returns a symbol in a box that is centered on the origin. */
export function badge(look: string, text: string, term?: number): string {
  const width = Math.max(18, 7 * text.length + (text.length > 1 ? 10 : 0));
  const radius = look === "applied" || look === "accepted" ? 4 : 9;
  const box = `<rect x="${-width / 2}" y="-9" width="${width}" height="18" rx="${radius}"/>`;
  return `<g class="${look} term${hueOf(term)}">${text === "" ? '<circle r="2.5"/>' : `${box}<text>${escape(text)}</text>`}</g>`;
}

/** A client's lane has no state. */
function lane(server: ServerAppearance | undefined, x: number, from: number, to: number): string {
  const classNames = [
    server && isSeparated(server.reach) && "apart",
    server?.isPaused && "paused",
    server?.isUp === false ? "down" : "lane",
    server?.isUp && server.role === "leader" && `leads term${hueOf(server.term)}`,
  ];
  return classNames.map((look) => (look ? line(look, x, from, x, to) : "")).join("");
}

/**
 * Returns the SVG for one row. From back to front, it has the nodes' lanes, the late messages that are under way, the
 * arrows, the signs (symbols on a lane), and the mark of the cause or the failure.
 */
export function renderLanes(lanes: readonly NodeId[], row: LaneRow): string {
  const { arrows, before, after, waiting, mark } = row;
  const x = (node: NodeId): number => (100 * (lanes.indexOf(node) + 0.5)) / lanes.length;
  // Arrows normally descend one after the other, and `y(count)` is the height after that many of them. Votes and cut
  // links are all drawn level, in the middle of the row.
  const isFlat = arrows.every(({ look }) => look === "vote" || look === "cut");
  const y = (count: number): number => (isFlat ? 50 : TOP + ((BOTTOM - TOP) * count) / arrows.length);
  const lastSignOf = (node: NodeId): Sign | undefined => row.signs.findLast((sign) => sign.node === node);
  const stateChangeY = (node: NodeId): number => (lastSignOf(node) ? y(lastSignOf(node)!.after) : 50);
  const markedNodes = (mark?.nodes ?? []).filter((node) => lanes.includes(node));
  const arrow = ({ from, to, look, sent, isOpen }: Arrow, i: number): string => {
    const sign = row.signs.find((each) => each.node === to && (isFlat || each.after === i + 1));
    const isMarked = markedNodes.includes(to) && sign === lastSignOf(to);
    // `gap` picks the arrowhead that stops short of the receiver's sign: 0 for no sign, 1 for a narrow one, and 2 for a
    // wide one.
    const gap = isOpen || sign === undefined ? 0 : Math.min(2, isMarked ? 1 : sign.text.length);
    const end =
      isOpen || look === "cut" ? x(to) - (Math.sign(to - from) * 100 * STOP_SHORT_FRACTION) / lanes.length : x(to);
    // A vote from further away on the same side covers this one's line. Dashed lines on top of each other would look
    // solid, so draw only the longest.
    const isCovered = look === "vote" && arrows.some((other) => (other.from - from) * (from - to) > 0);
    const path = isCovered
      ? ""
      : line(`arrow ${look} gap${gap}${sent === undefined ? "" : " late"}`, x(from), y(i), end, y(i + 1));
    return look === "cut"
      ? `${path}<text x="${end}%" y="50%">⊘</text>`
      : `${path}<circle cx="${x(from)}%" cy="${y(i)}%" r="2"/>`;
  };
  const placeOnLane = (node: NodeId, content: string, top = stateChangeY(node)): string =>
    `<svg x="${x(node)}%" y="${top}%">${content}</svg>`;
  const underWayLine = (node: NodeId, from: number, to: number): string =>
    `<g transform="translate(5)">${line("under-way", x(node), from, x(node), to)}</g>`;
  const parts = [
    ...lanes.map((id) => lane(before[id], x(id), 0, stateChangeY(id)) + lane(after[id], x(id), stateChangeY(id), 101)),
    ...waiting[0].map((node) => underWayLine(node, 0, waiting[1].includes(node) ? 50 : TOP)),
    ...waiting[1].map((node) => underWayLine(node, 50, 100)),
    ...arrows.map(arrow),
    // The mark replaces its node's last sign.
    ...row.signs
      .filter((sign) => !markedNodes.includes(sign.node) || sign !== lastSignOf(sign.node))
      .map(({ node, look, text, term, after }) => placeOnLane(node, badge(look, text, term), y(after))),
    ...markedNodes.map((node) => placeOnLane(node, badge("mark", mark!.text))),
  ];
  return `<svg aria-hidden="true">${parts.join("")}</svg>`;
}
