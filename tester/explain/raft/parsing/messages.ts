/**
 * Parses the Raft requests that the servers of one run send each other, whatever their fields are called, for the
 * diagnosis. It groups the requests by form (the method, plus the kind if a method carries several), and infers each
 * form's shape: which fields hold the term, the log position and the entries.
 *
 * A mistake that a program always makes, such as an index that is off by one, can look like a convention. "Broken
 * first" may then name one of its consequences. A misreading is more likely in a run that fails before the servers
 * apply new commands. If a Raft encodes the entries in its requests, they seem to have none, and "Broken first" may be
 * false.
 */
import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
import { parseJson } from "../../../engine/trace/json-text";
import type { LogEnd, RaftRequest, ObservedEntry, SentNumber } from "../message";
import type { SavedState } from "../saved-state";
import { parseEntry } from "./entries";
import type { Evidence } from "./evidence";
import { Ids } from "./ids";
import { isInteger, isObject, listsIn, nameAt, messageListAt, scalarsIn, valueAt, memoizeByText } from "./json";
import { MessageForms } from "./message-forms";
import { RequestReader, type RequestSample, type RequestShape } from "./request-reader";

export class Messages {
  private readonly shapes = new Map<string, RequestShape>();
  private readonly requests = new Map<number, RaftRequest>();
  private readonly forms = new Map<number, string>();
  private readonly formsOfLeaders = new Set<string>();
  /** The number to add to an index in a message to get the paper's index, which counts from 1. */
  private readonly shift: number;
  readonly ids: Ids;
  /**
   * Whether only some requests of a form have readable entries. If so, we can't tell what followers have acknowledged.
   */
  hasGaps = false;

  constructor(
    events: readonly TraceEvent[],
    servers: number,
    private readonly evidence: Evidence,
    read: (state: string) => SavedState | undefined,
  ) {
    const samples = collectSamples(events, servers, read);
    const forms = new MessageForms(samples, events);
    const byForm = Map.groupBy(samples, ({ send, root }) => forms.formOf(send.method, root));
    for (const [form, own] of byForm) {
      for (const { send } of own) this.forms.set(send.call, form);
      if (own.some(({ send }) => evidence.at(send.n).isLeader)) this.formsOfLeaders.add(form);
    }
    const readers = [...byForm].map(([form, own]) => [form, new RequestReader(form, own, evidence)] as const);
    for (const [form, reader] of readers) this.recordShape(form, reader.shape());
    // Try the unidentified forms again, with the name that the term has in the other forms.
    const known = [...this.shapes.values()].map(({ term }) => nameAt(term))[0] ?? commonTermName(readers);
    for (const [form, reader] of readers) if (!this.shapes.has(form)) this.recordShape(form, reader.shape(known));
    this.shift = this.inferIndexShift(readers);
    this.ids = new Ids(this.collectCandidateIds(byForm));
    for (const { send, root } of samples) {
      const request = this.read(send, root);
      if (request !== undefined) this.requests.set(send.call, request);
    }
  }

  private recordShape(form: string, shape: RequestShape | undefined): void {
    if (shape !== undefined) this.shapes.set(form, shape);
  }

  /**
   * Returns the offset that makes indices count from 1. A program's first command may have index 1, index 0, or a
   * higher index if the log starts with a non-command entry. We assume that all of a program's messages count the same
   * way.
   */
  private inferIndexShift(readers: readonly (readonly [form: string, reader: RequestReader])[]): number {
    const own = readers.flatMap(([form, reader]) => {
      const shape = this.shapes.get(form);
      return shape === undefined ? [] : [{ reader, shape }];
    });
    const shiftsFromCommands = own.flatMap(({ reader, shape }) => reader.inferShiftFromCommands(shape) ?? []);
    const firstEntryEvent = Math.min(
      this.evidence.firstCommandAt,
      ...own.map(({ reader, shape }) => reader.firstEntryAt(shape)),
    );
    // Before any entry exists, every request describes an empty log. `end` is the index that a form uses for that, such
    // as 0 or -1.
    const emptyLogEnds = own.map(({ reader, shape }) => ({
      shape,
      end: reader.emptyEndBefore(firstEntryEvent, shape),
    }));
    const known = emptyLogEnds.filter(({ end }) => end !== undefined);
    const ofLeaders = known.filter(({ shape }) => shape.kind !== "vote");
    // Prefer the evidence from empty logs, which end at index 0 even if a buggy program misnumbers its entries.
    const ofEmptyLogs = (ofLeaders.length > 0 ? ofLeaders : known).map(({ end }) => end!);
    const impliedShift = ofEmptyLogs.length > 0 ? 0 - Math.min(...ofEmptyLogs) : (shiftsFromCommands[0] ?? 0);
    // A negative shift would mean that the first index is above 1. That is unusual, so accept it only if all forms
    // agree on it.
    const shift = impliedShift < 0 && known.some(({ end }) => end! + impliedShift !== 0) ? 0 : impliedShift;
    // If candidates count differently from leaders, we can't tell whether that is a bug, so we don't read their log
    // positions.
    for (const { shape, end } of known) if (shape.kind === "vote" && end! + shift !== 0) shape.index = undefined;
    for (const { reader, shape } of own) shape.commitShift = reader.commitShift(shape.commit, shift);
    return shift;
  }

  private collectCandidateIds(byForm: ReadonlyMap<string, readonly RequestSample[]>): [id: unknown, node: NodeId][] {
    return [...this.shapes].flatMap(([form, { kind, candidate }]) => {
      if (kind !== "vote" || candidate === undefined) return [];
      return byForm.get(form)!.map(({ root, send }): [unknown, NodeId] => [valueAt(root, candidate), send.server]);
    });
  }

  /**
   * Returns a call's request in the form of Figure 2, or undefined if it is another kind of message or can't be read.
   */
  requestOf(call: number): RaftRequest | undefined {
    return this.requests.get(call);
  }

  /** Returns a call's form: its method, plus its kind if the method carries several. */
  formOf(call: number): string | undefined {
    return this.forms.get(call);
  }

  private get hasCommitField(): boolean {
    return [...this.shapes.values()].some(({ commit }) => typeof commit === "string");
  }

  /** Whether leaders ever send this form of message. If they don't, it can't carry entries. */
  isSentByLeaders(call: number): boolean {
    return this.formsOfLeaders.has(this.forms.get(call)!);
  }

  /** Whether a message contains a command, a snapshot, or a non-empty object or array. */
  private mayCarryData(root: unknown): boolean {
    const isFilled = (value: unknown) => typeof value === "object" && value !== null && Object.keys(value).length > 0;
    const { snapshotTexts } = this.evidence;
    return Object.values(root as object).some((value) => {
      return isFilled(value) || this.evidence.isCommand(value) || snapshotTexts.has(value as string);
    });
  }

  private read({ call, server }: EventOf<"send">, root: unknown): RaftRequest | undefined {
    const shape = this.shapes.get(this.forms.get(call)!);
    const term = shape && valueAt(root, shape.term);
    if (shape === undefined || !isInteger(term)) return undefined;
    const position = this.positionIn(root, shape);
    switch (shape.kind) {
      case "heartbeat":
        return { kind: "heartbeat", term, isLoaded: this.mayCarryData(root), leaderCommit: this.commitIn(root, shape) };
      case "vote": {
        const namedCandidate = shape.candidate === undefined ? server : this.ids.nodeOf(valueAt(root, shape.candidate));

        return { kind: "vote", term, candidate: namedCandidate ?? server, log: position };
      }
      case "install": {
        if (position === undefined) return undefined;
        const texts = [...scalarsIn(root).values()].filter((value) => typeof value === "string");
        return { kind: "install", term, lastIncludedIndex: position.index, lastIncludedTerm: position.term, texts };
      }
      case "append":
        return this.readAppend(root, shape, term);
    }
  }

  /**
   * Reads an AppendEntries. If its position or its entries can't be read, it becomes a "heartbeat" with `isLoaded` set
   * if it may carry data.
   */
  private readAppend(root: unknown, shape: RequestShape, term: number): RaftRequest {
    const position = this.positionIn(root, shape);
    const { entries: path, entry } = shape;
    const isBare = path === undefined || lacksList(root, path);
    const entries = isBare ? [] : messageListAt(root, path)?.items.map(([, item]) => parseEntry(item, entry!));
    if (position === undefined || entries === undefined || entries.includes(undefined)) {
      this.hasGaps = true;
      return { kind: "heartbeat", term, isLoaded: this.mayCarryData(root) };
    }
    return {
      kind: "append",
      term,
      prevLogIndex: position.index,
      prevLogTerm: position.term,
      asSent: position.asSent,
      entries: entries as ObservedEntry[],
      leaderCommit: this.commitIn(root, shape),
    };
  }

  /** Returns the log position in a request, with an index that counts from 1 and a term of at least 0. */
  private positionIn(root: unknown, shape: RequestShape): LogEnd | undefined {
    const index = integerAt(root, shape.index);
    const term = integerAt(root, shape.indexTerm);
    if (index === undefined || term === undefined) return undefined;
    const asSent = this.shift === 0 && term >= 0 ? undefined : `${shape.index} ${index}, ${shape.indexTerm} ${term}`;
    return { index: index + this.shift, term: Math.max(0, term), asSent };
  }

  /** Pairs a number that was read from a request with the number as the program sent it. */
  asSent(value: number, field: "index" | "commit"): SentNumber {
    const shift = field === "index" ? this.shift : [...this.shapes.values()].find(({ commit }) => commit)?.commitShift;
    return { value, sent: value - (shift ?? 0) };
  }

  /** Returns a request's commit index, null if only other forms carry one, or undefined if it can't be read. */
  private commitIn(root: unknown, { commit, commitShift = 0 }: RequestShape): number | null | undefined {
    // This form has no commit index. Unless another form has one, assume that we just failed to find the field.
    if (commit === null) return this.hasCommitField ? null : undefined;
    const sentCommit = integerAt(root, commit);
    return sentCommit === undefined ? undefined : Math.max(0, sentCommit + commitShift);
  }
}

/** Returns the name of the term field that all forms share. This breaks the tie if several fields equal the term. */
function commonTermName(readers: readonly (readonly [form: string, reader: RequestReader])[]): string | undefined {
  const [first = [], ...others] = readers.map(([, reader]) => reader.termNames());
  const common = [...new Set(first)].filter((name) => others.every((names) => names.includes(name)));
  return others.length > 0 && common.length === 1 ? common[0] : undefined;
}

/** Whether a message omits the list of entries and has no other list, as many heartbeats do. */
function lacksList(root: unknown, path: string): boolean {
  return isObject(root) && (valueAt(root, path) ?? undefined) === undefined && listsIn(root).length === 0;
}

/** Lists the messages between servers, each with its sender's last save. */
function collectSamples(
  events: readonly TraceEvent[],
  servers: number,
  read: (state: string) => SavedState | undefined,
): RequestSample[] {
  const parse = memoizeByText(parseJson);
  const disks = new Map<NodeId, RequestSample["disk"]>();
  return events.flatMap((event) => {
    if (event.kind === "save") disks.set(event.server, lazily(read, event.state));
    if (event.kind !== "send" || event.server >= servers) return [];
    return [{ send: event, root: parse(event.args), disk: disks.get(event.server) ?? (() => undefined) }];
  });
}

/** Defers parsing a saved state until it is first needed, because most never are. */
function lazily(read: (state: string) => SavedState | undefined, state: string): RequestSample["disk"] {
  let cached: { value: SavedState | undefined } | undefined;
  return () => (cached ??= { value: read(state) }).value;
}

function integerAt(root: unknown, path: string | undefined): number | undefined {
  const value = path === undefined ? undefined : valueAt(root, path);
  return isInteger(value) ? value : undefined;
}
