/**
 * The viewport of the full timeline: the filter, the zoom and the scroll position. It maps nodes to x coordinates, and
 * turns (a node's handling of one event) to y coordinates.
 */
import { ALL, type Span } from "../../../engine/trace/turns";
import type { NodeId } from "../../../engine/trace/event";
import { getOrInsert } from "../../../base/get-or-insert";
import { lowerBound } from "../../../base/lower-bound";
import type { DrawnMessage } from "../../cluster-view/messages";
import { findFolds, type Fold } from "../folds";
import { layOutRows, type Axis, type Rows } from "../rows";
import { signatureOfTurn } from "./repeats";
import type { PageRun } from "./run";

/** The width of the time column, to the left of the lanes. */
export const GUTTER_PX = 84;
/** If more rows are in view, only some of them get their texts. */
export const ROWS_MAX = 1_500;
/** The margin above the first row and below the last. */
const EDGE_PX = 40;
const LANE_MIN_PX = 54;

/** The zoom levels, in pixels per row or pixels per millisecond. */
const SCALES = { rows: { usual: 34, most: 60 }, time: { usual: 24, most: 200 } } as const;
/** Browsers limit an element's height to about 16 million pixels. */
const HEIGHT_MAX_PX = 8_000_000;

export interface Filter {
  hidden: ReadonlySet<NodeId>;
  /** The name of an RPC method, or "" for all. */
  method: string;
  term: number | undefined;
  /** The search text in lowercase, or "" for all. */
  words: string;
  /** Whether to show rows that have only timer events. */
  timers: boolean;
  /**
   * Whether to show all repeats. Otherwise they are folded, except for the folds that start at the turns in `unfolded`.
   */
  repeats: boolean;
  unfolded: readonly number[];
}

export interface Segment {
  x1: number;
  y1: number;
  x2: number;
  y2: number;
}

const TIMER_KINDS = new Set(["arm", "disarm", "fire"]);

/** The visible part of a run, and its coordinates on the canvas. */
export class View {
  filter: Filter = {
    hidden: new Set(),
    method: "",
    term: undefined,
    words: "",
    timers: false,
    repeats: false,
    unfolded: [],
  };
  axis: Axis = "rows";
  /** Caches whether each message passes the filter, because this is checked on every frame. */
  private readonly filterResults = new Map<DrawnMessage, boolean>();
  private scale: number = SCALES.rows.usual;
  rows!: Rows;
  private folds: readonly Fold[] = [];
  lanes: readonly NodeId[] = [];
  widthPx = 800;
  heightPx = 600;
  scrollPx = 0;
  scrollXPx = 0;

  constructor(readonly run: PageRun) {
    this.arrange();
  }

  /** Recomputes the lanes and rows. Call it when the filter or the axis changes. */
  arrange(): void {
    this.filterResults.clear();
    this.lanes = this.run.nodes.filter((node) => !this.filter.hidden.has(node));
    const { run, filter, axis } = this;
    const isTurnShown = (turn: Span): boolean => this.isTurnShown(turn);
    const isFolded = axis === "rows" && this.isUnfiltered && !filter.repeats;
    const folds = isFolded
      ? findFolds(layOutRows(run.turns, isTurnShown, axis).shown, (turn) => signatureOfTurn(run, turn))
      : [];
    this.folds = folds.filter(({ first }) => !filter.unfolded.includes(first));
    this.rows = layOutRows(run.turns, isTurnShown, axis, { folds: this.folds, waitUs: run.data.waitUs });
    // Keeps the scale within the limits for the new rows.
    this.zoom(1);
  }

  setAxis(axis: Axis): void {
    this.axis = axis;
    this.scale = SCALES[axis].usual;
    this.arrange();
  }

  /** The average height of a row. It can be less than one pixel. */
  get rowPx(): number {
    return this.axis === "rows" ? this.scale : (this.scale * this.rows.end) / Math.max(1, this.rows.shown.length);
  }

  /** Returns the first turn at or below a y coordinate of the whole timeline. */
  turnAt(contentY: number): number {
    return Math.min(this.run.turns.length - 1, lowerBound(this.rows.at, (contentY - EDGE_PX) / this.scale));
  }

  /**
   * Multiplies the scale, within limits. It can shrink until the whole run fits in the view, and grow until it reaches
   * the axis's maximum or the browser's limit on height.
   */
  zoom(factor: number): void {
    const scale = this.scale * factor;
    const scaleToFit = Math.max(1e-6, (this.heightPx - 2 * EDGE_PX) / this.rows.end);
    const maxScale = Math.min(SCALES[this.axis].most, HEIGHT_MAX_PX / this.rows.end);
    this.scale = Math.min(
      Math.max(scale, Math.min(scaleToFit, SCALES[this.axis].usual)),
      Math.max(maxScale, scaleToFit),
    );
  }

  get contentHeightPx(): number {
    return this.rows.end * this.scale + 2 * EDGE_PX;
  }

  get lanePx(): number {
    return Math.max(LANE_MIN_PX, (this.widthPx - GUTTER_PX - 8) / Math.max(1, this.lanes.length));
  }

  /** The number of lanes that fit without scrolling sideways. */
  get lanesMax(): number {
    return Math.floor((this.widthPx - GUTTER_PX - 8) / LANE_MIN_PX);
  }

  /** The visible lanes, grouped by their heading. */
  get sections(): { name: string; nodes: NodeId[] }[] {
    const sections: View["sections"] = [];
    for (const node of this.lanes) {
      const name = this.run.sectionOf(node);
      const last = sections.at(-1);
      if (last?.name === name) last.nodes.push(node);
      else sections.push({ name, nodes: [node] });
    }
    return sections;
  }

  /** Returns a label's left edge, shifted so that the whole label is visible whenever its anchor point `x` is. */
  clampToView(x: number, left: number, widthPx: number): number {
    if (x < GUTTER_PX || x > this.widthPx) return left;
    return Math.max(GUTTER_PX, Math.min(left, this.widthPx - widthPx - 3));
  }

  get contentWidthPx(): number {
    return GUTTER_PX + this.lanePx * this.lanes.length + 8;
  }

  /** Returns a turn's y coordinate on the canvas. */
  y(turn: number): number {
    return this.contentY(turn) - this.scrollPx;
  }

  /** Returns a turn's y coordinate in the whole timeline. */
  contentY(turn: number): number {
    return this.rows.at[turn] * this.scale + EDGE_PX;
  }

  /** Returns the x coordinate of a lane's center on the canvas, or undefined if the lane is hidden. */
  x(node: NodeId): number | undefined {
    const lane = this.lanes.indexOf(node);
    return lane < 0 ? undefined : GUTTER_PX + (lane + 0.5) * this.lanePx - this.scrollXPx;
  }

  /** Returns the line from the start of a message to its end, or undefined if either has no lane. */
  segmentOf(message: DrawnMessage): Segment | undefined {
    const x1 = this.x(message.from);
    const x2 = this.x(message.to);
    if (x1 === undefined || x2 === undefined) return undefined;
    const [y1, y2] = this.run.turnsOf(message).map((turn) => this.y(turn));
    return { x1, y1, x2, y2 };
  }

  /** Returns the range of turns in view, including the turns that the filter hides. */
  turnsInView(): { first: number; last: number } {
    const at = (y: number) => lowerBound(this.rows.at, (y + this.scrollPx - EDGE_PX) / this.scale);
    const { length } = this.run.turns;
    return { first: Math.max(0, at(-EDGE_PX) - 1), last: Math.min(length - 1, at(this.heightPx + EDGE_PX)) };
  }

  /** Returns the turns in view that have a row, followed by up to `more` rows below the view. */
  shownInView(more = 0): Int32Array {
    const { first, last } = this.turnsInView();
    const { shown } = this.rows;
    return shown.subarray(lowerBound(shown, first), lowerBound(shown, last + 1) + more);
  }

  foldsInView(): Fold[] {
    const { first, last } = this.turnsInView();
    return this.folds.filter((fold) => fold.last >= first && fold.first <= last + 1);
  }

  /** Returns the y coordinates of a fold's edges on the canvas. */
  extentOf({ first, last }: Fold): [top: number, bottom: number] {
    return [this.y(first) - this.rowPx / 4, this.y(last) + this.rowPx / 4];
  }

  /** Returns the last turn of the row or the fold above a turn. */
  turnBefore(turn: number): number | undefined {
    const row = this.rows.shown[lowerBound(this.rows.shown, turn) - 1] ?? -1;
    const before = Math.max(row, this.folds.findLast(({ last }) => last < turn)?.last ?? -1);
    return before < 0 ? undefined : before;
  }

  /** Returns the visible messages in view. Those that stay within a fold are left out. */
  messagesInView(): DrawnMessage[] {
    const { first, last } = this.turnsInView();
    const folds = this.foldsInView();
    const starts = [first, ...folds.map((fold) => fold.last + 1)];
    const ends = [...folds.map((fold) => fold.first - 1), last];
    const all = new Set(starts.flatMap((start, i) => (start > ends[i] ? [] : this.run.messagesIn(start, ends[i]))));
    return [...all].filter((message) => message.from !== message.to && this.isMessageVisible(message));
  }

  private isMessageVisible(message: DrawnMessage): boolean {
    const { hidden } = this.filter;
    if (hidden.has(message.from) || hidden.has(message.to)) return false;
    if (this.isUnfiltered) return true;
    return getOrInsert(this.filterResults, message, () => this.passes(message));
  }

  get isUnfiltered(): boolean {
    const { method, term, words } = this.filter;
    return method === "" && term === undefined && words === "";
  }

  private passes(message: DrawnMessage): boolean {
    const { filter } = this;
    const { method, json, args } = message;
    if (filter.method !== "" && !method.endsWith(`.${filter.method}`)) return false;
    if (filter.term !== undefined && ![json, args].some((text) => this.hasTerm(text, filter.term!))) return false;
    return filter.words === "" || `${this.run.label(message)} ${json}`.toLowerCase().includes(filter.words);
  }

  private hasTerm(json: string, term: number): boolean {
    return new RegExp(`"${this.run.animation.numbers.term}":${term}\\b`).test(json);
  }

  private isTurnShown({ node, first, last }: Span): boolean {
    const { filter, run } = this;
    if (node === ALL) return true;
    if (filter.hidden.has(node)) return false;
    const { isUnfiltered } = this;
    for (let place = first; place <= last; place++) {
      const event = run.events[place];
      if (isUnfiltered ? filter.timers || !TIMER_KINDS.has(event.kind) : this.matches(place)) return true;
    }
    return false;
  }

  /** Whether the event at index `place` passes the filter, either through its message or by itself. */
  private matches(place: number): boolean {
    const { filter, run } = this;
    const event = run.events[place];
    const message = run.messageAt(place);
    if (message !== undefined && this.isMessageVisible(message)) return true;
    if (filter.method !== "") return false;
    if (filter.term !== undefined && !("term" in event && event.term === filter.term)) return false;
    if (filter.words === "") return !TIMER_KINDS.has(event.kind);
    return JSON.stringify(event).toLowerCase().includes(filter.words);
  }
}
