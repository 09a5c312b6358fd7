/**
 * Parses the states that a student's Raft servers save, for the diagnosis. The format is the student's own, so this
 * file infers from a sample of the run's saves which fields hold the term, the vote, the log and the snapshot's index.
 *
 * A path, such as `log.base`, names a field of a parsed save (`root`). `evidence` holds what the tester saw for itself:
 * each server's real term, and the indices of commands and snapshots. A log's `base` is the last index that its
 * snapshot covers.
 */
import { parseJson } from "../../../engine/trace/json-text";
import type { EventOf, NodeId } from "../../../engine/trace/event";
import { fromBase64 } from "../../../base/text/base64";
import { maxBy } from "../../search-lists";
import type { SavedState } from "../saved-state";
import { parseEntry, inferEntryShape, isSupported, type EntryShape } from "./entries";
import { MIN_SHARE, type Evidence } from "./evidence";
import type { Ids } from "./ids";
import {
  isInteger,
  isObject,
  listUnder,
  listsIn,
  nameAt,
  scalarPaths,
  scalarsIn,
  valueAt,
  varies,
  type List,
} from "./json";
import { parseLines } from "./saved-text";
import { namedLikeTerm, withoutEntryTerms } from "./message-forms";
import {
  SNAPSHOT_INDEX_NAME,
  EARLY_SAVES,
  isBeforeFirstCompaction,
  IndexMapper,
  shiftIn,
  type Misplaced,
  type IndexOffset,
  type SaveSample,
} from "./log-offset";

/** The approximate number of saves to sample, spread evenly over the run. */
const SAMPLES = 200;

const OWN_TERM_NAME = /^(current_?term|term)$/i;
const OTHER_TERM_NAME = /last|snap|incl|base|prev|log/i;
const VOTE_NAME = /vote|voting/i;
const LOG_NAME = /^(log|logs|entries|log_?entries)$/i;
const LOG_START_NAME = /(incl|snap|base|first|start).*(index|idx)$|(base|offset|start)$/i;
const BASE_TERM_NAME = /(incl|snap|base|last|offset|start).*term/i;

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
  /**
   * How to convert an item's position in the list to its log index. Its `path` is the saved number that says where a
   * compacted log starts.
   */
  place: IndexOffset;
  /** Whether the first item is a dummy entry, either for index 0 or for the last index that a snapshot covers. */
  hasSentinel: boolean;
  /** The path of the term of the snapshot's last entry. */
  baseTerm: string | undefined;
}

const UNKNOWN_PATH = "?";

const BASE64 = /^(?:[A-Za-z0-9+/]{4})+(?:[A-Za-z0-9+/][AQgw]==|[A-Za-z0-9+/]{2}[AEIMQUYcgkosw048]=)?$/;

/**
 * Parses a saved state, which may be JSON or lines of text, optionally in base64. Its fields may themselves be JSON
 * strings.
 */
function parseState(state: string): unknown {
  const text = BASE64.test(state) ? new TextDecoder().decode(fromBase64(state)) : state;
  const root = parseJson(text) ?? parseLines(text);
  if (!isObject(root)) return root;
  const packed = Object.entries(root).filter(([, part]) => typeof part === "string" && /^[[{]/.test(part));
  const parts = packed.map(([name, part]) => [name, parseJson(part as string) ?? part] as const);
  return parts.length === 0 ? root : { ...root, ...Object.fromEntries(parts) };
}

function sampleSaves(saves: readonly EventOf<"save">[], evidence: Evidence): SaveSample[] {
  const stride = Math.ceil(saves.length / SAMPLES);
  return saves.flatMap(({ n, server, state }, i) => {
    if (i % stride !== 0 && i < saves.length - 5) return [];
    const root = parseState(state);
    return typeof root === "object" && root !== null ? [{ server, n, root, term: evidence.at(n).term }] : [];
  });
}

function inferTermPath(samples: readonly SaveSample[]): string | undefined {
  const paths = scalarPaths(samples);
  const share = (path: string) => {
    const known = samples.filter(({ term }) => term !== undefined);
    return known.filter(({ root, term }) => valueAt(root, path) === term).length / Math.max(1, known.length);
  };
  const named = withoutEntryTerms(paths).find((path) => OWN_TERM_NAME.test(nameAt(path)));
  if (named !== undefined) return named;
  const likely = paths.filter((path) => /term|epoch/i.test(nameAt(path)) && !OTHER_TERM_NAME.test(nameAt(path)));
  // A vote can equal the term by chance, as with server 1 in term 1, so choose the field that matches the term most
  // often.
  const most = Math.max(MIN_SHARE, ...paths.map(share));
  const fitting = [...likely, ...paths].filter((path) => share(path) >= most);
  const isVarying = (path: string) => varies(samples, ({ root }) => valueAt(root, path));
  return fitting.find(isVarying) ?? (new Set(fitting).size === 1 ? fitting[0] : undefined);
}

/** Returns the path of the list with the most commands, or else of one that is named like a log. */
function inferLogPath(samples: readonly SaveSample[], evidence: Evidence): string | undefined {
  const hits = new Map<string, number>();
  for (const { root } of samples) {
    for (const { path, items } of listsIn(root)) {
      const isKnown = ([, item]: readonly [number, unknown]) =>
        typeof item === "object" && item !== null && Object.values(item).some((value) => evidence.isCommand(value));
      hits.set(path, (hits.get(path) ?? 0) + items.filter(isKnown).length);
    }
  }
  const best = maxBy(hits, ([, count]) => count);
  if (best !== undefined && best[1] > 0) return best[0];
  return [...hits.keys()].find((path) => LOG_NAME.test(nameAt(path)));
}

function inferSaveShape(samples: readonly SaveSample[], term: string, log: LogShape | undefined): SaveShape {
  const scalars = scalarPaths(samples);
  const named = scalars.find((path) => VOTE_NAME.test(nameAt(path)));
  const explained = [term, log?.place.path, log?.baseTerm];
  const isExplained = scalars.every((path) => explained.includes(path) || SNAPSHOT_INDEX_NAME.test(nameAt(path)));
  // A program may store its votes in a separate list, indexed by term.
  const hasOtherLists = samples.some(({ root }) => listsIn(root).some(({ path }) => path !== log?.path));
  return { term, vote: named ?? (isExplained && !hasOtherLists ? undefined : UNKNOWN_PATH), log };
}

/** Finds the log's entries in the sampled saves, before their indices are known. */
function findEntries(samples: readonly SaveSample[], evidence: Evidence): IndexMapper | undefined {
  const path = inferLogPath(samples, evidence);
  if (path === undefined) return undefined;
  const entry = inferEntryShape(
    samples.flatMap(({ root }) => listUnder(root, path) ?? []),
    evidence,
  );
  return entry && new IndexMapper(samples, path, entry, evidence);
}

function inferLogShape(
  samples: readonly SaveSample[],
  term: string | undefined,
  mapper: IndexMapper,
): LogShape | undefined {
  const add = mapper.first();
  const place = add === undefined ? undefined : mapper.place(add);
  if (place === undefined) return undefined;
  const others = scalarPaths(samples).filter((each) => each !== term && !VOTE_NAME.test(nameAt(each)));
  const baseTerm =
    others.find((each) => BASE_TERM_NAME.test(each)) ??
    others.find((each) => each !== place.path && mapper.isTermBefore(each, place)) ??
    namedLikeTerm(term, others);
  return { path: mapper.path, entry: mapper.entry, place, hasSentinel: mapper.hasSentinel(place), baseTerm };
}

/** Whether a layout is plausible: no entry has term 0, and no log is compacted before the first command. */
function isPossible(
  samples: readonly SaveSample[],
  log: LogShape | undefined,
  { firstCommandAt, hasCommands }: Evidence,
): boolean {
  return samples.every(({ root, n }) => {
    const { base, entries } = (log && parseLog(root, log)) ?? NO_LOG;
    return (base === 0 || n > firstCommandAt || !hasCommands) && entries.every(({ term }) => term > 0);
  });
}

function isGapless({ items }: List): boolean {
  return items.every(([position], i) => position === items[0][0] + i);
}

/** Parses the states that the servers of one run save, whatever their fields are called. */
export class SavedStates {
  private readonly samples: readonly SaveSample[];
  private readonly shape: SaveShape | undefined;
  /** Whether we found the term and the log, but can't tell which indices the entries have. */
  readonly isUnplaced: boolean;
  /** If the saves can't be read: a log whose first command contradicts the snapshot index saved with it. */
  readonly misplaced: Misplaced | undefined;
  private ids: Ids | undefined;

  constructor(saves: readonly EventOf<"save">[], evidence: Evidence) {
    const samples = sampleSaves(saves, evidence);
    this.samples = samples;
    const term = inferTermPath(samples);
    const mapper = findEntries(samples, evidence);
    const log = mapper && inferLogShape(samples, term, mapper);
    const hasRequiredFields = term !== undefined && (log !== undefined || !evidence.hasCommands);
    const rows = log === undefined ? [] : samples.flatMap(({ root }) => parseLog(root, log) ?? []);
    const placed = rows.map(({ base, entries }) => ({ first: base + 1, entries }));
    // If no saved number tracks the log's start, check only the early saves, because the later ones may be compacted or
    // misplaced by a bug.
    const checkedRows = log?.place.path === undefined ? placed.slice(0, EARLY_SAVES) : placed;
    if (hasRequiredFields && isSupported(checkedRows, evidence) && isPossible(samples, log, evidence))
      this.shape = inferSaveShape(samples, term, log);
    const isUnread = this.shape === undefined && mapper !== undefined;
    this.isUnplaced = isUnread && term !== undefined;
    this.misplaced = isUnread ? mapper.findMisplaced() : undefined;
  }

  /**
   * Enables reading votes. If no field has a usual name, the vote is the field in which candidates saved their own ID.
   *
   * @param candidacies the states that servers saved when they started an election
   */
  learnVotes(candidacies: readonly { state: string; candidate: NodeId }[], ids: Ids): void {
    this.ids = ids;
    const roots = candidacies.map(({ state, candidate }) => ({ root: parseState(state), candidate }));
    const votesForOther = ({ root, candidate }: (typeof roots)[number]) =>
      (this.voteIn(root) ?? candidate) !== candidate;
    // If candidates seem to vote for others, then saves and messages use different server IDs.
    if (this.shape !== undefined && 2 * roots.filter(votesForOther).length > roots.length)
      this.shape.vote = UNKNOWN_PATH;
    if (this.shape?.vote !== UNKNOWN_PATH) return;
    const paths = scalarPaths(roots);
    const isVote = (path: string) => {
      const own = roots.filter(({ root, candidate }) => ids.nodeOf(valueAt(root, path)) === candidate);
      return own.length >= MIN_SHARE * roots.length && varies(own, ({ candidate }) => candidate);
    };
    // A server sometimes votes for others, so a field that always holds the saving server's ID isn't the vote.
    const isOwnId = (path: string) =>
      this.samples.every(({ root, server }) => ids.nodeOf(valueAt(root, path)) === server);
    const { term } = this.shape;
    this.shape.vote = paths.find((path) => path !== term && isVote(path) && !isOwnId(path)) ?? UNKNOWN_PATH;
  }

  /** Whether a state has an unidentified number that may be a saved commit index of at least `index`. */
  mayHoldCommitIndex(state: string, index: number): boolean {
    const { shape } = this;
    const known = [shape?.term, shape?.vote, shape?.log?.baseTerm, shape?.log?.place.path];
    // `index - 1` suffices, because the program may count from 0.
    return [...scalarsIn(parseState(state))].some(
      ([path, value]) => !known.includes(path) && isInteger(value) && value >= index - 1 && value > 0,
    );
  }

  /** Returns the numbers and flags of a state that `read` may ignore, although a restart can use them. */
  unreadNumbers(state: string): number[] {
    const { term, vote, log } = this.shape ?? {};
    const known = [term, vote, log?.place.path, log?.hasSentinel ? undefined : log?.baseTerm];
    const unread = [...scalarsIn(parseState(state))].filter(([path]) => !known.includes(path));
    return unread.flatMap(([, value]) => (isInteger(value) || typeof value === "boolean" ? Number(value) : []));
  }

  /** Returns undefined if the state can't be read. */
  read(state: string): SavedState | undefined {
    const { shape } = this;
    const root = shape && parseState(state);
    const term = shape && valueAt(root, shape.term);
    if (shape === undefined || !isInteger(term)) return undefined;
    const log = shape.log === undefined ? NO_LOG : parseLog(root, shape.log);
    if (log === undefined || (log.base === 0 && this.hasMovedStart(root))) return undefined;
    return { term, votedFor: this.voteIn(root), ...log };
  }

  /**
   * Whether a number that may say where the log starts has changed since the first save, the one known to start at
   * index 1.
   */
  private hasMovedStart(root: unknown): boolean {
    return [...scalarsIn(this.samples[0].root)].some(
      ([path, first]) => LOG_START_NAME.test(path) && isInteger(first) && (valueAt(root, path) ?? first) !== first,
    );
  }

  /** Returns the saved vote, null for no vote, or undefined if it can't be read. */
  private voteIn(root: unknown): NodeId | null | undefined {
    const { term, vote, log } = this.shape!;
    if (vote === UNKNOWN_PATH) return undefined;
    if (vote === undefined) return null;
    const value = valueAt(root, vote);
    // Another function may save the vote under another name.
    const known = [term, log?.place.path, log?.baseTerm];
    const mayBeVote = (path: string) => !known.includes(path) && !OTHER_TERM_NAME.test(path);
    return value === undefined && [...scalarsIn(root).keys()].some(mayBeVote) ? undefined : this.ids?.nodeOf(value);
  }
}

type SavedLog = Omit<SavedState, "term" | "votedFor">;

const NO_LOG: SavedLog = { entries: [], base: 0, baseTerm: 0 };

function parseLog(root: unknown, { path, entry, place, hasSentinel, baseTerm }: LogShape): SavedLog | undefined {
  const list = listUnder(root, path);
  if (list === undefined || !isGapless(list)) return undefined;
  const shift = shiftIn(root, list, place);
  const startsWithSentinel = hasSentinel && list.items.length > 0 && !isBeforeFirstCompaction(root, list, place);
  const items = startsWithSentinel ? list.items.slice(1) : list.items.filter(([position]) => position + shift > 0);
  const entries = items.map(([, item]) => parseEntry(item, entry));
  if (!isInteger(shift) || !entries.every((each) => each !== undefined)) return undefined;
  const first = firstIndexOf(root, list, shift);
  const base = Math.max(0, startsWithSentinel ? first : first - 1);
  const sentinel = startsWithSentinel ? parseEntry(list.items[0][1], entry)?.term : undefined;
  const termBefore = base === 0 ? 0 : termInUse(sentinel, valueAt(root, baseTerm ?? UNKNOWN_PATH));
  return isInteger(termBefore) ? { entries, base, baseTerm: termBefore } : undefined;
}

/** Returns the snapshot's term. A program that keeps it in a separate field may leave the dummy entry's term at 0. */
function termInUse(ofSentinel: number | undefined, ofField: unknown): unknown {
  return ofSentinel === undefined || (ofSentinel === 0 && isInteger(ofField)) ? ofField : ofSentinel;
}

/**
 * Returns the index of the log's first item. An empty keyed log has no keys to show it, so we use the saved snapshot
 * index.
 */
function firstIndexOf(root: unknown, { items, isKeyed }: List, shift: number): number {
  if (items.length > 0 || !isKeyed) return (items[0]?.[0] ?? 0) + shift;
  const named = [...scalarsIn(root)].find(([path]) => SNAPSHOT_INDEX_NAME.test(nameAt(path)));
  return 1 + (isInteger(named?.[1]) ? named[1] : 0);
}
