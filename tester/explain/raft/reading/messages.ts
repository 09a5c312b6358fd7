/** Parses the requests that the servers of one run send each other. */
import { groupBy } from "../../../base/group-by";
import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
import { parseJson } from "../../../engine/trace/json-text";
import type { RaftRequest, SeenEntry } from "../message";
import { entryOf } from "./entries";
import type { Evidence } from "./evidence";
import { Ids } from "./ids";
import { integerPaths, listOf, listPaths, scalarsIn, valueAt } from "./json";
import { RequestReader, type RequestSample, type RequestShape } from "./request-reader";

/** Matches the paths of fields that give a message's kind, if one method carries several: `{ type: "vote", … }`. */
const KIND = /(type|kind)$/i;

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
  ) {
    const sends = events.filter((event) => event.kind === "send").filter(({ server }) => server < servers);
    const samples = sends.map((send) => ({ send, root: parseJson(send.args) }));
    const byForm = groupBy(samples, (sample) => `${nameOf(sample)} ${integerPaths(sample.root).join()}`);
    const readers = [...byForm].map(([form, own]) => {
      for (const { send } of own) this.forms.set(send.call, form);
      if (own.some(({ send }) => evidence.at(send.n).isLeader)) this.formsOfLeaders.add(form);
      const reader = new RequestReader(nameOf(own[0]), own, evidence);
      if (reader.shape !== undefined) this.shapes.set(form, reader.shape);
      return reader;
    });
    this.shift = this.countFromOne(readers.filter(({ shape }) => shape));
    this.ids = new Ids(this.candidates(byForm));
    for (const { send, root } of samples) {
      const request = this.read(send, root);
      if (request !== undefined) this.requests.set(send.call, request);
    }
  }

  /**
   * Returns the offset that makes indices count from 1. A program's first command may have index 1, index 0, or a
   * higher index if the log starts with a non-command entry. We assume that all of a program's messages count the same
   * way.
   */
  private countFromOne(readers: readonly RequestReader[]): number {
    const filledAt = Math.min(this.evidence.firstCommandAt, ...readers.map(({ firstEntryAt }) => firstEntryAt));
    const ends = readers.map((reader) => ({ shape: reader.shape!, end: reader.emptyEndBefore(filledAt) }));
    const known = ends.filter(({ end }) => end !== undefined);
    const leading = known.filter(({ shape }) => shape.kind !== "vote");
    // Empty logs end at index 0 even if a buggy program misnumbers its entries.
    const ofEmptyLogs = (leading.length > 0 ? leading : known).map(({ end }) => end!);
    const impliedShift = ofEmptyLogs.length > 0 ? 0 - Math.min(...ofEmptyLogs) : 0;
    // Indices often start at 0. Accept a first index above 1 only if all messages agree on it.
    const shift = impliedShift < 0 && known.some(({ end }) => end! + impliedShift !== 0) ? 0 : impliedShift;
    // If candidates count differently from leaders, we can't tell whether that is a bug, so we don't read their log
    // positions.
    for (const { shape, end } of known) if (shape.kind === "vote" && end! + shift !== 0) shape.index = undefined;
    for (const reader of readers) reader.shape!.commitShift = reader.commitShift(shift);
    return shift;
  }

  private candidates(byForm: ReadonlyMap<string, readonly RequestSample[]>): [id: unknown, node: NodeId][] {
    return [...this.shapes].flatMap(([form, { candidate }]) => {
      if (candidate === undefined) return [];
      return byForm.get(form)!.map(({ root, send }): [unknown, NodeId] => [valueAt(root, candidate), send.server]);
    });
  }

  /**
   * Returns a call's request in the form of Figure 2, or undefined if it is another kind of message or can't be read.
   */
  requestOf(call: number): RaftRequest | undefined {
    return this.requests.get(call);
  }

  /** Returns a call's form: its method, its kind if the method carries several, and the names of its numbers. */
  formOf(call: number): string | undefined {
    return this.forms.get(call);
  }

  /** Whether leaders ever send this form of message. If they don't, it can't carry entries. */
  isOfLeaders(call: number): boolean {
    return this.formsOfLeaders.has(this.forms.get(call)!);
  }

  /** Whether a message contains a command, a snapshot, or a non-empty object or array. */
  private isLoaded(root: unknown): boolean {
    const isFilled = (value: unknown): boolean =>
      typeof value === "object" && value !== null && Object.keys(value).length > 0;
    const { snapshotTexts } = this.evidence;
    return Object.values(root as object).some((value) => {
      return isFilled(value) || this.evidence.isCommand(value) || snapshotTexts.has(value as string);
    });
  }

  private read({ call, server }: EventOf<"send">, root: unknown): RaftRequest | undefined {
    const shape = this.shapes.get(this.forms.get(call)!);
    if (shape === undefined) return undefined;
    // All requests of a form have the same numbers.
    const numberAt = (path: string | undefined): number => (path === undefined ? NaN : (valueAt(root, path) as number));
    const [term, index, indexTerm] = [
      numberAt(shape.term),
      numberAt(shape.index) + this.shift,
      numberAt(shape.indexTerm),
    ];
    const leaderCommit =
      shape.commit === undefined ? undefined : Math.max(0, numberAt(shape.commit) + shape.commitShift!);
    switch (shape.kind) {
      case "heartbeat":
        return { kind: "heartbeat", term, isLoaded: this.isLoaded(root), leaderCommit };
      case "vote": {
        const asked = shape.candidate === undefined ? server : this.ids.nodeOf(valueAt(root, shape.candidate));
        const log = shape.index === undefined ? undefined : { index, term: Math.max(0, indexTerm) };
        return { kind: "vote", term, candidate: asked ?? server, log };
      }
      case "install": {
        const texts = [...scalarsIn(root).values()].filter((value) => typeof value === "string");
        return { kind: "install", term, lastIncludedIndex: index, lastIncludedTerm: indexTerm, texts };
      }
      case "append": {
        const entries = this.entriesIn(root, shape);
        this.hasGaps ||= entries === undefined;
        if (entries === undefined) return { kind: "heartbeat", term, isLoaded: this.isLoaded(root) };
        return {
          kind: "append",
          term,
          prevLogIndex: index,
          prevLogTerm: Math.max(0, indexTerm),
          entries,
          leaderCommit,
        };
      }
    }
  }

  /** Returns undefined if the request may have entries that can't be read. */
  private entriesIn(root: unknown, { entries: path, entry }: RequestShape): SeenEntry[] | undefined {
    if (path === undefined) return this.isLoaded(root) ? undefined : [];
    // Many heartbeats omit the list of entries.
    if ((valueAt(root, path) ?? null) === null && listPaths(root).length === 0) return [];
    const entries = listOf(root, path)?.map((item) => entryOf(item, entry!));
    return entries?.every((each) => each !== undefined) ? entries : undefined;
  }
}

/** Returns a request's method, followed by its kind if it names one. */
function nameOf({ send, root }: RequestSample): string {
  return [send.method, ...[...scalarsIn(root)].flatMap(([path, value]) => (KIND.test(path) ? value : []))].join(" ");
}
