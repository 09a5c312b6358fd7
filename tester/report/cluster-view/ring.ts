/**
 * Draws the nodes of the cluster view: the ring of servers with their timers, the links between them, and the clerks.
 * Each becomes a sprite, a keyed group of SVG shapes.
 */
import type { NodeId } from "../../engine/trace/event";
import type { RunAnimation } from "./run-animation";
import { boxAround } from "./free-space";
import { CLERK, type Area, type Layout, type Seat } from "./layout";
import { logWordsOf } from "./logs";
import { CRASHED, type ClerkLook, type Moment, type ServerLook } from "./moment";
import { box, clipText, disc, toHueClass, path, text, through, widthOf } from "./sprite";
import type { Emphasis, Point, Shape, Sprite, SpriteTarget } from "./sprite";
import { isApart } from "./cuts";

/** The distance from a server's edge to its countdown, and to its highlight. */
export const COUNTDOWN_PX = 4;
const HALO_PX = 11;

/** Returns the point at a fraction of the way from one point to another, shifted `asidePx` to the right. */
export function along(from: Point, to: Point, part: number, asidePx = 0): Point {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy) || 1;
  return { x: from.x + dx * part - (dy / length) * asidePx, y: from.y + dy * part + (dx / length) * asidePx };
}

function classOf(id: NodeId, emphasis: Emphasis | undefined): string | undefined {
  return emphasis?.nodes.includes(id) === true ? (emphasis.isBad ? "halo bad" : "halo") : undefined;
}

function headingOf({ isUp, role, title, term }: ServerLook): string {
  if (isUp) return role === "leader" ? `★ ${title}` : title;
  return term === undefined ? title : `✕ ${title}`;
}

export function serverSprite(animation: RunAnimation, server: ServerLook, seat: Seat): Sprite {
  const { id, isUp, isPaused, reach, role, title, note, term } = server;
  const { x, y, r, side, shift } = seat;
  const word = logWordsOf(animation).term;
  const inFull = term === undefined ? "" : `${word} ${term}`;
  const inDisc = widthOf(inFull, 11) <= 2 * r - 8 ? inFull : clipText(`${word[0]}${term}`, 11, 1.8 * r);
  const near = r + 21;
  const far = r + 35;
  const heading = headingOf(server);
  const shortNote = clipText(note, 11, 110);
  const shapes: Shape[] = [
    disc("body", r),
    text("name", 0, inFull === "" ? 0 : -6, animation.name(id)),
    text("term", 0, 10, inDisc),
    text("title", shift, side * (side < 0 && note !== "" ? far : near), heading),
    text("note", shift, side * (side < 0 ? near : far), shortNote),
  ];
  const className = `server ${isUp ? role : "down"} ${toHueClass(term)}${isApart(reach) || isPaused ? " apart" : ""}`;
  const label = [animation.name(id), title, inFull, note].filter(Boolean).join(", ");
  const covers = [
    boxAround({ x: 0, y: 0 }, 2 * (r + COUNTDOWN_PX)),
    boxAround({ x: shift, y: (side * (near + far)) / 2 }, Math.max(widthOf(heading, 14), widthOf(shortNote, 12)), 30),
  ];
  return { key: `server ${id}`, x, y, className, shapes, target: { kind: "server", id }, label, covers };
}

export function haloSprite(id: NodeId, { x, y, r }: Seat, emphasis: Emphasis | undefined): Sprite[] {
  const className = classOf(id, emphasis);
  return className === undefined
    ? []
    : [{ key: `halo ${id}`, x, y, className: "around", shapes: [disc(className, r + HALO_PX)] }];
}

export function countdownSprite(
  animation: RunAnimation,
  { id, countdown, term }: ServerLook,
  { x, y, r }: Seat,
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

export function linkSprites(animation: RunAnimation, { groups, isOpen }: Moment, { seats }: Layout): Sprite[] {
  const pairs = groups.flatMap(({ servers }) =>
    servers.flatMap((a, i) => servers.slice(i + 1).map((b): [NodeId, NodeId] => [a, b])),
  );
  return pairs.map(([a, b]): Sprite => {
    const from = seats.get(a)!;
    const to = seats.get(b)!;
    const there = isOpen(a, b);
    const back = isOpen(b, a);
    const line = through(from, to);
    const shapes = [path("hit", line), path("wire", line)];
    if (!there && !back) shapes.push(...cutSign(from, to));
    else if (!there || !back) shapes.push(there ? oneWaySign(from, to) : oneWaySign(to, from));
    const nameA = animation.name(a);
    const nameB = animation.name(b);
    const how = there === back ? (there ? "" : ", cut") : `, cut from ${there ? nameB : nameA}`;
    const className = there && back ? "link" : "link cut";
    const label = `link between ${nameA} and ${nameB}${how}`;
    const covers = there && back ? [] : [boxAround(along(from, to, 0.5), 14)];
    const target: SpriteTarget = { kind: "link", between: [a, b] };
    return { key: `link ${a} ${b}`, x: 0, y: 0, className, shapes, target, label, covers };
  });
}

/** Returns a point relative to the middle of a link, given its offsets along and across the link. */
function nearMiddle(from: Point, to: Point, alongPx: number, asidePx: number): Point {
  return along(from, to, 0.5 + alongPx / Math.hypot(to.x - from.x, to.y - from.y), asidePx);
}

function cutSign(from: Point, to: Point): Shape[] {
  const at = (alongPx: number, asidePx: number): Point => nearMiddle(from, to, alongPx, asidePx);
  const strokes = through(at(-5, 6), at(-1, -6)) + through(at(1, 6), at(5, -6));
  return [path("gap", through(at(-3, 0), at(3, 0))), path("sign", strokes)];
}

/** Draws an arrowhead on a link that is cut one way. It points in the direction that still works. */
function oneWaySign(from: Point, to: Point): Shape {
  return path("sign", through(nearMiddle(from, to, -4, 6), nearMiddle(from, to, 4, 0), nearMiddle(from, to, -4, -6)));
}

/**
 * Returns the clerks that get a box. If there are too many, it prefers featured clerks, and then the most recently
 * active.
 */
export function seatedClerks({ clerks }: Moment, { desks }: Layout, featured: readonly NodeId[]): ClerkLook[] {
  const weight = ({ id, place }: ClerkLook): number => (featured.includes(id) ? Number.MAX_VALUE : place);
  const chosen = new Set([...clerks].sort((a, b) => weight(b) - weight(a)).slice(0, desks.length));
  return clerks.filter((clerk) => chosen.has(clerk));
}

/**
 * Returns a call and its result on one line. The result is kept intact if possible, and the call always keeps its name.
 */
function operationLine(call: string, ending: string, widthPx: number): string {
  const leastPx = widthOf(`${call.split("(")[0]}(…)`, 11);
  const restPx = widthPx - widthOf(ending, 11);
  const first = clipText(call, 11, restPx >= leastPx ? restPx : Math.min(widthPx, Math.max(leastPx, widthPx / 2)));
  const second = ending === "" ? "" : clipText(ending, 11, widthPx - widthOf(first, 11));
  return second === "…" ? first : first + second;
}

export function clerkSprite(
  animation: RunAnimation,
  { id, call, result }: ClerkLook,
  { x, y, width }: Area,
  emphasis: Emphasis | undefined,
): Sprite {
  const left = -width / 2;
  const top = -CLERK.heightPx / 2;
  const halo = classOf(id, emphasis);
  const name = [animation.name(id), animation.kinds.of(id)].filter(Boolean).join(" ");
  const status = call === "" ? "idle" : result === undefined ? "waiting" : result === CRASHED ? result : "";
  const ending = status === "" ? ` = ${result}` : "";
  const innerPx = width - 14;
  const hasRoom = widthOf(`${name} ${status}`, 12) <= innerPx;
  const shapes: Shape[] = [
    box("body", left, top, width, CLERK.heightPx, 8),
    ...(halo === undefined ? [] : [box(halo, left - 2, top - 2, width + 4, CLERK.heightPx + 4, 10)]),
    text("name", left + 7, -8, clipText(name, 12, innerPx)),
    text("note", -left - 7, -8, hasRoom ? status : status === CRASHED ? "✕" : ""),
    text("call", left + 7, 8, operationLine(call, ending, innerPx)),
  ];
  const className = result === undefined ? "clerk open" : "clerk";
  const label = `${name}: ${call}${ending || ` ${status}`}`;
  const covers = [{ x: left, y: top, width, height: CLERK.heightPx }];
  return { key: `clerk ${id}`, x, y, className, shapes, target: { kind: "clerk", id }, label, covers };
}
