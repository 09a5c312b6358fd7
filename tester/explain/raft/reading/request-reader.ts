/** Finds the layout of one form of request: which of Raft's requests it is, and where its fields are. */
import type { EventOf } from "../../../engine/trace/event";
import type { RaftRequest } from "../message";
import { entryShapeOf, type EntryShape } from "./entries";
import { MOST, type Evidence } from "./evidence";
import { integerPaths, listOf, listPaths, nameAt, scalarPaths, scalarsIn, valueAt } from "./json";
import { APPEND_ENTRIES, IS_NO, LIKE_TERM, NAMES, pathBy, sole, withoutEntryTerms } from "./names";

/** The maximum number of requests to sample for each form, spread evenly over the run. */
const SAMPLES = 200;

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
  entry?: EntryShape;
  commit?: string | undefined;
  /** The number to add to the commit index to make it count from 1. */
  commitShift?: number;
}

/** A request and its parsed JSON. */
export interface RequestSample {
  send: EventOf<"send">;
  root: unknown;
}

const IS_VOTE = /vote|elect|ballot/i;
const IS_SNAPSHOT = /snap|install/i;
const IS_APPEND = /append|replicat|heart_?beat|entries/i;
const IS_PRE_VOTE = /^pre|pre_?vote/i;
/** Matches the paths of terms that belong to an entry, not to the sender. */
const OF_ENTRY = /pre|last|log|incl|snap/i;
/** Matches the names of numbers that identify a server, a message or its kind. */
const IS_LABEL = /(id|type|kind)$|^(from|to|me|sender|source|src|server|peer|node|leader|candidate)$/i;

/** Identifies a request's fields by their names, which must resemble those in Figure 2. */
export class RequestReader {
  /** Undefined if the form isn't one of Raft's requests, or can't be identified with certainty. */
  readonly shape: RequestShape | undefined;
  private readonly samples: readonly RequestSample[];
  private readonly scalars: readonly string[];
  /** The paths of the integers, except for the term and the labels. */
  private readonly numbers: readonly string[];

  constructor(
    /** The form's method, plus its kind if the method has several. */
    private readonly name: string,
    all: readonly RequestSample[],
    private readonly evidence: Evidence,
  ) {
    // Drop duplicates, because most messages are identical heartbeats.
    const news = [...new Map(all.map((sample) => [`${sample.send.server} ${sample.send.args}`, sample])).values()];
    const every = Math.ceil(news.length / SAMPLES);
    this.samples = news.filter((_, i) => i % every === 0);
    this.scalars = scalarPaths(this.samples);
    const integers = integerPaths(all[0].root);
    const term =
      pathBy(withoutEntryTerms(integers), NAMES.term) ??
      integers.find((path) => LIKE_TERM.test(path) && !OF_ENTRY.test(path) && this.shareOfOwnTerm(path) >= MOST);
    this.numbers = integers.filter((path) => path !== term && !IS_LABEL.test(nameAt(path)));
    if (term === undefined || this.hasVerdict() || IS_PRE_VOTE.test(name)) return;
    const shape = this.snapshot(term) ?? this.append(term) ?? this.vote(term) ?? this.heartbeat(term);
    if (shape !== undefined && this.isSupported(shape)) this.shape = shape;
  }

  /** Whether this form has a yes-or-no flag, which makes it a reply that is sent as a request. */
  private hasVerdict(): boolean {
    const flags = this.scalars.filter((path) =>
      this.samples.some(({ root }) => typeof valueAt(root, path) === "boolean" && !/pre|force|transfer/i.test(path)),
    );
    return pathBy(flags, [IS_NO, ...NAMES.yes]) !== undefined;
  }

  /** Returns the fraction of the samples that pass a test. */
  private shareOf(test: (sample: RequestSample) => boolean): number {
    return this.samples.filter(test).length / this.samples.length;
  }

  /** Returns the fraction of the samples whose number at `path` doesn't contradict the sender's term. */
  private shareOfOwnTerm(path: string): number {
    return this.shareOf(({ root, send }) => [undefined, valueAt(root, path)].includes(this.evidence.at(send.n).term));
  }

  private shareOfLeaders(): number {
    return this.shareOf(({ send }) => this.evidence.at(send.n).isLeader);
  }

  /**
   * Finds the index and the term of a log position, such as `prevLogIndex` and `prevLogTerm` for the word `prev`. A
   * field with another name counts if no other number could be meant.
   *
   * @param words the patterns for the start of both names, most reliable first
   */
  private position(...words: string[]): Pick<RequestShape, "index" | "indexTerm"> | undefined {
    const find = (paths: readonly string[], ending: string): string | undefined => {
      const names = words.map((word) => new RegExp(`${word}.*${ending}`, "i"));
      return pathBy(paths, names) ?? sole(paths.filter((path) => new RegExp(ending, "i").test(path))) ?? sole(paths);
    };
    const terms = this.numbers.filter((path) => LIKE_TERM.test(nameAt(path)));
    const others = this.numbers.filter((path) => !terms.includes(path) && !/commit/i.test(path));
    const [index, indexTerm] = [find(others, "(index|idx)"), find(terms, "term")];
    return index === undefined || indexTerm === undefined ? undefined : { index, indexTerm };
  }

  private vote(term: string): RequestShape | undefined {
    const ids = this.scalars.filter((path) => !/term|last|log|commit/i.test(nameAt(path)));
    const candidate = pathBy(ids, NAMES.candidate);
    const isVote = IS_VOTE.test(this.name) || /candidate/i.test(candidate ?? "");
    return isVote ? { kind: "vote", term, candidate, ...this.position("last") } : undefined;
  }

  private snapshot(term: string): RequestShape | undefined {
    const position = this.position("includ", "snap", "last");
    const isText = (value: unknown): boolean => value !== "" && this.evidence.snapshotTexts.has(value as string);
    const carriesOne = this.shareOf(({ root }) => [...scalarsIn(root).values()].some(isText)) >= MOST;
    const isSnapshot = carriesOne || IS_SNAPSHOT.test(this.name) || /includ/i.test(position?.index ?? "");
    return position && isSnapshot ? { kind: "install", term, ...position } : undefined;
  }

  private append(term: string): RequestShape | undefined {
    const position = this.position("pre");
    if (position === undefined) return undefined;
    const shape = { kind: "append", term, ...position, commit: pathBy(this.numbers, NAMES.commit) } as const;
    const paths = this.samples.flatMap(({ root }) => listPaths(root));
    // Without entries, only the name of its index tells this form from a vote request.
    if (paths.length === 0) return /pre/i.test(position.index!) ? shape : undefined;
    const entries = pathBy(paths, NAMES.entries) ?? paths[0];
    const items = this.samples.flatMap(({ root }) => listOf(root, entries) ?? []);
    const entry = entryShapeOf(items, this.evidence);
    return entry && { ...shape, entries, entry };
  }

  /** Recognizes a leader's message that has no log position. */
  private heartbeat(term: string): RequestShape | undefined {
    if (!IS_APPEND.test(this.name) && this.shareOfLeaders() < MOST) return undefined;
    // Look for the commit index only if it is the sole number besides the term. Other numbers may affect its meaning.
    const commit = this.numbers.length === 1 ? pathBy(this.numbers, NAMES.commit) : undefined;
    return { kind: "heartbeat", term, commit };
  }

  /**
   * Whether the run supports a layout: a vote request usually isn't a response, and a leader's request usually comes
   * from a leader and has its term.
   */
  private isSupported({ term, kind }: RequestShape): boolean {
    if (kind === "vote") return this.shareOf(({ send }) => this.evidence.at(send.n).isAnswering) < 0.5;
    // A method named appendEntries is a leader's request, even if a buggy program sends it from followers.
    return (this.shareOfLeaders() >= 0.5 || APPEND_ENTRIES.test(this.name)) && this.shareOfOwnTerm(term) >= 0.5;
  }

  /** Returns the number of the first sampled event that sends entries, or Infinity. */
  get firstEntryAt(): number {
    const entries = this.shape?.entries;
    const filled = entries && this.samples.find(({ root }) => listOf(root, entries)?.length);
    return filled ? filled.send.n : Infinity;
  }

  /**
   * Returns the index that messages before event `n` use for an empty log, which we recognize by a last term of 0 or
   * less.
   */
  emptyEndBefore(n: number): number | undefined {
    const { index, indexTerm } = this.shape ?? {};
    if (index === undefined) return undefined;
    const ofNoTerm = this.samples.filter(({ send, root }) => send.n < n && (valueAt(root, indexTerm!) as number) <= 0);
    return ofNoTerm.length === 0 ? undefined : Math.min(...ofNoTerm.map(({ root }) => valueAt(root, index) as number));
  }

  /** Returns the offset for the commit index: `shift` if the leader's applied entries support that, and otherwise 0. */
  commitShift(shift: number): number {
    const path = this.shape?.commit;
    if (path === undefined) return 0;
    const values = this.samples.map(({ root, send: { n } }) => ({ value: valueAt(root, path) as number, n }));
    if (values.some(({ value }) => value < 0)) return shift;
    const appliedWith = (added: number): number =>
      values.filter(({ value, n }) => value + added > 0 && this.evidence.at(n).applied.includes(value + added)).length;
    return appliedWith(shift) > appliedWith(0) ? shift : 0;
  }
}
