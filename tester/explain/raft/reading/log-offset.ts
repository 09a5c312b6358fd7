/** Finds out at which index each item of a saved log stands, by the commands that the run shows there. */
import type { NodeId } from "../../../engine/trace/event";
import { commandOf, entryOf, shiftOf, type EntryShape } from "./entries";
import { MOST, type Evidence } from "./evidence";
import { commonest, isInteger, isObject, listOf, nameAt, scalarsIn, valueAt, type Fields, type List } from "./json";

/** As long as no log is cut, the first ones show where all begin: a wrong program may put entries elsewhere later. */
export const EARLY = 20;

/** The names that most programs give to the last index of their snapshot. */
export const BASE = /^(last_?included_?index|snapshot_?(last_?)?index)$/i;
/** Marks a field of the log's first item among the paths of numbers. */
const IN_FIRST = "^";

/** One save, as far as shapes are learned from it. */
export interface Sample {
  server: NodeId;
  root: unknown;
  /** Number of the event. */
  n: number;
  /** The server's term after the turn. */
  term: number | undefined;
}

/**
 * Which index an item of the log has: its position, plus `add`, plus the number at `path` if there is one. A state that
 * lacks this number was saved before the first snapshot: then `whole` is added.
 */
export interface Place {
  path?: string;
  add: number;
  whole: number;
  /** Only a whole log has an item before its first entry, or only a cut one. So `whole` also holds while the number is 0. */
  isCountedAnew?: true;
}

/** The number at a path, or in the log's first item. */
function numberAt(root: unknown, list: List, path: string): number | undefined {
  const isInFirst = path.startsWith(IN_FIRST);
  const value = isInFirst ? valueAt(list.items[0]?.[1], path.slice(1)) : valueAt(root, path);
  return isInteger(value) ? value : undefined;
}

/** Whether an item stands for nothing: no leader's term is 0. */
function isBlank(item: unknown, entry: EntryShape): boolean {
  return (entryOf(item, entry)?.term ?? 0) === 0;
}

/** What to add to a position for its index. */
export function shiftIn(root: unknown, list: List, place: Place): number {
  const { path, add, whole } = place;
  const told = path === undefined ? undefined : numberAt(root, list, path);
  return told === undefined || isBeforeFirstCut(root, list, place) ? whole : add + told;
}

/** Whether a log that is counted anew after its first cut is still whole. */
export function isBeforeFirstCut(root: unknown, list: List, { path, isCountedAnew }: Place): boolean {
  return isCountedAnew === true && (numberAt(root, list, path!) ?? 0) <= 0;
}

/** A saved log whose first command stands at another index than its state says. */
export interface Misplaced {
  server: NodeId;
  /** The index of that command, and the last index that the state says to be covered by its snapshot. */
  first: number;
  base: number;
}

/** Finds out which index an item of the log has. */
export class Placing {
  private readonly known: { sample: Sample; list: List; shift: number | undefined }[];

  constructor(
    samples: readonly Sample[],
    log: string,
    private readonly entry: EntryShape,
    private readonly evidence: Evidence,
  ) {
    this.known = samples.flatMap((sample) => {
      const list = listOf(sample.root, log);
      return list === undefined ? [] : [{ sample, list, shift: shiftOf(list, entry, evidence) }];
    });
  }

  /** What to add to a position while there is no snapshot. */
  first(): number | undefined {
    const early = this.known.filter(({ sample }) => this.evidence.isBeforeSnapshots(sample.n));
    const shifts = early.flatMap(({ shift }) => (shift === undefined ? [] : [shift]));
    const proven = commonest(shifts.slice(0, EARLY));
    if (proven !== undefined) return proven.share >= MOST ? proven.value : undefined;
    const filled = early.find(({ list }) => list.items.length > 0);
    return filled !== undefined && !filled.list.isKeyed && isBlank(filled.list.items[0][1], this.entry) ? 0 : 1;
  }

  /** With snapshots: a number that moves as the log does. */
  place(add: number): Place | undefined {
    const isKeyed = this.known.every(({ list }) => list.isKeyed);
    const hasSnapshot = ({ sample }: (typeof this.known)[0]): boolean =>
      this.evidence.hasSnapshot(sample.server, sample.n);
    if (isKeyed || !this.known.some(hasSnapshot)) return { add, whole: add };
    const proven = this.known.filter(({ shift }) => shift !== undefined);
    const moved = proven.filter(({ shift }) => shift !== add);
    const paths = [...new Set(this.known.flatMap(({ sample, list }) => pathsOfNumbers(sample.root, list)))];
    const isTerm = (path: string): boolean => path === IN_FIRST + this.entry.term;
    const usual = paths.find((path) => BASE.test(nameAt(path)));
    const named = usual ?? paths.find((path) => this.isCovered(path));
    if (named !== undefined && this.isCountedAnew(named, add))
      return { path: named, add: 1 - add, whole: add, isCountedAnew: true };
    const fitting =
      moved.length === 0 ? [] : paths.flatMap((path) => (isTerm(path) ? [] : (this.fitOf(path, proven) ?? [])));
    const best = fitting.find(({ path }) => path === usual) ?? fitting.sort((a, b) => b.share - a.share)[0];
    if (best !== undefined) return { path: best.path, add: best.add, whole: add };
    const own = this.known.every(({ list }) => list.items.length > 0) ? this.ownIndex() : undefined;
    if (own !== undefined) return { path: IN_FIRST + own, add: 0, whole: add };
    const isUncut = moved.length === 0 && proven.some(hasSnapshot);
    // A number that moves as if the log were cut says that nobody knows where it begins.
    if (isUncut) return named === undefined ? { add, whole: add } : undefined;
    return named === undefined ? undefined : { path: named, add, whole: add };
  }

  /** The first log that was cut at a snapshot, and begins at another index than the number of the usual name says. */
  misplaced(add: number): Misplaced | undefined {
    for (const { sample, list, shift } of this.known) {
      const path = pathsOfNumbers(sample.root, list).find((each) => BASE.test(nameAt(each)));
      const base = path === undefined ? undefined : numberAt(sample.root, list, path);
      if (!base || shift === undefined || shift === add || shift === base + add) continue;
      return { server: sample.server, first: shift + 1 - add, base };
    }
    return undefined;
  }

  /**
   * Whether cut logs lack the item that stands before the entries of a whole one, or have one that a whole log lacks. A cut at
   * the wrong place looks the same at first. But then the entries that come later don't fit those before them.
   */
  private isCountedAnew(path: string, add: number): boolean {
    if (add !== 0 && add !== 1) return false;
    const cut = this.known.flatMap(({ sample: { root, server }, list }) => {
      const base = numberAt(root, list, path) ?? 0;
      if (base <= 0) return [];
      const fits = list.items.map(([position, item]) => {
        const index = this.evidence.indexOf(commandOf(item, this.entry));
        return index === undefined ? undefined : index === base + position + 1 - add;
      });
      return [{ log: `${server} ${base}`, fits }];
    });
    const lengthAtFirst = (log: string): number => cut.find((each) => each.log === log)!.fits.length;
    const hasGrown = cut.some(({ log, fits }) => fits.includes(true, lengthAtFirst(log)));
    return hasGrown && !cut.some(({ fits }) => fits.includes(false));
  }

  /** Whether a number of that name is always 0 or the end of some snapshot. */
  private isCovered(path: string): boolean {
    const told = this.known.flatMap(({ sample, list }) => numberAt(sample.root, list, path) || []);
    return (
      /index|idx|base|snap|incl/i.test(path) && told.length > 0 && told.every((end) => this.evidence.snapshots.has(end))
    );
  }

  /** The field in which entries carry their own index. */
  private ownIndex(): string | undefined {
    const told = this.known.flatMap(({ list }) => {
      return list.items.flatMap(([, item]) => {
        const index = isObject(item) ? this.evidence.indexOf(commandOf(item, this.entry)) : undefined;
        return index === undefined ? [] : [{ index, item: item as Fields }];
      });
    });
    if (new Set(told.map(({ index }) => index)).size < 2) return undefined;
    return Object.keys(told[0].item).find((name) => told.every(({ index, item }) => item[name] === index));
  }

  /** It must explain both a log that was cut and one that wasn't: a number that never changes explains one of them. */
  private fitOf(path: string, proven: typeof this.known): { path: string; add: number; share: number } | undefined {
    const differences = proven.map(({ sample, list, shift }) => shift! - (numberAt(sample.root, list, path) ?? NaN));
    const best = commonest(differences);
    if (best === undefined || Number.isNaN(best.value) || best.share < MOST) return undefined;
    const explained = new Set(proven.flatMap(({ shift }, i) => (differences[i] === best.value ? [shift] : [])));
    return explained.size > 1 ? { path, add: best.value, share: best.share } : undefined;
  }
}

function pathsOfNumbers(root: unknown, { items }: List): string[] {
  const first = items[0]?.[1];
  const inFirst = isObject(first) ? [...scalarsIn(first).keys()].map((name) => IN_FIRST + name) : [];
  return [...scalarsIn(root).keys(), ...inFirst];
}
