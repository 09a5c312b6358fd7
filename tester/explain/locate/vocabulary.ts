/**
 * Finds a submission's own names for the parts of Raft's state and messages, so that a failure report can point to the
 * code that uses them. Most programs keep the names of Figure 2. For the others, a replay shows which field plays which
 * part: the term, say, is the field whose value `getState` reports.
 *
 * Start at `namesOf`. It tries the usual names first, and otherwise asks the part's entry in `learners`. The private
 * methods below it are the learners' tools: the first three look at recorded code, and the last three at messages.
 */
import type { Probe } from "../../engine/runtime/program";
import { parseFields } from "../../engine/trace/json-text";
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import { fieldsIn, inputsOf, readsOf } from "../replay/flow";
import { builtField, changedField } from "../replay/names";
import type { RecordedHit } from "../replay/probed";
import type { Recording } from "../replay/recording";

/** The usual names of the fields of a server's state. */
export const STATE_NAMES = {
  term: /^(cur\w*)?term$/i,
  vote: /^vote(d(for)?)?$/i,
  role: /^(role|state|status|mode|phase)$/i,
  log: /^(logs?|(log)?entries)$/i,
  commit: /^(?!leader)\w*commit/i,
  next: /^next(i|s?$)/i,
  match: /^(match|acked)/i,
  base: /included|^(base|offset|snap\w*(index|idx))/i,
};

/** The usual names of the fields of messages. */
export const MESSAGE_NAMES = {
  lastLog: /^last(?!inc)\w*term$/i,
  previous: /^prev/i,
  entries: STATE_NAMES.log,
  leaderCommit: /commit/i,
  included: /included/i,
  verdict: /^(success|(vote)?granted)$/i,
};

export type StatePart = keyof typeof STATE_NAMES;
export type Part = StatePart | keyof typeof MESSAGE_NAMES;

/** A few turns or messages of a kind are enough to tell their fields. */
const SAMPLE_SIZE = 20;
/** The fields of one new object stand at most this many lines apart. */
const LINES_APART = 2;

type Message = Record<string, unknown>;

function hasList(message: Message): boolean {
  return Object.values(message).some(Array.isArray);
}

function byFrequency(names: readonly string[]): string[] {
  return [...Map.groupBy(names, String).values()].sort((a, b) => b.length - a.length).map(([name]) => name);
}

export class Vocabulary {
  private readonly namesByPart = new Map<Part, ReadonlySet<string>>();

  /**
   * For each part, how to infer its field names from the replay. This is used only if no name in the program matches
   * the usual pattern.
   */
  private readonly learners: Partial<Record<Part, () => string[]>> = {
    term: () => this.fieldsReadByGetState((read, { term }) => read.result === `${term}`).slice(0, 1),
    role: () =>
      this.without(
        this.fieldsReadByGetState((_, { isLeader }) => isLeader),
        "term",
      ).slice(0, 1),
    log: () => [...this.namesOf("entries")].filter((name) => this.run.structure.writersOf(name).length > 0),
    // The commit index is the field that an AppendEntries carries unchanged, besides the term and the log. Figure 2
    // lists it last.
    commit: () =>
      this.without(
        fieldsIn(
          this.run,
          this.firstAppendHits().flatMap((hit) => readsOf(this.run, hit)),
        ),
        "term",
        "log",
      ).slice(-1),
    // The first request of a run asks for votes, and only an AppendEntries has a list.
    lastLog: () => this.fieldsOnlyIn((_, position) => position === 0),
    previous: () => this.fieldsOnlyIn(hasList),
    entries: () => this.keysWith("send", Array.isArray),
    verdict: () => this.keysWith("answer", (value) => typeof value === "boolean"),
  };

  constructor(private readonly run: Recording) {}

  /**
   * Returns the program's field names for a part of the state or of a message, such as `votedFor` for "vote". The set
   * may be empty.
   */
  namesOf(part: Part): ReadonlySet<string> {
    if (!this.namesByPart.has(part)) {
      const fieldOf = part in STATE_NAMES ? changedField : builtField;
      const pattern = { ...STATE_NAMES, ...MESSAGE_NAMES }[part];
      const usual = this.run.structure.probes
        .flatMap((probe) => fieldOf(probe) ?? [])
        .filter((name) => pattern.test(name));
      // Parts are learned from each other, so store an answer first to prevent endless recursion.
      this.namesByPart.set(part, new Set(usual));
      if (usual.length === 0) this.namesByPart.set(part, new Set(this.learners[part]?.()));
    }
    return this.namesByPart.get(part)!;
  }

  has(part: Part, name: string | undefined): boolean {
    return name !== undefined && this.namesOf(part).has(name);
  }

  /** Drops the fields that play one of some parts. */
  without(fields: readonly string[], ...parts: Part[]): string[] {
    return fields.filter((field) => !parts.some((part) => this.has(part, field)));
  }

  /** Returns the name of the RPC that a probe's line has in quotes, such as `Raft.RequestVote`, or "". */
  rpcAt(probe: Probe): string {
    return /["'`](\w+\.\w+)["'`]/.exec(this.run.structure.textAt(probe))?.[1] ?? "";
  }

  /** Whether a probe sets the command of a message for the service. A log entry has a command too, but also a term. */
  readonly isApply = (probe: Probe): boolean => {
    const isTerm = (each: Probe) =>
      builtField(each)?.toLowerCase() === "term" &&
      each.within === probe.within &&
      Math.abs(each.line - probe.line) <= LINES_APART;
    return builtField(probe)?.toLowerCase() === "command" && !this.run.structure.probes.some(isTerm);
  };

  /** Returns the fields that `getState` reads in the turns that change its result, among the reads that fit. */
  private fieldsReadByGetState(fits: (read: RecordedHit, event: EventOf<"state">) => boolean): string[] {
    const { run } = this;
    const isReport = ({ probe }: RecordedHit) =>
      run.structure.functionAround(probe)?.name?.toLowerCase() === "getstate";
    const reads = this.sample("state").map(([event, hits]) =>
      hits
        .filter(isReport)
        .flatMap((hit) => inputsOf(run, hit))
        .filter((read) => fits(read, event)),
    );
    return byFrequency(reads.flatMap((each) => fieldsIn(run, each)));
  }

  /** Returns the hits that built the first AppendEntries. */
  private firstAppendHits(): RecordedHit[] {
    const builds = this.sample("send").map(([, hits]) =>
      hits.filter(({ probe }) => this.has("previous", builtField(probe))),
    );
    return builds.find(({ length }) => length > 0) ?? [];
  }

  /** Samples events of a kind, each with the hits of its turn. It takes one event for each path through the code. */
  private sample<Kind extends TraceEvent["kind"]>(kind: Kind): [EventOf<Kind>, RecordedHit[]][] {
    const { lines, events } = this.run;
    const own = events.filter((event) => event.kind === kind && lines.turnAt(event.n)) as EventOf<Kind>[];
    const byPath = new Map(own.map((event) => [lines.turnAt(event.n)!.ran, event]));
    return [...byPath.values()].slice(0, SAMPLE_SIZE).map((event) => [event, lines.hitsOf(lines.turnAt(event.n)!)]);
  }

  /** Returns one request or reply between servers of each shape. */
  private messages(kind: "send" | "answer"): Message[] {
    const texts = this.run.events.flatMap((event) => {
      if (event.kind !== kind || Math.max(event.server, event.to) >= this.run.servers) return [];
      return "args" in event ? event.args : event.reply;
    });
    // To parse few messages, keep one for each beginning, ignoring numbers.
    const beginnings = new Map(texts.map((text) => [text.slice(0, 60).replace(/\d+/g, ""), text]));
    const messages = [...beginnings.values()].slice(0, 4 * SAMPLE_SIZE).map(parseFields);
    return [...new Map(messages.map((message) => [Object.keys(message).join(), message])).values()];
  }

  private keysWith(kind: "send" | "answer", isMatch: (value: unknown) => boolean): string[] {
    return this.messages(kind).flatMap((message) => Object.keys(message).filter((key) => isMatch(message[key])));
  }

  /** Returns the fields that only a kind of request has, except lists and the term. */
  private fieldsOnlyIn(isMatch: (message: Message, position: number) => boolean): string[] {
    const others = this.messages("send").filter((message, i) => !isMatch(message, i));
    const keys = this.keysWith("send", (value) => !Array.isArray(value));
    return keys.filter(
      (key) => !others.some((message) => key in message) && !this.has("term", key) && !STATE_NAMES.term.test(key),
    );
  }
}
