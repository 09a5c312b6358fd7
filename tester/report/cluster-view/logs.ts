/** Draws the servers' logs one below the other, with one column for each index. */
import { OF_THE_INTERFACE } from "../../engine/trace/numbers";
import type { Progress } from "../../explain/picture";
import type { Film } from "./film";
import type { LogRow, ServerLook } from "./moment";
import { box, clipped, hued, path, text, type Emphasis, type Shape, type Sprite } from "./sprite";

const NAME_PX = 50;
const ROW_PX = 29;
const CELL = { widthPx: 32, heightPx: 23 };
const HEAD_PX = 22;
/** So many entries before the end of the shortest log are searched for the first conflict. */
const CONFLICT_MAX = 500;

/** The words for what a log shows. */
export function logWordsOf({ picture }: Film) {
  return {
    ...(picture.numbers ?? OF_THE_INTERFACE),
    snapshot: "snapshot",
    committed: "committed",
    ...picture.logWords,
  };
}

/** The first index at which two logs have entries of different terms. */
function firstConflict(logs: readonly LogRow[]): number | undefined {
  const ends = logs.map(({ last }) => last);
  const from = Math.max(1, Math.min(...ends) - CONFLICT_MAX);
  for (let index = from; index <= Math.min(Math.max(...ends), from + 2 * CONFLICT_MAX); index++) {
    const terms = logs.flatMap((log) => (index > log.last ? [] : (log.knownAt(index)?.term ?? [])));
    if (terms.some((term) => term !== terms[0])) return index;
  }
  return undefined;
}

/** The indices that get a column; 0 stands for some that are left out. Long logs show the parts where they differ. */
export function columnsOf(logs: readonly LogRow[], most: number, meant?: number): number[] {
  // One column more than the longest log needs shows where that ends.
  const last = Math.max(meant ?? 0, ...logs.map((log) => log.last + 1));
  if (last <= most) return Array.from({ length: most }, (_, i) => i + 1);
  const ends = logs.flatMap((log) => [log.last, Math.min(log.last, log.committed)]);
  const anchors = [meant ?? last, last, firstConflict(logs) ?? last, ...ends].filter((index) => index > 0);
  const withGaps = (indices: Iterable<number>): number[] =>
    [...indices].sort((a, b) => a - b).flatMap((at, i, all) => (at > (all[i - 1] ?? 0) + 1 ? [0, at] : [at]));
  const chosen = new Set<number>();
  for (let distance = 0; distance < most; distance++) {
    for (const index of anchors.flatMap((anchor) => [anchor - distance, anchor + distance])) {
      if (index >= 1 && index <= last && !chosen.has(index) && withGaps(new Set([...chosen, index])).length <= most)
        chosen.add(index);
    }
    if (withGaps(chosen).length === most) break;
  }
  return withGaps(chosen);
}

export function logsHeight(rows: number): number {
  return HEAD_PX + rows * ROW_PX;
}

/** Draws the logs of one group from a height downwards. */
export function logSprites(
  film: Film,
  servers: readonly ServerLook[],
  { left, top, width, name }: { left: number; top: number; width: number; name: string },
  emphasis: Emphasis | undefined,
): Sprite[] {
  const most = Math.max(4, Math.floor((width - NAME_PX) / CELL.widthPx));
  const isMeant = servers.some(({ id }) => emphasis?.nodes.includes(id));
  const meant = isMeant ? emphasis?.index : undefined;
  const logs = servers.map(({ log }) => log);
  const columns = columnsOf(logs, most, meant);
  const x = left + (width - NAME_PX - most * CELL.widthPx) / 2;
  const words = logWordsOf(film);
  const head = columns.map((index, i) => {
    const className = index === meant ? "index meant" : "index";
    return text(className, middleOf(i), 12, index === 0 ? "…" : index > 9_999 ? `…${index % 100}` : String(index));
  });
  const heading = text(
    "row",
    0,
    12,
    clipped(name, 11, NAME_PX) || (logs.every(({ isApplied }) => isApplied) ? "applied" : "log"),
  );
  const rows = servers.map(({ id, isUp, role, log, progress }, i): Sprite => {
    const name = isUp && role === "leader" ? `${film.name(id)} ★` : film.name(id);
    const shapes = [text("name row", 0, CELL.heightPx / 2, name), ...cellsOf(log, columns, words.snapshot)];
    if (progress !== undefined) shapes.push(...progressOf(progress, columns));
    if (meant !== undefined && emphasis!.nodes.includes(id)) {
      const className = emphasis!.isBad ? "halo bad" : "halo";
      shapes.push(box(className, leftOf(columns.indexOf(meant)) - 2, -2, CELL.widthPx + 1, CELL.heightPx + 4, 6));
    }
    const className = isUp ? "entries" : "entries down";
    return { key: `log ${id}`, x, y: top + HEAD_PX + i * ROW_PX, className, shapes, label: rowLabel(film, id, log) };
  });
  return [{ key: `indices ${servers[0]?.id}`, x, y: top, className: "entries", shapes: [heading, ...head] }, ...rows];
}

/** The leader's nextIndex for a server is a triangle below that entry, and its matchIndex a dot at that entry's end. */
function progressOf({ next, match }: Progress, columns: readonly number[]): Shape[] {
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

function cellsOf(log: LogRow, columns: readonly number[], snapshotWord: string): Shape[] {
  const { widthPx, heightPx } = CELL;
  const middle = heightPx / 2;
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
    if (index === 0)
      return void shapes.push(text("index", middleOf(i), middle, log.last > (columns[i - 1] ?? 0) ? "…" : ""));
    if (index > log.last) return void shapes.push(path("empty", `M${middleOf(i)} ${middle}h0`));
    const { term, command = "" } = log.knownAt(index) ?? {};
    const className = `${index <= log.committed ? "committed" : "pending"} ${hued(term)}`;
    const digits = term === undefined ? "" : term > 999 ? `…${term % 100}` : String(term);
    const cell = box(className, leftOf(i), 0, widthPx - 3, heightPx);
    if (command !== "") cell[2] = clipped(command, 11, 800);
    shapes.push(cell, text(className, middleOf(i), middle, digits));
  });
  return shapes;
}

function rowLabel(film: Film, id: number, log: LogRow): string {
  const { index, snapshot, committed } = logWordsOf(film);
  const { isApplied, last } = log;
  if (last === 0) return `${film.name(id)} has ${isApplied ? "applied nothing" : "an empty log"}`;
  const command = log.knownAt(last)?.command;
  return [
    `${film.name(id)} ${isApplied ? "has applied" : "has a log"} up to ${index} ${last}`,
    ...(isApplied ? [] : [`${committed} up to ${Math.min(last, log.committed)}`]),
    ...(log.snapshot > 0 ? [`${snapshot} up to ${log.snapshot}`] : []),
    ...(command ? [`last command ${clipped(command, 11, 400)}`] : []),
  ].join(", ");
}
