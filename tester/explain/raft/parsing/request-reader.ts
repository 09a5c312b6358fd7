/**
 * Infers the layout of one form of request in a student's Raft: which of Raft's requests it is, and where its fields
 * are. A form is a method, plus the kind if the method carries several. The diagnosis needs this because students name
 * their own methods and fields.
 *
 * A path, such as `last.index`, names a field of a request's parsed JSON (`root`). `evidence` holds what the tester saw
 * for itself: `evidence.at(n)` is the sender's real term and role at event `n`, and `MIN_SHARE` is the fraction of
 * samples that must agree with it.
 */
import type { EventOf } from "../../../engine/trace/event";
import { maxBy } from "../../search-lists";
import type { RaftRequest } from "../message";
import { lastIndex, logEnd, type SavedState } from "../saved-state";
import { inferEntryShape, inferShift, type EntryShape } from "./entries";
import { MIN_SHARE, type Evidence } from "./evidence";
import {
  mostCommon,
  isInteger,
  listsIn,
  nameAt,
  messageListAt,
  scalarPaths,
  scalarsIn,
  valueAt,
  isId,
  varies,
  type List,
} from "./json";
import { KIND_FIELD_NAME, namedLikeTerm, withoutEntryTerms } from "./message-forms";

/** The maximum number of requests to sample for each form, spread evenly over the run. */
const SAMPLES = 200;
/** The fraction of samples that must agree if we identify a field by its values alone, without help from its name. */
const NEARLY_ALL = 0.98;

/** The JSON paths of the fields in one form of request. A missing field has no path. */
export interface RequestShape {
  kind: RaftRequest["kind"];
  term: string;
  candidate?: string | undefined;
  /** The path of lastLogIndex, prevLogIndex or lastIncludedIndex, depending on `kind`. */
  index?: string | undefined;
  indexTerm?: string | undefined;
  /** Absent if no request of this form carries entries. */
  entries?: string | undefined;
  entry?: EntryShape | undefined;
  /** The path of the commit index. Null if every field that could hold it is known to be something else. */
  commit?: string | null | undefined;
  /** The number to add to the commit index to make it count from 1. */
  commitShift?: number;
}

/** A request, its parsed JSON, and its sender's saved state at the time. */
export interface RequestSample {
  send: EventOf<"send">;
  root: unknown;
  disk: () => SavedState | undefined;
}

/** Patterns for the name of each field, most reliable first. */
export const FIELD_NAMES = {
  term: [/^term$/i, /^(current|my|leader|candidate)_?term$/i, /^t$/i],
  candidate: [/candidate/i],
  sender: [/^(from|id|me|sender|source|src|server|peer|node)(_?id)?$/i],
  lastIndex: [/last.*(index|idx)/i],
  lastTerm: [/last.*term/i],
  prevIndex: [/prev.*(index|idx)/i],
  prevTerm: [/prev.*term/i],
  commit: [/commit/i],
  entries: [/^(entries|logs?|log_?entries|new_?entries)$/i],
  isSuccess: [/^vote_?granted$/i, /^success$/i, /grant/i, /success|accept|^ok$|^yes$|^voted?$/i],
} as const;

/** Matches the names of flags for which true means no. */
export const REFUSAL_NAME = /refus|reject|den[iy]|fail|conflict|stale/i;

/** Matches other words for "term". Such a name is only a hint. */
const LIKE_TERM = /term|epoch|era|round|generation|^gen$|ballot|view/i;

const VOTE_METHOD = /vote|elect|ballot/i;
const SNAPSHOT_METHOD = /snap|install/i;
const APPEND_METHOD = /append|replicat|heart_?beat|entries/i;
export const APPEND_ENTRIES = /(^|\.)appendEntries$/i;
const PRE_VOTE_METHOD = /^pre|pre_?vote/i;

/**
 * In a short run, an index, its term and the commit index often have the same value, so only their names tell them
 * apart.
 */
function mayBeIndex(path: string): boolean {
  return !/term|commit/i.test(nameAt(path));
}

function mayBeId(path: string): boolean {
  return !/term|last|log|commit/i.test(nameAt(path));
}

function mayBeTerm(path: string): boolean {
  return !/index|idx/i.test(nameAt(path));
}

export function findPathByName(paths: readonly string[], names: readonly RegExp[]): string | undefined {
  for (const name of names) {
    const found = paths.find((path) => name.test(nameAt(path)));
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * Identifies a request's fields by the names in Figure 2 if it has them. Otherwise it uses evidence from the run: which
 * term or entry a number matches, who sends the request, and when.
 */
export class RequestReader {
  private readonly samples: readonly RequestSample[];
  /** The paths of all fields outside lists. */
  private readonly scalars: readonly string[];
  /** The paths that hold an integer in every sample that has them. */
  private readonly integers: readonly string[];
  private knownTerm: string | undefined;

  constructor(
    /** The form's name: its method, plus its kind if the method has several. */
    private readonly name: string,
    all: readonly RequestSample[],
    private readonly evidence: Evidence,
  ) {
    // Drop duplicates, because most messages are identical heartbeats.
    const distinct = [...new Map(all.map((sample) => [`${sample.send.server} ${sample.send.args}`, sample])).values()];
    const stride = Math.ceil(distinct.length / SAMPLES);
    this.samples = distinct.filter(({ root }, i) => i % stride === 0 && typeof root === "object" && root !== null);
    this.scalars = scalarPaths(this.samples);
    this.integers = this.scalars.filter((path) =>
      this.samples.every(({ root }) => isInteger(valueAt(root, path) ?? 0)),
    );
  }

  /**
   * Returns the form's layout, or undefined if it isn't one of Raft's requests or can't be identified with certainty.
   *
   * @param knownTerm the name of the term field in the program's other requests
   */
  shape(knownTerm?: string): RequestShape | undefined {
    this.knownTerm = knownTerm;
    if (this.hasVerdict() || PRE_VOTE_METHOD.test(this.name)) return undefined;
    const term = this.findTermPath();
    if (term === undefined) return undefined;
    // The order matters, because a form may fit several shapes: a snapshot's lastIncludedIndex is named like a vote's
    // lastLogIndex, and any leader's message passes as a heartbeat.
    const shape =
      this.tryInstallShape(term) ??
      this.tryAppendShape(term) ??
      this.tryVoteShape(term) ??
      this.tryHeartbeatShape(term);
    return shape && this.isSupported(shape) ? shape : undefined;
  }

  /**
   * Whether this form has a yes-or-no flag, which makes it a reply rather than a request. A flag with an unknown name
   * counts only if these messages usually go back to the sender of a request.
   */
  private hasVerdict(): boolean {
    const flags = this.scalars.filter((path) =>
      this.samples.some(({ root }) => typeof valueAt(root, path) === "boolean" && !/pre|force|transfer/i.test(path)),
    );
    if (flags.some((path) => REFUSAL_NAME.test(path) || findPathByName([path], FIELD_NAMES.isSuccess) !== undefined))
      return true;
    return flags.length > 0 && this.shareOf(({ send }) => this.evidence.at(send.n).isAnswering) >= 0.5;
  }

  /**
   * Returns the fraction of samples that pass a test, or 0 if there are none. A result of undefined skips the sample.
   */
  private shareOf(test: (sample: RequestSample) => boolean | undefined): number {
    const outcomes = this.samples.flatMap((sample) => test(sample) ?? []);
    return outcomes.length === 0 ? 0 : outcomes.filter(Boolean).length / outcomes.length;
  }

  /** Returns the path whose number passes the test in most samples. A number that never changes proves nothing. */
  private findProvenPath(
    paths: readonly string[],
    test: (value: number, sample: RequestSample) => boolean | undefined,
  ): string | undefined {
    const shares = paths.map((path) => {
      const values = new Set<number>();
      const share = this.shareOf((sample) => {
        const value = valueAt(sample.root, path) as number;
        const isRight = test(value, sample);
        if (isRight === true) values.add(value);
        return isRight;
      });
      return { path, share: values.size > 1 ? share : 0 };
    });
    const best = maxBy(shares, ({ share }) => share);
    return best !== undefined && best.share >= MIN_SHARE ? best.path : undefined;
  }

  private findTermPath(): string | undefined {
    const named = findPathByName(withoutEntryTerms(this.integers), FIELD_NAMES.term);
    if (named !== undefined) return named;
    const best = this.termsBySender();
    const byName = best.find((path) => LIKE_TERM.test(nameAt(path)) || nameAt(path) === this.knownTerm);
    return byName ?? best.find((path) => this.isVaryingNumber(path));
  }

  /** Returns the paths whose numbers match the sender's term most often, provided that they nearly always do. */
  private termsBySender(): string[] {
    const shares = this.integers.map((path) => ({
      path,
      share: this.shareOf(({ root, send: { n } }) => {
        const term = this.evidence.at(n).term;
        return term === undefined ? undefined : valueAt(root, path) === term;
      }),
    }));
    const most = Math.max(NEARLY_ALL, ...shares.map(({ share }) => share));
    return shares.filter(({ share }) => share === most).map(({ path }) => path);
  }

  /** Returns the possible names of the term field, judging by this form alone. */
  termNames(): string[] {
    return this.termsBySender()
      .map(nameAt)
      .filter((name) => findPathByName([name], FIELD_NAMES.sender) === undefined);
  }

  /** Whether a number varies, and isn't just the sender's ID. */
  private isVaryingNumber(path: string): boolean {
    const valueOf = ({ root }: RequestSample) => valueAt(root, path) as number;
    return varies(this.samples, valueOf) && varies(this.samples, (each) => valueOf(each) - each.send.server);
  }

  /** Whether a field is the sender's or the receiver's ID: constant for each server, and different between servers. */
  private isServerId(path: string, whose: "server" | "to"): boolean {
    return isId(this.samples.map(({ root, send }) => [send[whose], valueAt(root, path)]));
  }

  private isSender(path: string): boolean {
    return this.isServerId(path, "server");
  }

  private isByLeaders(): boolean {
    return this.shareOf(({ send: { n } }) => this.evidence.at(n).isLeader) >= MIN_SHARE;
  }

  /**
   * Whether these requests usually come from candidates: the sender has just increased its term, and isn't replying.
   */
  private isByCandidates(): boolean {
    const { evidence } = this;
    return this.shareOf(({ send: { n } }) => evidence.at(n).hasTermRisen && !evidence.at(n).isAnswering) >= MIN_SHARE;
  }

  private tryVoteShape(term: string): RequestShape | undefined {
    const candidate = findPathByName(this.scalars.filter(mayBeId), FIELD_NAMES.candidate);
    const isVote = VOTE_METHOD.test(this.name) || (!this.isByLeaders() && this.isByCandidates());
    if (candidate === undefined && !isVote) return undefined;
    const sender = (): string | undefined =>
      findPathByName(this.scalars, FIELD_NAMES.sender) ??
      this.scalars.find((path) => path !== term && this.isSender(path));
    const candidatePath = candidate ?? sender();
    const others = this.integers.filter((path) => path !== term && path !== candidatePath);
    const index =
      findPathByName(others, FIELD_NAMES.lastIndex) ?? this.pathOnDisk(others.filter(mayBeIndex), lastIndex);
    const rest = others.filter((path) => path !== index && mayBeTerm(path));
    const indexTerm =
      findPathByName(rest, FIELD_NAMES.lastTerm) ??
      namedLikeTerm(term, rest) ??
      this.pathOnDisk(rest, (saved) => logEnd(saved).term);
    return { kind: "vote", term, candidate: candidatePath, index, indexTerm };
  }

  /** Returns the path whose number matches the value that `readValue` reads from the sender's saved state. */
  private pathOnDisk(paths: readonly string[], readValue: (saved: SavedState) => number): string | undefined {
    return this.findProvenPath(paths, (value, { disk }) => {
      const saved = disk();
      return saved && value === readValue(saved);
    });
  }

  private tryInstallShape(term: string): RequestShape | undefined {
    const named = findPathByName(this.integers, [
      /includ.*(index|idx)/i,
      /snap.*(index|idx)/i,
      ...FIELD_NAMES.lastIndex,
    ]);
    const { snapshotTexts } = this.evidence;
    const isText = (value: unknown) => typeof value === "string" && snapshotTexts.has(value);
    const carriesSnapshot = this.shareOf(({ root }) => [...scalarsIn(root).values()].some(isText)) >= MIN_SHARE;
    if (!/includ/i.test(named ?? "") && !SNAPSHOT_METHOD.test(this.name) && !carriesSnapshot) return undefined;
    const others = this.integers.filter((path) => path !== term && !this.isSender(path));
    const index = named ?? this.findSnapshotIndexPath(others);
    const indexTerm =
      findPathByName(this.integers, [/includ.*term/i, /snap.*term/i, ...FIELD_NAMES.lastTerm]) ??
      namedLikeTerm(term, others) ??
      this.indexTermPath(index, others);
    if (index === undefined || indexTerm === undefined) return undefined;
    return { kind: "install", term, index, indexTerm };
  }

  /** Returns the path that holds the last index of the snapshot being sent or, failing that, of any snapshot. */
  private findSnapshotIndexPath(paths: readonly string[]): string | undefined {
    const { snapshots, snapshotEnds } = this.evidence;
    const endsAt = ({ root }: RequestSample, index: unknown) =>
      [...scalarsIn(root).values()].some((text) => snapshotEnds.get(text as string) === index);
    const tests = [endsAt, (_: RequestSample, index: unknown) => snapshots.has(index as number)];
    for (const test of tests) {
      const end = paths.find((path) => this.shareOf((sample) => test(sample, valueAt(sample.root, path))) >= MIN_SHARE);
      if (end !== undefined) return end;
    }
    return undefined;
  }

  private tryAppendShape(term: string): RequestShape | undefined {
    const lists = this.samples.flatMap(({ root }) => listsIn(root).map(({ path }) => messageListAt(root, path)!));
    const entries = this.entriesPath(lists);
    if (entries === undefined) return lists.length === 0 ? this.shapeWithoutEntries(term) : undefined;
    const entryLists = lists.filter(({ path }) => path === entries);
    const entry = inferEntryShape(entryLists, this.evidence);
    if (entry === undefined) return undefined;
    const others = this.integers.filter((path) => path !== term);
    const index =
      findPathByName(others, FIELD_NAMES.prevIndex) ?? this.prevIndexPath(others.filter(mayBeIndex), entries, entry);
    const indexTerm =
      findPathByName(others, FIELD_NAMES.prevTerm) ?? namedLikeTerm(term, others) ?? this.indexTermPath(index, others);
    if (index === undefined || indexTerm === undefined) return undefined;
    const explained = [term, index, indexTerm];
    const commit = this.commitPath(others.filter((path) => !explained.includes(path)));
    const hasUnexplainedField = this.withoutIdsAndKind(this.scalars).some((path) => !explained.includes(path));
    return {
      kind: "append",
      term,
      index,
      indexTerm,
      entries,
      entry,
      commit: commit ?? (hasUnexplainedField ? undefined : null),
    };
  }

  /** Recognizes a heartbeat that has a log position but never carries entries. */
  private shapeWithoutEntries(term: string): RequestShape | undefined {
    const index = findPathByName(this.integers, FIELD_NAMES.prevIndex);
    const indexTerm = findPathByName(this.integers, FIELD_NAMES.prevTerm);
    if (index === undefined || indexTerm === undefined) return undefined;
    const commit = findPathByName(this.integers, FIELD_NAMES.commit);
    return { kind: "append", term, index, indexTerm, commit };
  }

  /** Finds the list of entries by its name, by the method's name, or by the commands in it. */
  private entriesPath(lists: readonly List[]): string | undefined {
    const paths = [...new Set(lists.map(({ path }) => path))];
    const named = findPathByName(paths, FIELD_NAMES.entries) ?? (APPEND_METHOD.test(this.name) ? paths[0] : undefined);
    if (named !== undefined || !this.isByLeaders()) return named;
    const holdsCommands = ({ items }: List) =>
      items.some(([, item]) => Object.values(item ?? {}).some((value) => this.evidence.isCommand(value)));
    return lists.find(holdsCommands)?.path;
  }

  private commitPath(paths: readonly string[]): string | undefined {
    const named = findPathByName(paths, FIELD_NAMES.commit);
    return named ?? this.findProvenPath(paths, (value, { send: { n } }) => this.evidence.at(n).applied.includes(value));
  }

  /** Returns the path that holds the index just before the first entry, counting from 1 or from 0. */
  private prevIndexPath(paths: readonly string[], entries: string, entry: EntryShape): string | undefined {
    const pathWith = (shift: number): string | undefined =>
      this.findProvenPath(paths, (value, { root }) => {
        const list = messageListAt(root, entries);
        const first = list && inferShift(list, entry, this.evidence);
        return first === undefined ? undefined : first - 1 === value + shift;
      });
    return pathWith(0) ?? pathWith(1);
  }

  /**
   * Returns the path that holds the term of the entry at `index`. Ties go to a field that is named like a term, and
   * then to one in the same object as the index.
   */
  private indexTermPath(index: string | undefined, paths: readonly string[]): string | undefined {
    if (index === undefined) return undefined;
    const shares = paths
      .filter((path) => path !== index && !this.isSender(path))
      .map((path) => {
        const likeness = 2 * Number(LIKE_TERM.test(nameAt(path))) + Number(parentPath(path) === parentPath(index));
        const share = this.shareOf(({ root }) =>
          this.evidence.hasTerm(valueAt(root, index) as number, valueAt(root, path)),
        );
        return { path, likeness, share };
      })
      .sort((a, b) => b.share - a.share || b.likeness - a.likeness);
    return shares.length > 0 && shares[0].share >= MIN_SHARE ? shares[0].path : undefined;
  }

  /** Recognizes a leader's message that has no log position. */
  private tryHeartbeatShape(term: string): RequestShape | undefined {
    if (!APPEND_METHOD.test(this.name) && !this.isByLeaders()) return undefined;
    const others = this.withoutIdsAndKind(this.integers).filter((path) => path !== term);
    // Look for the commit index only if it is the sole number besides the term. Other numbers may affect its meaning.
    const commit = others.length === 1 ? this.commitPath(others) : undefined;
    return { kind: "heartbeat", term, commit };
  }

  /** Drops the paths of server IDs and of the message's kind. */
  private withoutIdsAndKind(paths: readonly string[]): string[] {
    return paths.filter((path) => {
      const isNamed =
        findPathByName([path], [...FIELD_NAMES.sender, /^leader(_?id)?$/i, KIND_FIELD_NAME]) !== undefined;
      return !isNamed && !this.isSender(path) && !this.isServerId(path, "to");
    });
  }

  /**
   * Whether the run supports a layout: the term is usually the sender's, and a leader's request usually comes from a
   * leader.
   */
  private isSupported({ term, kind }: RequestShape): boolean {
    const { evidence } = this;
    if (kind === "vote") return this.shareOf(({ send }) => evidence.at(send.n).isAnswering) < 0.5;
    const known = this.samples.filter(({ send }) => evidence.at(send.n).term !== undefined);
    const isOwn = known.filter(({ send, root }) => valueAt(root, term) === evidence.at(send.n).term);
    const byLeaders = known.filter(({ send }) => evidence.at(send.n).isLeader);
    // A method named appendEntries is a leader's request, even if a buggy program sends it from followers.
    const isOfLeaders = 2 * byLeaders.length >= known.length || APPEND_ENTRIES.test(this.name);
    return isOfLeaders && 2 * isOwn.length >= known.length;
  }

  /**
   * Returns the offset from the indices in messages to the commands' real indices, or undefined if no command shows it.
   */
  inferShiftFromCommands({ index, entries, entry }: RequestShape): number | undefined {
    if (index === undefined || entries === undefined || entry === undefined) return undefined;
    const shifts = this.samples.flatMap(({ root }) => {
      const list = messageListAt(root, entries);
      const first = list && inferShift(list, entry, this.evidence);
      return first === undefined ? [] : [first - 1 - (valueAt(root, index) as number)];
    });
    const best = mostCommon(shifts);
    return best !== undefined && best.share >= MIN_SHARE ? best.value : undefined;
  }

  /** Returns the number of the first sampled event that sends entries, or Infinity. */
  firstEntryAt({ entries }: RequestShape): number {
    const filled = entries && this.samples.find(({ root }) => (messageListAt(root, entries)?.items.length ?? 0) > 0);
    return filled ? filled.send.n : Infinity;
  }

  /**
   * Returns the index that messages before event `n` use for an empty log, which we recognize by a last term of 0 or
   * less.
   */
  emptyEndBefore(n: number, { index, indexTerm }: RequestShape): number | undefined {
    if (index === undefined || indexTerm === undefined) return undefined;
    const ofNoTerm = this.samples.filter(({ send, root }) => send.n < n && !((valueAt(root, indexTerm) as number) > 0));
    const values = ofNoTerm.flatMap(({ root }) => (valueAt(root, index) as number | undefined) ?? []);
    return values.length === 0 ? undefined : Math.min(...values);
  }

  /** Returns the offset for the commit index: `shift` if the leader's applied entries support that, and otherwise 0. */
  commitShift(path: RequestShape["commit"], shift: number): number {
    if (typeof path !== "string" || shift === 0) return 0;
    const values = this.samples.map(({ root, send: { n } }) => ({ value: valueAt(root, path) as number, n }));
    if (values.some(({ value }) => value < 0)) return shift;
    const appliedWith = (added: number) =>
      values.filter(({ value, n }) => value + added > 0 && this.evidence.at(n).applied.includes(value + added)).length;
    return appliedWith(shift) > appliedWith(0) ? shift : 0;
  }
}

function parentPath(path: string): string {
  return path.slice(0, path.length - nameAt(path).length);
}
