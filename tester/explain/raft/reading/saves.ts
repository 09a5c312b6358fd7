import type { EventOf, NodeId } from "../../../engine/trace/event";
import { parseJson } from "../../../engine/trace/json-text";
import type { SavedState } from "../saved-state";
import { entryOf, entryShapeOf, isSupported, type EntryShape } from "./entries";
import { MOST, type Evidence } from "./evidence";
import type { Ids } from "./ids";
import { isInteger, listOf, listPaths, nameAt, scalarPaths, scalarsIn, valueAt } from "./json";
import { LIKE_TERM, sole, withoutEntryTerms } from "./names";
import {
  BASE,
  EARLY,
  isBeforeFirstCut,
  IndexMapper,
  shiftIn,
  type Misplaced,
  type IndexOffset,
  type SaveSample,
} from "./log-offset";

/** The approximate number of saves to sample, spread evenly over the run. */
const SAMPLES = 200;

const OWN_TERM = /^(current_?term|term)$/i;
const OTHER_TERM = /last|snap|incl|base|prev|log/i;
const VOTE = /vote|voting/i;
const LOG = /^(log|logs|entries|log_?entries)$/i;
const START = /(incl|snap|base|first|start).*(index|idx)$|(base|offset|start)$/i;
const BASE_TERM = /(incl|snap|base|last|offset|start).*term/i;

/** The layout of a program's saved states. */
interface SaveShape {
  term: string;
  /** The path of the vote. It is undefined if no vote is saved, and `"?"` if an unidentified field may be the vote. */
  vote: string | undefined;
  /** Absent if the run has no commands, in which case every log is empty. */
  log?: LogShape | undefined;
}

interface LogShape {
  path: string;
  entry: EntryShape;
  place: IndexOffset;
  /** Whether the first item is a dummy entry, either for index 0 or for the last index that a snapshot covers. */
  hasSentinel: boolean;
  baseTerm: string | undefined;
}

const UNKNOWN = "?";

function samplesOf(saves: readonly EventOf<"save">[], evidence: Evidence): SaveSample[] {
  const every = Math.ceil(saves.length / SAMPLES);
  return saves.flatMap(({ n, server, state }, i) => {
    if (i % every !== 0 && i < saves.length - 5) return [];
    const root = parseJson(state);
    return typeof root === "object" && root !== null ? [{ server, n, root, term: evidence.at(n).term }] : [];
  });
}

function termPathOf(samples: readonly SaveSample[]): string | undefined {
  const paths = scalarPaths(samples);
  const share = (path: string): number => {
    const known = samples.filter(({ term }) => term !== undefined);
    return known.filter(({ root, term }) => valueAt(root, path) === term).length / Math.max(1, known.length);
  };
  const named = withoutEntryTerms(paths).find((path) => OWN_TERM.test(nameAt(path)));
  if (named !== undefined) return named;
  const likely = paths.filter((path) => /term|epoch/i.test(nameAt(path)) && !OTHER_TERM.test(nameAt(path)));
  // A vote can equal the term by chance, as with server 1 in term 1, so choose the field that matches the term most
  // often.
  const most = Math.max(MOST, ...paths.map(share));
  const fitting = [...likely, ...paths].filter((path) => share(path) >= most);
  const varies = (path: string): boolean => new Set(samples.map(({ root }) => valueAt(root, path))).size > 1;
  return fitting.find(varies) ?? (new Set(fitting).size === 1 ? fitting[0] : undefined);
}

/** Returns the path of the list with the most commands, or else of one that is named like a log. */
function logPathOf(samples: readonly SaveSample[], evidence: Evidence): string | undefined {
  const hits = new Map<string, number>();
  for (const { root } of samples) {
    for (const path of listPaths(root)) {
      const isKnown = (item: unknown): boolean => Object.values(item ?? {}).some((value) => evidence.isCommand(value));
      hits.set(path, (hits.get(path) ?? 0) + (listOf(root, path) ?? []).filter(isKnown).length);
    }
  }
  const [best] = [...hits].sort((a, b) => b[1] - a[1]);
  if (best !== undefined && best[1] > 0) return best[0];
  return [...hits.keys()].find((path) => LOG.test(nameAt(path)));
}

function shapeOf(
  samples: readonly SaveSample[],
  evidence: Evidence,
  term: string | undefined,
  found: SampledEntries | undefined,
): SaveShape | undefined {
  const log = logShapeOf(samples, evidence, term, found);
  if (term === undefined || (log === undefined && evidence.hasCommands)) return undefined;
  const scalars = scalarPaths(samples);
  const named = scalars.find((path) => VOTE.test(nameAt(path)));
  const explained = [term, log?.place.path, log?.baseTerm];
  const isExplained = scalars.every((path) => explained.includes(path) || BASE.test(nameAt(path)));
  // A program may store its votes in a separate list, indexed by term.
  const hasMore = samples.some(({ root }) => listPaths(root).some((path) => path !== log?.path));
  return { term, vote: named ?? (isExplained && !hasMore ? undefined : UNKNOWN), log };
}

/** The log's entries in the sampled saves, before their indices are known. */
interface SampledEntries {
  path: string;
  isEverFilled: boolean;
  entry: EntryShape;
  placing: IndexMapper;
  /** The number to add to an item's position to get its log index, in saves from before the first snapshot. */
  add: number | undefined;
}

function entriesIn(samples: readonly SaveSample[], evidence: Evidence): SampledEntries | undefined {
  const path = logPathOf(samples, evidence);
  if (path === undefined) return undefined;
  const items = samples.flatMap(({ root }) => listOf(root, path) ?? []);
  const entry = entryShapeOf(items, evidence);
  if (entry === undefined) return undefined;
  const placing = new IndexMapper(samples, path, entry, evidence);
  return { path, isEverFilled: items.length > 0, entry, placing, add: placing.first() };
}

function logShapeOf(
  samples: readonly SaveSample[],
  evidence: Evidence,
  term: string | undefined,
  found: SampledEntries | undefined,
): LogShape | undefined {
  const place = found?.add === undefined ? undefined : found.placing.place(found.add);
  if (found?.add === undefined || place === undefined) return undefined;
  const { path, isEverFilled, entry, add } = found;
  const others = scalarPaths(samples).filter((each) => each !== term && !VOTE.test(nameAt(each)));
  const baseTerm = others.find((each) => BASE_TERM.test(each)) ?? sole(others.filter((each) => LIKE_TERM.test(each)));
  const hasSentinel = place.changesNumbering
    ? place.add === 0
    : add === 0 && isEverFilled && !dropsSentinel(samples, path, place, evidence);
  return { path, entry, place, hasSentinel, baseTerm };
}

/**
 * Whether compacted logs start right after the snapshot, which means that the first compaction removed the dummy entry.
 */
function dropsSentinel(
  samples: readonly SaveSample[],
  log: string,
  place: IndexOffset,
  { snapshots }: Evidence,
): boolean {
  const cut = samples.flatMap(({ root }) => {
    const list = listOf(root, log);
    const first = list === undefined ? 0 : shiftIn(root, list, place);
    return first > 0 ? [{ first, isEmpty: list!.length === 0 }] : [];
  });
  // Skip ambiguous logs: if snapshots end at both `first` and `first - 1`, a non-empty log fits either layout.
  const telling = cut.filter(({ first, isEmpty }) => isEmpty || !snapshots.has(first) || !snapshots.has(first - 1));
  const after = telling.filter(({ first }) => snapshots.has(first - 1));
  return after.length > 0 && after.length >= MOST * telling.length;
}

/** Whether a layout is plausible: no entry has term 0, and no log is compacted before the first command. */
function isPossible(
  samples: readonly SaveSample[],
  log: LogShape | undefined,
  { firstCommandAt, hasCommands }: Evidence,
): boolean {
  return samples.every(({ root, n }) => {
    const { base, entries } = (log && logIn(root, log)) ?? NO_LOG;
    return (base === 0 || n > firstCommandAt || !hasCommands) && entries.every(({ term }) => term > 0);
  });
}

/** Parses the states that the servers of one run save, whatever their fields are called. */
export class SavedStates {
  private readonly samples: readonly SaveSample[];
  private readonly shape: SaveShape | undefined;
  /** Whether we found the term and the log, but can't tell which indices the entries have. */
  readonly isUnplaced: boolean;
  readonly misplaced: Misplaced | undefined;
  private ids: Ids | undefined;

  constructor(saves: readonly EventOf<"save">[], evidence: Evidence) {
    const samples = (this.samples = samplesOf(saves, evidence));
    const [term, found] = [termPathOf(samples), entriesIn(samples, evidence)];
    const shape = shapeOf(samples, evidence, term, found);
    const log = shape?.log;
    const rows = log === undefined ? [] : samples.flatMap(({ root }) => logIn(root, log) ?? []);
    const placed = rows.map(({ base, entries }) => ({ first: base + 1, entries }));
    const telling = log?.place.path === undefined ? placed.slice(0, EARLY) : placed;
    this.shape = isSupported(telling, evidence) && isPossible(samples, log, evidence) ? shape : undefined;
    const isUnread = this.shape === undefined && found !== undefined;
    this.isUnplaced = isUnread && term !== undefined;
    this.misplaced = isUnread && found.add !== undefined ? found.placing.misplaced(found.add) : undefined;
  }

  /**
   * Enables reading votes.
   *
   * @param candidacies the states that servers saved when they started an election
   */
  learnVotes(candidacies: readonly { state: string; candidate: NodeId }[], ids: Ids): void {
    this.ids = ids;
    const { shape } = this;
    if (shape === undefined) return;
    const others = candidacies.filter(
      ({ state, candidate }) => (this.voteIn(parseJson(state)) ?? candidate) !== candidate,
    );
    // If candidates seem to vote for others, then saves and messages use different server IDs.
    if (2 * others.length > candidacies.length) shape.vote = UNKNOWN;
  }

  /** Whether a state isn't JSON, or has an unidentified number that may be a commit index of at least `index`. */
  mayTellCommit(state: string, index: number): boolean {
    const [{ shape }, root] = [this, parseJson(state)];
    if (root === undefined) return true;
    const known = [shape?.term, shape?.vote, shape?.log?.baseTerm, shape?.log?.place.path];
    // `index - 1` suffices, because the program may count from 0.
    return [...scalarsIn(root)].some(
      ([path, value]) => !known.includes(path) && isInteger(value) && value >= index - 1 && value > 0,
    );
  }

  /** Returns the numbers and flags of a state that `read` may ignore, although a restart can use them. */
  unreadNumbers(state: string): number[] {
    const { term, vote, log } = this.shape ?? {};
    const known = [term, vote, log?.place.path, log?.hasSentinel ? undefined : log?.baseTerm];
    const unread = [...scalarsIn(parseJson(state))].filter(([path]) => !known.includes(path));
    return unread.flatMap(([, value]) => (isInteger(value) || typeof value === "boolean" ? Number(value) : []));
  }

  /** Returns undefined if the state can't be read. */
  read(state: string): SavedState | undefined {
    const { shape } = this;
    const root = shape && parseJson(state);
    const term = shape && valueAt(root, shape.term);
    if (shape === undefined || !isInteger(term)) return undefined;
    const log = shape.log === undefined ? NO_LOG : logIn(root, shape.log);
    if (log === undefined || (log.base === 0 && this.hasMovedStart(root))) return undefined;
    return { term, votedFor: this.voteIn(root), ...log };
  }

  /**
   * Whether a number that may say where the log starts has changed since the first save, the one known to start at
   * index 1.
   */
  private hasMovedStart(root: unknown): boolean {
    return [...scalarsIn(this.samples[0].root)].some(
      ([path, first]) => START.test(path) && isInteger(first) && (valueAt(root, path) ?? first) !== first,
    );
  }

  private voteIn(root: unknown): NodeId | null | undefined {
    const { term, vote, log } = this.shape!;
    if (vote === UNKNOWN) return undefined;
    if (vote === undefined) return null;
    const value = valueAt(root, vote);
    // Another function may save the vote under another name.
    const known = [term, log?.place.path, log?.baseTerm];
    const mayBeVote = (path: string): boolean => !known.includes(path) && !OTHER_TERM.test(path);
    return value === undefined && [...scalarsIn(root).keys()].some(mayBeVote) ? undefined : this.ids?.nodeOf(value);
  }
}

type SavedLog = Omit<SavedState, "term" | "votedFor">;

const NO_LOG: SavedLog = { entries: [], base: 0, baseTerm: 0 };

function logIn(root: unknown, { path, entry, place, hasSentinel, baseTerm }: LogShape): SavedLog | undefined {
  const list = listOf(root, path);
  if (list === undefined) return undefined;
  const first = shiftIn(root, list, place);
  const isStanding = hasSentinel && list.length > 0 && !isBeforeFirstCut(root, list, place);
  const entries = list.slice(isStanding ? 1 : Math.max(0, 1 - first)).map((item) => entryOf(item, entry));
  if (!entries.every((each) => each !== undefined)) return undefined;
  const base = Math.max(0, isStanding ? first : first - 1);
  const sentinel = isStanding ? entryOf(list[0], entry)?.term : undefined;
  const termBefore = base === 0 ? 0 : termInUse(sentinel, valueAt(root, baseTerm ?? UNKNOWN));
  return isInteger(termBefore) ? { entries, base, baseTerm: termBefore } : undefined;
}

/** Returns the snapshot's term. A program that keeps it in a separate field may leave the dummy entry's term at 0. */
function termInUse(ofSentinel: number | undefined, ofField: unknown): unknown {
  return ofSentinel === undefined || (ofSentinel === 0 && isInteger(ofField)) ? ofField : ofSentinel;
}
