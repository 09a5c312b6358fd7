/**
 * Draws the nodes of the cluster view: the ring of servers with their timers, the links between them, and the clerks.
 * Each becomes a sprite, a keyed group of SVG shapes.
 */
import type { NodeId } from "../../engine/trace/event";
import type { RunAnimation } from "./run-animation";
import { boxAround } from "./free-space";
import { CLERK_BOX, type Area, type Layout, type ServerPosition } from "./layout";
import { logWordsOf } from "./logs";
import { CRASHED, type ClerkAppearance, type Moment } from "./moment";
import type { ServerAppearance } from "./server-appearance";
import { box, clipText, disc, toHueClass, path, text, pathThrough, estimateTextWidth } from "./sprite";
import type { Emphasis, Point, Shape, Sprite, SpriteTarget } from "./sprite";
import { isSeparated } from "./cuts";

/** The distance from a server's edge to its countdown, and to its highlight. */
export const COUNTDOWN_PX = 4;
const HALO_PX = 11;

/** Returns the point at a fraction of the way from one point to another, shifted `asidePx` to the right. */
export function pointAlong(from: Point, to: Point, fraction: number, asidePx = 0): Point {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy) || 1;
  return { x: from.x + dx * fraction - (dy / length) * asidePx, y: from.y + dy * fraction + (dx / length) * asidePx };
}

function haloClassOf(id: NodeId, emphasis: Emphasis | undefined): string | undefined {
  return emphasis?.nodes.includes(id) === true ? (emphasis.isBad ? "halo bad" : "halo") : undefined;
}

function headingOf({ isUp, role, title, term }: ServerAppearance): string {
  if (isUp) return role === "leader" ? `★ ${title}` : title;
  return term === undefined ? title : `✕ ${title}`;
}

export function serverSprite(animation: RunAnimation, server: ServerAppearance, position: ServerPosition): Sprite {
  const { id, isUp, isPaused, reach, role, title, note, term } = server;
  const { x, y, r, side, shift } = position;
  const word = logWordsOf(animation).term;
  const termLabel = term === undefined ? "" : `${word} ${term}`;
  const fittedTermLabel =
    estimateTextWidth(termLabel, 11) <= 2 * r - 8 ? termLabel : clipText(`${word[0]}${term}`, 11, 1.8 * r);
  // The role and the note are two lines of text, above the server if `side` is -1 and below it otherwise.
  const nearLinePx = r + 21;
  const farLinePx = r + 35;
  const heading = headingOf(server);
  const shortNote = clipText(note, 11, 110);
  const shapes: Shape[] = [
    disc("body", r),
    text("name", 0, termLabel === "" ? 0 : -6, animation.name(id)),
    text("term", 0, 10, fittedTermLabel),
    text("title", shift, side * (side < 0 && note !== "" ? farLinePx : nearLinePx), heading),
    text("note", shift, side * (side < 0 ? nearLinePx : farLinePx), shortNote),
  ];
  const className = `server ${isUp ? role : "down"} ${toHueClass(term)}${isSeparated(reach) || isPaused ? " apart" : ""}`;
  const label = [animation.name(id), title, termLabel, note].filter(Boolean).join(", ");
  const covers = [
    boxAround({ x: 0, y: 0 }, 2 * (r + COUNTDOWN_PX)),
    boxAround(
      { x: shift, y: (side * (nearLinePx + farLinePx)) / 2 },
      Math.max(estimateTextWidth(heading, 14), estimateTextWidth(shortNote, 12)),
      30,
    ),
  ];
  return { key: `server ${id}`, x, y, className, shapes, target: { kind: "server", id }, label, covers };
}

export function haloSprite(id: NodeId, { x, y, r }: ServerPosition, emphasis: Emphasis | undefined): Sprite[] {
  const className = haloClassOf(id, emphasis);
  return className === undefined
    ? []
    : [{ key: `halo ${id}`, x, y, className: "around", shapes: [disc(className, r + HALO_PX)] }];
}

export function countdownSprite(
  animation: RunAnimation,
  { id, countdown, term }: ServerAppearance,
  { x, y, r }: ServerPosition,
): Sprite[] {
  if (countdown === undefined) return [];
  const radius = r + COUNTDOWN_PX;
  const arc: Shape = ["circle", { class: "left", r: radius, pathLength: 1, transform: "rotate(-90)" }];
  const { timer, left } = countdown;
  const shapes = [disc("hit", radius + 2), disc("track", radius), arc];
  const className = `countdown ${toHueClass(term)}`;
  const label = `${animation.name(id)}'s timer`;
  return [{ key: `timer ${id}`, x, y, className, shapes, spent: 1 - left, target: { kind: "timer", timer }, label }];
}

export function linkSprites(
  animation: RunAnimation,
  { groups, isOpen }: Moment,
  { serverPositions }: Layout,
): Sprite[] {
  const pairs = groups.flatMap(({ servers }) =>
    servers.flatMap((a, i) => servers.slice(i + 1).map((b): [NodeId, NodeId] => [a, b])),
  );
  return pairs.map(([a, b]): Sprite => {
    const from = serverPositions.get(a)!;
    const to = serverPositions.get(b)!;
    const isOpenForward = isOpen(a, b);
    const isOpenBackward = isOpen(b, a);
    const line = pathThrough(from, to);
    const shapes = [path("hit", line), path("wire", line)];
    if (!isOpenForward && !isOpenBackward) shapes.push(...cutSign(from, to));
    else if (!isOpenForward || !isOpenBackward)
      shapes.push(isOpenForward ? oneWaySign(from, to) : oneWaySign(to, from));
    const nameA = animation.name(a);
    const nameB = animation.name(b);
    const cutNote =
      isOpenForward === isOpenBackward ? (isOpenForward ? "" : ", cut") : `, cut from ${isOpenForward ? nameB : nameA}`;
    const className = isOpenForward && isOpenBackward ? "link" : "link cut";
    const label = `link between ${nameA} and ${nameB}${cutNote}`;
    const covers = isOpenForward && isOpenBackward ? [] : [boxAround(pointAlong(from, to, 0.5), 14)];
    const target: SpriteTarget = { kind: "link", between: [a, b] };
    return { key: `link ${a} ${b}`, x: 0, y: 0, className, shapes, target, label, covers };
  });
}

/** Returns a point relative to the middle of a link, given its offsets along and across the link. */
function nearMiddle(from: Point, to: Point, alongPx: number, asidePx: number): Point {
  return pointAlong(from, to, 0.5 + alongPx / Math.hypot(to.x - from.x, to.y - from.y), asidePx);
}

function cutSign(from: Point, to: Point): Shape[] {
  const at = (alongPx: number, asidePx: number): Point => nearMiddle(from, to, alongPx, asidePx);
  const strokes = pathThrough(at(-5, 6), at(-1, -6)) + pathThrough(at(1, 6), at(5, -6));
  return [path("gap", pathThrough(at(-3, 0), at(3, 0))), path("sign", strokes)];
}

/** Draws an arrowhead on a link that is cut one way. It points in the direction that still works. */
function oneWaySign(from: Point, to: Point): Shape {
  return path(
    "sign",
    pathThrough(nearMiddle(from, to, -4, 6), nearMiddle(from, to, 4, 0), nearMiddle(from, to, -4, -6)),
  );
}

/**
 * Returns the clerks that get a box. If there are too many, it prefers featured clerks, and then the most recently
 * active.
 */
export function chooseVisibleClerks(
  { clerks }: Moment,
  { clientPositions }: Layout,
  featured: readonly NodeId[],
): ClerkAppearance[] {
  const weight = ({ id, place }: ClerkAppearance): number => (featured.includes(id) ? Number.MAX_VALUE : place);
  const chosen = new Set(clerks.toSorted((a, b) => weight(b) - weight(a)).slice(0, clientPositions.length));
  return clerks.filter((clerk) => chosen.has(clerk));
}

/**
 * Returns a call and its result on one line. The result is kept intact if possible, and the call always keeps its name.
 */
function formatOperation(call: string, resultSuffix: string, widthPx: number): string {
  const leastPx = estimateTextWidth(`${call.split("(")[0]}(…)`, 11);
  const restPx = widthPx - estimateTextWidth(resultSuffix, 11);
  const first = clipText(call, 11, restPx >= leastPx ? restPx : Math.min(widthPx, Math.max(leastPx, widthPx / 2)));
  const second = resultSuffix === "" ? "" : clipText(resultSuffix, 11, widthPx - estimateTextWidth(first, 11));
  return second === "…" ? first : first + second;
}

export function clerkSprite(
  animation: RunAnimation,
  { id, call, result }: ClerkAppearance,
  { x, y, width }: Area,
  emphasis: Emphasis | undefined,
): Sprite {
  const left = -width / 2;
  const top = -CLERK_BOX.heightPx / 2;
  const halo = haloClassOf(id, emphasis);
  const name = [animation.name(id), animation.kinds.of(id)].filter(Boolean).join(" ");
  // The status is empty once the operation has returned, because its result is shown instead.
  const status = call === "" ? "idle" : result === undefined ? "waiting" : result === CRASHED ? result : "";
  const resultSuffix = status === "" ? ` = ${result}` : "";
  const innerPx = width - 14;
  const hasRoom = estimateTextWidth(`${name} ${status}`, 12) <= innerPx;
  const shapes: Shape[] = [
    box("body", left, top, width, CLERK_BOX.heightPx, 8),
    ...(halo === undefined ? [] : [box(halo, left - 2, top - 2, width + 4, CLERK_BOX.heightPx + 4, 10)]),
    text("name", left + 7, -8, clipText(name, 12, innerPx)),
    text("note", -left - 7, -8, hasRoom ? status : status === CRASHED ? "✕" : ""),
    text("call", left + 7, 8, formatOperation(call, resultSuffix, innerPx)),
  ];
  const className = result === undefined ? "clerk open" : "clerk";
  const label = `${name}: ${call}${resultSuffix || ` ${status}`}`;
  const covers = [{ x: left, y: top, width, height: CLERK_BOX.heightPx }];
  return { key: `clerk ${id}`, x, y, className, shapes, target: { kind: "clerk", id }, label, covers };
}
