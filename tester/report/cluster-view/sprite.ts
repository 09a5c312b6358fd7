/**
 * The building blocks of the cluster view's picture. A sprite is a positioned group of SVG shapes with a stable key,
 * such as one server or one message. A page and an exported SVG file draw the same sprites.
 */
import { abridge } from "../../base/text/abridge";
import { shownLine } from "../../base/text/shown";
import type { NodeId } from "../../engine/trace/event";
import { hueOf } from "./colours";
import type { AnimatedTimer, Flight } from "./run-animation";
import type { Box } from "./free-space";
import type { DrawnMessage } from "./messages";

export interface Point {
  x: number;
  y: number;
}

/** An SVG element without children. Its text is never markup. For elements other than `text`, the text is a tooltip. */
export type Shape = [tag: string, attributes: Record<string, string | number>, text?: string];

/** What a click on a sprite refers to. */
export type SpriteTarget =
  | { kind: "server"; id: NodeId }
  | { kind: "clerk"; id: NodeId }
  | { kind: "link"; between: [NodeId, NodeId] }
  | { kind: "message"; message: DrawnMessage; isHeld: boolean }
  | { kind: "timer"; timer: AnimatedTimer };

export interface Sprite extends Point {
  key: string;
  className: string;
  shapes: Shape[];
  /** The fraction of a countdown that has elapsed. */
  spent?: number;
  target?: SpriteTarget;
  /** The tooltip and the accessible name. */
  label?: string;
  /** The areas that a message's label must not cover, relative to the sprite's position. */
  covers?: Box[];
}

/** What the picture highlights. `isBad` marks a failure or its cause, and `index` is a log index. */
export interface Emphasis {
  isBad: boolean;
  nodes: readonly NodeId[];
  /** The highlighted message. */
  flight?: Flight | undefined;
  isMessageBad: boolean;
  index?: number | undefined;
  disk?: DiskLog | undefined;
  /** For each server that didn't apply an entry in time, the index of the first such entry. */
  overdue?: ReadonlyMap<NodeId, number> | undefined;
}

/** The log that a server has saved: the terms of its entries from index `first` on. */
export interface DiskLog {
  server: NodeId;
  first: number;
  terms: readonly (number | undefined)[];
}

/** The width of an average character, as a fraction of the font size. */
const CHARACTER_EM = 0.56;

export function estimateTextWidth(text: string, sizePx: number): number {
  return text.length * sizePx * CHARACTER_EM;
}

/** Returns the text on one line, shortened to roughly `widthPx`. */
export function clipText(text: string, sizePx: number, widthPx: number): string {
  return abridge(shownLine(text.slice(0, widthPx)), (form) => estimateTextWidth(form, sizePx) <= widthPx);
}

export function text(className: string, x: number, y: number, content: string): Shape {
  return ["text", { class: className, x: roundToTenth(x), y: roundToTenth(y) }, content];
}

export function box(className: string, x: number, y: number, width: number, height: number, rx = 4): Shape {
  return ["rect", { class: className, x: roundToTenth(x), y: roundToTenth(y), width: roundToTenth(width), height, rx }];
}

export function disc(className: string, r: number): Shape {
  return ["circle", { class: className, r }];
}

export function path(className: string, d: string): Shape {
  return ["path", { class: className, d }];
}

export function pathThrough(...points: Point[]): string {
  return `M${points.map(({ x, y }) => `${roundToTenth(x)} ${roundToTenth(y)}`).join("L")}`;
}

export function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10;
}

export function toHueClass(term: number | undefined): string {
  return `t${hueOf(term)}`;
}
