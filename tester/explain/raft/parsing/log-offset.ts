/**
 * Part of parsing a student's saved Raft state for the diagnosis. It infers the log index of each item in a saved log,
 * from the indices that the run shows for its commands. For example, the item at position 0 may be a dummy entry, index
 * 1, or the entry after `lastIncludedIndex`.
 *
 * A shift is the number to add to an item's position to get its log index. `root` is a parsed save, and a path names a
 * field in it. A keyed log is an object or a map with explicit positions, rather than an array. A sentinel is a dummy
 * first entry. `evidence` knows the true indices of commands and snapshots.
 */
import type { NodeId } from "../../../engine/trace/event";
import { maxBy } from "../../search-lists";
import { commandOf, parseEntry, inferShift, type EntryShape } from "./entries";
import { MIN_SHARE, type Evidence } from "./evidence";
import { mostCommon, isInteger, isObject, listUnder, nameAt, scalarsIn, valueAt, type Fields, type List } from "./json";

/**
 * The number of early saves used to find where an uncompacted log starts. A buggy program may misplace entries later.
 */
export const EARLY_SAVES = 20;

/** Matches the most common names for the last index of a snapshot. */
export const SNAPSHOT_INDEX_NAME = /^(last_?included_?index|snapshot_?(last_?)?index)$/i;
/** A path with this prefix refers to a field of the log's first item. */
const FIRST_ITEM_PREFIX = "^";

/** One save, used to infer the layout of saved states. */
export interface SaveSample {
  server: NodeId;
  root: unknown;
  n: number;
  /** The server's term after the turn. */
  term: number | undefined;
}

/**
 * How to convert an item's position to its log index: position + `add` + the number at `path`, if there is a path. A
 * state without that number was saved before the first snapshot, so its items use the shift of an uncompacted log,
 * which is the third field.
 */
export interface IndexOffset {
  path?: string;
  add: number;
  uncompactedShift: number;
  /**
   * Set if the log has a dummy first item only before its first compaction, or only after it. The shift of an
   * uncompacted log then also applies while the number at `path` is 0.
   */
  changesNumbering?: true;
}

/** Returns the integer at a path in the state, or in the log's first item. */
function numberAt(root: unknown, list: List, path: string): number | undefined {
  const isInFirst = path.startsWith(FIRST_ITEM_PREFIX);
  const value = isInFirst ? valueAt(list.items[0]?.[1], path.slice(1)) : valueAt(root, path);
  return isInteger(value) ? value : undefined;
}

/** Whether an item is a dummy entry. We recognize one by its term of 0, which no real entry can have. */
function isDummy(item: unknown, entry: EntryShape): boolean {
  return (parseEntry(item, entry)?.term ?? 0) === 0;
}

/** Returns the number to add to a position to get its log index. */
export function shiftIn(root: unknown, list: List, offset: IndexOffset): number {
  const { path, add, uncompactedShift } = offset;
  const savedOffset = path === undefined ? undefined : numberAt(root, list, path);
  return savedOffset === undefined || isBeforeFirstCompaction(root, list, offset)
    ? uncompactedShift
    : add + savedOffset;
}

/** Whether the program's numbering changes at the first compaction, and this log hasn't been compacted yet. */
export function isBeforeFirstCompaction(root: unknown, list: List, { path, changesNumbering }: IndexOffset): boolean {
  return changesNumbering === true && (numberAt(root, list, path!) ?? 0) <= 0;
}

/** A saved log whose first command has a different index than the saved state implies. */
export interface Misplaced {
  server: NodeId;
  /** The index of the first command, and the last index that the state says its snapshot covers. */
  first: number;
  base: number;
}

/** Infers the mapping from positions in a saved log to log indices. */
export class IndexMapper {
  /** The log of each sampled save. `shift` is the one that its known commands show, or undefined if it has none. */
  private readonly logs: { sample: SaveSample; list: List; shift: number | undefined }[];

  constructor(
    samples: readonly SaveSample[],
    readonly path: string,
    readonly entry: EntryShape,
    private readonly evidence: Evidence,
  ) {
    this.logs = samples.flatMap((sample) => {
      const list = listUnder(sample.root, path);
      return list === undefined ? [] : [{ sample, list, shift: inferShift(list, entry, evidence) }];
    });
  }

  /**
   * Returns the log index of position 0 before the first snapshot, usually 0 or 1, or undefined if the saves disagree.
   */
  first(): number | undefined {
    const early = this.logs.filter(({ sample }) => this.evidence.isBeforeSnapshots(sample.n));
    const shifts = early.flatMap(({ shift }) => shift ?? []);
    const proven = mostCommon(shifts.slice(0, EARLY_SAVES));
    if (proven !== undefined) return proven.share >= MIN_SHARE ? proven.value : undefined;
    const filled = early.find(({ list }) => list.items.length > 0);
    return filled !== undefined && !filled.list.isKeyed && isDummy(filled.list.items[0][1], this.entry) ? 0 : 1;
  }

  /**
   * Returns the mapping for the whole run. With snapshots, it looks for a saved number that tracks the start of the
   * log.
   */
  place(initialShift: number): IndexOffset | undefined {
    const isKeyed = this.logs.every(({ list }) => list.isKeyed);
    const hasSnapshot = ({ sample }: (typeof this.logs)[0]) => this.evidence.hasSnapshot(sample.server, sample.n);
    // A keyed log keeps its positions when it is compacted, and without snapshots nothing moves.
    if (isKeyed || !this.logs.some(hasSnapshot)) return { add: initialShift, uncompactedShift: initialShift };
    const proven = this.logs.filter(({ shift }) => shift !== undefined);
    const movedLogs = proven.filter(({ shift }) => shift !== initialShift);
    const paths = [...new Set(this.logs.flatMap(({ sample, list }) => pathsOfNumbers(sample.root, list)))];
    const isTerm = (path: string) => path === FIRST_ITEM_PREFIX + this.entry.term;
    const usual = paths.find((path) => SNAPSHOT_INDEX_NAME.test(nameAt(path)));
    const snapshotIndexPath = usual ?? paths.find((path) => this.tracksSnapshotIndex(path));
    if (snapshotIndexPath !== undefined && this.changesNumbering(snapshotIndexPath, initialShift))
      return { path: snapshotIndexPath, add: 1 - initialShift, uncompactedShift: initialShift, changesNumbering: true };
    // Otherwise, look for a saved number that differs from the shift by a constant, and prefer one with the usual name.
    const fitting =
      movedLogs.length === 0 ? [] : paths.flatMap((path) => (isTerm(path) ? [] : (this.fitOf(path, proven) ?? [])));
    const best = fitting.find(({ path }) => path === usual) ?? maxBy(fitting, ({ share }) => share);
    if (best !== undefined) return { path: best.path, add: best.add, uncompactedShift: initialShift };
    // Otherwise, the entries may store their own indices, so that the first entry says where the log starts.
    const indexField = this.logs.every(({ list }) => list.items.length > 0) ? this.findIndexField() : undefined;
    if (indexField !== undefined)
      return { path: FIRST_ITEM_PREFIX + indexField, add: 0, uncompactedShift: initialShift };
    const isUncompacted = movedLogs.length === 0 && proven.some(hasSnapshot);
    // If a snapshot index advances but the log doesn't seem to be compacted, we can't tell where the log starts.
    if (isUncompacted)
      return snapshotIndexPath === undefined ? { add: initialShift, uncompactedShift: initialShift } : undefined;
    return snapshotIndexPath === undefined
      ? undefined
      : { path: snapshotIndexPath, add: initialShift, uncompactedShift: initialShift };
  }

  /** Returns the first compacted log whose start disagrees with a saved field such as lastIncludedIndex. */
  findMisplaced(): Misplaced | undefined {
    const add = this.first();
    if (add === undefined) return undefined;
    for (const { sample, list, shift } of this.logs) {
      const path = pathsOfNumbers(sample.root, list).find((each) => SNAPSHOT_INDEX_NAME.test(nameAt(each)));
      const base = path === undefined ? undefined : numberAt(sample.root, list, path);
      if (!base || shift === undefined || shift === add || shift === base + add) continue;
      if (!this.evidence.snapshots.has(base)) continue;
      return { server: sample.server, first: shift + 1 - add, base };
    }
    return undefined;
  }

  /** Whether the number at `path` is the term of the entry just before the log, wherever that term is known. */
  isTermBefore(path: string, place: IndexOffset): boolean {
    const matches = this.logs.flatMap(({ sample: { root }, list }) => {
      const first = (list.items[0]?.[0] ?? 0) + shiftIn(root, list, place);
      return first < 2 ? [] : (this.evidence.hasTerm(first - 1, valueAt(root, path)) ?? []);
    });
    return matches.length > 0 && !matches.includes(false);
  }

  /** Whether the first item is a dummy entry, either for index 0 or for the last index that a snapshot covers. */
  hasSentinel(place: IndexOffset): boolean {
    if (place.changesNumbering) return place.add === 0;
    return place.uncompactedShift === 0 && this.beginsWithSentinel() && !this.dropsSentinel(place);
  }

  /**
   * Whether the log starts with a dummy entry, for programs that store each entry at its log index. After a compaction,
   * a keyed log may start with the snapshot's last entry, which acts as the dummy, or with the entry after it.
   */
  private beginsWithSentinel(): boolean {
    const { snapshots } = this.evidence;
    // Only a keyed log can start at a position above 0.
    const firsts = this.logs.flatMap(({ list }) => list.items[0]?.[0] ?? []);
    const compacted = snapshots.size === 0 ? [] : firsts.filter((first) => first > 0);
    if (compacted.length > 0)
      return compacted.filter((first) => snapshots.has(first)).length >= MIN_SHARE * compacted.length;
    return firsts.includes(0);
  }

  /** Whether compacted logs start right after the snapshot, because the first compaction removed the dummy entry. */
  private dropsSentinel(place: IndexOffset): boolean {
    const { snapshots } = this.evidence;
    const unambiguousStarts = this.logs.flatMap(({ sample, list }) => {
      const first = list.isKeyed ? 0 : shiftIn(sample.root, list, place);
      // If one snapshot ends at this index and another just before it, a log with entries fits either layout.
      const isAmbiguous = list.items.length > 0 && snapshots.has(first) && snapshots.has(first - 1);
      return first > 0 && !isAmbiguous ? first : [];
    });
    const after = unambiguousStarts.filter((first) => snapshots.has(first - 1));
    return after.length > 0 && after.length >= MIN_SHARE * unambiguousStarts.length;
  }

  /**
   * Whether the first compaction removes or adds a dummy first item. Compacting at the wrong index looks the same at
   * first, but then the entries that are appended later don't line up with the earlier ones.
   */
  private changesNumbering(path: string, add: number): boolean {
    if (add !== 0 && add !== 1) return false;
    const compacted = this.logs.flatMap(({ sample: { root, server }, list }) => {
      const base = numberAt(root, list, path) ?? 0;
      if (base <= 0) return [];
      const fits = list.items.map(([position, item]) => {
        const index = this.evidence.indexOf(commandOf(item, this.entry));
        return index === undefined ? undefined : index === base + position + 1 - add;
      });
      return [{ log: `${server} ${base}`, fits }];
    });
    const lengthAtFirst = (log: string) => compacted.find((each) => each.log === log)!.fits.length;
    const hasGrown = compacted.some(({ log, fits }) => fits.includes(true, lengthAtFirst(log)));
    return hasGrown && !compacted.some(({ fits }) => fits.includes(false));
  }

  /** Whether the field is named like an index, and is always 0 or the last index of some snapshot. */
  private tracksSnapshotIndex(path: string): boolean {
    const savedEnds = this.logs.flatMap(({ sample, list }) => numberAt(sample.root, list, path) || []);
    return (
      /index|idx|base|snap|incl/i.test(path) &&
      savedEnds.length > 0 &&
      savedEnds.every((end) => this.evidence.snapshots.has(end))
    );
  }

  /** Returns the field in which entries store their own index, if there is one. */
  private findIndexField(): string | undefined {
    const indexed = this.logs.flatMap(({ list }) => {
      return list.items.flatMap(([, item]) => {
        const index = isObject(item) ? this.evidence.indexOf(commandOf(item, this.entry)) : undefined;
        return index === undefined ? [] : [{ index, item: item as Fields }];
      });
    });
    if (new Set(indexed.map(({ index }) => index)).size < 2) return undefined;
    return Object.keys(indexed[0].item).find((name) => indexed.every(({ index, item }) => item[name] === index));
  }

  /**
   * Tests whether the number at `path` tracks the log's start. It must match two different starts, to rule out a
   * constant.
   */
  private fitOf(path: string, proven: typeof this.logs): { path: string; add: number; share: number } | undefined {
    const differences = proven.map(({ sample, list, shift }) => shift! - (numberAt(sample.root, list, path) ?? NaN));
    const best = mostCommon(differences);
    if (best === undefined || Number.isNaN(best.value) || best.share < MIN_SHARE) return undefined;
    const explained = new Set(proven.flatMap(({ shift }, i) => (differences[i] === best.value ? [shift] : [])));
    return explained.size > 1 ? { path, add: best.value, share: best.share } : undefined;
  }
}

function pathsOfNumbers(root: unknown, { items }: List): string[] {
  const first = items[0]?.[1];
  const inFirst = isObject(first) ? [...scalarsIn(first).keys()].map((name) => FIRST_ITEM_PREFIX + name) : [];
  return [...scalarsIn(root).keys(), ...inFirst];
}
