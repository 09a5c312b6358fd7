/** Draws the servers' logs in the cluster view, with one row for each server and one column for each log index. */
import { shownLine } from "../../base/text/shown";
import { brief } from "../../engine/trace/brief";
import type { NodeId } from "../../engine/trace/event";
import type { PeerProgress } from "../../explain/picture";
import type { RunAnimation } from "./run-animation";
import type { Area } from "./layout";
import type { LogRow } from "./log-row";
import type { ServerAppearance } from "./server-appearance";
import { box, toHueClass, path, text, type DiskLog, type Emphasis, type Shape, type Sprite } from "./sprite";

const NAME_PX = 46;
const ROW_PX = 29;
const CELL = { widthPx: 29, heightPx: 23 };
const HEAD_PX = 22;
/** The search for the first conflict starts this many entries before the end of the shortest log. */
const CONFLICT_LOOKBACK = 500;

/** Returns the protocol's words for a term, an index, a snapshot and a committed entry. Raft's are the default. */
export function logWordsOf({ picture, numbers }: RunAnimation) {
  return {
    ...numbers,
    snapshot: "snapshot",
    committed: "committed",
    ...picture.logWords,
  };
}

/** Returns the first index at which two logs have entries with different terms. */
function findFirstConflict(logs: readonly LogRow[]): number | undefined {
  const ends = logs.map(({ last }) => last);
  const from = Math.max(1, Math.min(...ends) - CONFLICT_LOOKBACK);
  for (let index = from; index <= Math.min(Math.max(...ends), from + 2 * CONFLICT_LOOKBACK); index++) {
    const terms = logs.flatMap((log) => (index > log.last ? [] : (log.knownAt(index)?.term ?? [])));
    if (terms.some((term) => term !== terms[0])) return index;
  }
  return undefined;
}

/**
 * Returns the log indices that get a column; 0 stands for a gap. If the logs are long, it favors `focusIndex` (the
 * highlighted entry), the logs' ends and their first conflict.
 *
 * @param others further indices to show, which take priority over the ends of the shorter logs
 */
export function chooseColumns(
  logs: readonly LogRow[],
  maxColumns: number,
  focusIndex?: number,
  others: readonly number[] = [],
): number[] {
  // One extra column shows where the longest log ends.
  const last = Math.max(focusIndex ?? 0, ...logs.map((log) => log.last + 1));
  if (last <= maxColumns) return Array.from({ length: maxColumns }, (_, i) => i + 1);
  const ends = logs.flatMap((log) => [log.last, Math.min(log.last, log.committed)]);
  // Columns are added around these indices, at a growing distance, until they and their gaps fill the width.
  const anchors = [focusIndex ?? last, last, findFirstConflict(logs) ?? last, ...others, ...ends].filter(
    (index) => index > 0,
  );
  const withGaps = (indices: Iterable<number>): number[] =>
    [...indices].sort((a, b) => a - b).flatMap((at, i, all) => (at > (all[i - 1] ?? 0) + 1 ? [0, at] : [at]));
  const chosen = new Set<number>();
  for (let distance = 0; distance < maxColumns; distance++) {
    for (const index of anchors.flatMap((anchor) => [anchor - distance, anchor + distance])) {
      if (
        index >= 1 &&
        index <= last &&
        !chosen.has(index) &&
        withGaps(new Set([...chosen, index])).length <= maxColumns
      )
        chosen.add(index);
    }
    if (withGaps(chosen).length === maxColumns) break;
  }
  return withGaps(chosen);
}

/**
 * Draws the logs of one group. If the highlighted server has an unsaved entry, an extra row shows the log on its disk.
 */
export class GroupLogs {
  /** The extra row "on disk": whose it is, the saved log, and the first index that is in memory but not saved. */
  private readonly disk: { server: NodeId; log: LogRow; unsaved: number } | undefined;
  /** The log index to highlight and keep in view. */
  private readonly focusIndex: number | undefined;
  /** If agreement failed, the first index that each late server didn't apply, in ascending order. */
  private readonly overdue: readonly number[];

  constructor(
    private readonly animation: RunAnimation,
    private readonly servers: readonly ServerAppearance[],
    private readonly emphasis: Emphasis | undefined,
  ) {
    const owner = servers.find(({ id }) => id === emphasis?.disk?.server);
    this.disk = owner && buildDiskRow(owner.log, emphasis!.disk!);
    const isHighlighted = servers.some(({ id }) => emphasis?.nodes.includes(id));
    this.overdue = servers.flatMap(({ id }) => emphasis?.overdue?.get(id) ?? []).sort((a, b) => a - b);
    this.focusIndex = this.disk?.unsaved ?? this.overdue.at(0) ?? (isHighlighted ? emphasis?.index : undefined);
  }

  get height(): number {
    return HEAD_PX + (this.servers.length + (this.disk === undefined ? 0 : 1)) * ROW_PX;
  }

  sprites({ x: left, y, width }: Area): Sprite[] {
    const { servers, focusIndex, disk } = this;
    const maxColumns = Math.max(3, Math.floor((width - NAME_PX) / CELL.widthPx));
    const logs = servers.map(({ log }) => log);
    // Also show the entry before each nextIndex, because the leader's consistency check compares it.
    const compared = servers.flatMap(({ progress }) => (progress?.next === undefined ? [] : progress.next - 1));
    const columns = chooseColumns(logs, maxColumns, focusIndex, [...this.overdue, ...compared]);
    const x = left + (width - NAME_PX - maxColumns * CELL.widthPx) / 2;
    const head = columns.map((index, i) => {
      const className = index === focusIndex ? "index meant" : "index";
      // Two numbers of four digits would touch.
      const isShortened = index > (columns[i - 1] ? 1_000 : 9_999);
      return text(
        className,
        middleOf(i),
        12,
        index === 0 ? "…" : isShortened ? `…${String(index).slice(-2)}` : String(index),
      );
    });
    const source = logs.some(({ isInferred }) => isInferred) ? "inferred" : "log";
    const heading = text("row", 0, 12, logs.every(({ isApplied }) => isApplied) ? "applied" : source);
    const rows = servers.flatMap((server) => [
      this.buildServerRow(server, columns),
      ...(server.id === disk?.server ? [this.buildOnDiskRow(columns)] : []),
    ]);
    const covers = [{ x: left - x, y: 0, width, height: this.height }];
    return [
      { key: `indices ${servers[0]?.id}`, x, y, className: "entries", shapes: [heading, ...head], covers },
      ...rows.map((row, i) => ({ ...row, x, y: y + HEAD_PX + i * ROW_PX })),
    ];
  }

  private buildServerRow(
    { id, isUp, role, log, progress }: ServerAppearance,
    columns: readonly number[],
  ): UnplacedSprite {
    const { animation } = this;
    const name = isUp && role === "leader" ? `${animation.name(id)} ★` : animation.name(id);
    const shapes = [
      text("name row", 0, CELL.heightPx / 2, name),
      ...cellShapes(log, columns, logWordsOf(animation).snapshot),
    ];
    if (progress !== undefined) shapes.push(...progressShapes(progress, columns));
    const focusIndex = this.focusIndexOf(id);
    if (focusIndex !== undefined && columns.includes(focusIndex)) shapes.push(this.halo(columns, focusIndex));
    return {
      key: `log ${id}`,
      className: isUp ? "entries" : "entries down",
      shapes,
      label: describeRow(animation, id, log),
    };
  }

  /** Returns the index to highlight in a server's row. */
  private focusIndexOf(id: NodeId): number | undefined {
    const { emphasis, disk, focusIndex } = this;
    if (emphasis?.overdue !== undefined) return emphasis.overdue.get(id);
    return (disk === undefined ? emphasis?.nodes.includes(id) : id === disk.server) ? focusIndex : undefined;
  }

  private buildOnDiskRow(columns: readonly number[]): UnplacedSprite {
    const { server, log, unsaved } = this.disk!;
    const words = logWordsOf(this.animation);
    const middle = CELL.heightPx / 2;
    const shapes = [
      text("row disk", 0, middle, "on disk"),
      ...cellShapes(log, columns, words.snapshot),
      this.halo(columns, unsaved),
    ];
    if (unsaved > log.last)
      shapes.push(path("missing", `M${middleOf(columns.indexOf(unsaved)) - 4} ${middle - 4}l8 8m0 -8l-8 8`));
    const label = `${this.animation.name(server)} has not saved its entry at ${words.index} ${unsaved}`;
    return { key: `disk ${server}`, className: "entries", shapes, label };
  }

  private halo(columns: readonly number[], index: number): Shape {
    const left = leftOf(columns.indexOf(index)) - 2;
    return box(this.emphasis!.isBad ? "halo bad" : "halo", left, -2, CELL.widthPx + 1, CELL.heightPx + 4, 6);
  }
}

type UnplacedSprite = Omit<Sprite, "x" | "y">;

/**
 * Returns the row for a server's disk and the first index that the disk lacks, or undefined if it has the whole log.
 */
function buildDiskRow(inMemory: LogRow, { server, first, terms }: DiskLog) {
  const last = first + terms.length - 1;
  const isSaved = (index: number): boolean => {
    const inMemoryTerm = inMemory.knownAt(index)?.term;
    const saved = terms[index - first];
    return index <= last && (inMemoryTerm === undefined || saved === undefined || inMemoryTerm === saved);
  };
  let unsaved = Math.max(first, inMemory.snapshot + 1);
  while (unsaved <= inMemory.last && isSaved(unsaved)) unsaved++;
  if (unsaved > inMemory.last) return undefined;
  const knownAt = (index: number) => ({ term: terms[index - first], command: "" });
  const committed = Math.min(inMemory.committed, unsaved - 1);
  return { server, unsaved, log: { isApplied: false, snapshot: first - 1, committed, last, knownAt } };
}

/**
 * Draws the leader's nextIndex for a server as a triangle below that entry, and its matchIndex as a dot after the
 * entry.
 */
function progressShapes({ next, match }: PeerProgress, columns: readonly number[]): Shape[] {
  // An index of 0 gets no sign, because 0 stands for a gap in `columns`.
  const [nextAt, matchAt] = [next, match].map((index) => (index ? columns.indexOf(index) : -1));
  return [
    ...(nextAt < 0 ? [] : [nextSign(middleOf(nextAt), CELL.heightPx)]),
    ...(matchAt < 0 ? [] : [matchSign(leftOf(matchAt + 1) - 2, CELL.heightPx)]),
  ];
}

export function nextSign(x: number, y: number): Shape {
  return path("progress", `M${x} ${y - 3}l4 6h-8z`);
}

export function matchSign(x: number, y: number): Shape {
  return ["circle", { class: "progress", cx: x, cy: y, r: 3 }];
}

function leftOf(column: number): number {
  return NAME_PX + column * CELL.widthPx + 1.5;
}

function middleOf(column: number): number {
  return NAME_PX + (column + 0.5) * CELL.widthPx;
}

/** Draws one row: a bar for the snapshot, and then a cell with its term for each entry. A column of 0 is a gap. */
function cellShapes(log: LogRow, columns: readonly number[], snapshotWord: string): Shape[] {
  const { widthPx, heightPx } = CELL;
  const middle = heightPx / 2;
  // Count the columns that the snapshot covers. A gap (0) counts if the index just before the next column is covered.
  const covered = columns.filter((index, i) => (index || columns[i + 1] - 1) <= log.snapshot).length;
  const shapes: Shape[] = [];
  if (covered > 0) {
    const width = covered * widthPx - 3;
    const fitting = [`${snapshotWord} to ${log.snapshot}`, snapshotWord].find((each) => each.length * 6.2 < width);
    shapes.push(box("snapshot", leftOf(0), 0, width, heightPx));
    shapes.push(text("covers", leftOf(0) + width / 2, middle, fitting ?? "▤"));
  }
  columns.forEach((index, i) => {
    if (i < covered) return;
    if (index === 0) {
      shapes.push(text("index", middleOf(i), middle, log.last > (columns[i - 1] ?? 0) ? "…" : ""));
      return;
    }
    if (index > log.last) {
      shapes.push(path("empty", `M${middleOf(i)} ${middle}h0`));
      return;
    }
    const { term, command = "" } = log.knownAt(index) ?? {};
    const className = `${index <= log.committed ? "committed" : "pending"} ${toHueClass(term)}`;
    const digits = term === undefined ? "" : term > 999 ? `…${term % 100}` : String(term);
    const cell = box(className, leftOf(i), 0, widthPx - 3, heightPx);
    // A shape's third element is its tooltip.
    if (command !== "") cell[2] = shownLine(brief(command, 130));
    shapes.push(cell, text(className, middleOf(i), middle, digits));
  });
  return shapes;
}

function describeRow(animation: RunAnimation, id: number, log: LogRow): string {
  const { index, snapshot, committed } = logWordsOf(animation);
  const { isApplied, isInferred, last } = log;
  const has = `${animation.name(id)} ${isInferred ? "seems to have" : "has"}`;
  if (last === 0) return `${has} ${isApplied ? "applied nothing" : "an empty log"}`;
  const command = log.knownAt(last)?.command;
  return [
    `${has} ${isApplied ? "applied" : "a log"} up to ${index} ${last}`,
    ...(isApplied ? [] : [`${committed} up to ${Math.min(last, log.committed)}`]),
    ...(log.snapshot > 0 ? [`${snapshot} up to ${log.snapshot}`] : []),
    ...(command ? [`last command ${brief(command)}`] : []),
  ].join(", ");
}
