/**
 * Finds a program's own names for the parts of Raft. Most programs keep the names of Figure 2. For the others, the run
 * shows which field plays which part: the base of the log, say, is the field that takes the index of each snapshot.
 */
import { groupBy } from "../../base/index";
import type { Probe } from "../../engine/index";
import { fieldsOf, type EventOf, type TraceEvent } from "../../engine/trace/index";
import { conditionsOf, fieldsBehind, readsOf } from "../replay/flow";
import { builtField, changedField } from "../replay/names";
import type { ProbeFilter } from "../replay/outline";
import type { Step } from "../replay/probed";
import { endOf, type Recording } from "../replay/recording";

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

/** What a request depends on, besides the next index. */
const OTHER_PARTS = ["term", "role", "log", "base", "commit"] as const;
/** A few turns or messages of a kind are enough to tell their fields. */
const SAMPLE = 12;
/** The fields of one new object stand at most this many lines apart. */
const LINES_APART = 2;

type Message = Record<string, unknown>;

function hasList(message: Message): boolean {
  return Object.values(message).some(Array.isArray);
}

export class Vocabulary {
  private readonly known = new Map<Part, ReadonlySet<string>>();

  private readonly learn: Partial<Record<Part, () => string[]>> = {
    term: () => this.fieldSetBy("state", ({ result }, { term }) => result === `${term}` && term > 0),
    vote: () =>
      this.fieldSetBy(
        "deliver",
        (step, { from }) =>
          from > 0 &&
          step.result === `${from}` &&
          readsOf(this.run, step).length === 1 &&
          !this.sets("term", step) &&
          !this.sets("commit", step),
      ),
    role: () => this.fieldSetBy("state", ({ result }, { isLeader }) => isLeader && result.startsWith('"')),
    log: () =>
      [...this.namesOf("entries")]
        .filter((name) => this.run.outline.writersOf(name).length > 0)
        .concat(this.fieldSetBy("start", ({ result }) => result === "")),
    base: () => this.fieldSetBy("snapshot", ({ result }, { index }) => result === `${index}`),
    commit: () =>
      this.fieldSetBy("apply", (step, { index }) => step.result === `${index}` && this.feeds(step, this.isApply)),
    match: () =>
      this.fieldSetBy("return", (step) => this.feeds(step, (probe) => this.has("commit", changedField(probe)))),
    next: () => {
      const fields = this.fieldsBehindHeartbeat().filter((field) => !OTHER_PARTS.some((part) => this.has(part, field)));
      return this.fieldSetBy("return", ({ probe }) => fields.includes(changedField(probe)!));
    },
    lastLog: () => this.fieldsOnlyIn((_, i) => i === 0),
    previous: () => this.fieldsOnlyIn(hasList),
    included: () => this.fieldsOnlyIn((message, i) => i > 0 && !hasList(message)),
    entries: () => this.keysWith("send", Array.isArray),
    verdict: () => this.keysWith("answer", (value) => typeof value === "boolean"),
  };

  constructor(private readonly run: Recording) {}

  namesOf(part: Part): ReadonlySet<string> {
    if (!this.known.has(part)) {
      const [fieldOf, pattern] = [
        part in STATE_NAMES ? changedField : builtField,
        { ...STATE_NAMES, ...MESSAGE_NAMES }[part],
      ];
      const usual = this.run.outline.probes
        .flatMap((probe) => fieldOf(probe) ?? [])
        .filter((name) => pattern.test(name));
      // One part is learned from another, so this one needs an answer before the learning begins.
      this.known.set(part, new Set(usual));
      if (usual.length === 0) this.known.set(part, new Set(this.learn[part]?.()));
    }
    return this.known.get(part)!;
  }

  has(part: Part, name: string | undefined): boolean {
    return name !== undefined && this.namesOf(part).has(name);
  }

  /** Whether a probe sets the command of a message for the service. A log entry has a command too, but also a term. */
  readonly isApply = (probe: Probe): boolean => {
    const isTerm = (each: Probe): boolean =>
      builtField(each)?.toLowerCase() === "term" &&
      each.within === probe.within &&
      Math.abs(each.line - probe.line) <= LINES_APART;
    return builtField(probe)?.toLowerCase() === "command" && !this.run.outline.probes.some(isTerm);
  };

  /** Returns the fields of the state from which a heartbeat computes its previous entry. */
  private fieldsBehindHeartbeat(): string[] {
    const { run } = this;
    const rounds = run.events.flatMap((event) => (event.kind === "send" && run.lines.turnAt(event.n)) || []);
    const isBuild = ({ probe }: Step): boolean => this.has("previous", builtField(probe));
    const round = rounds.find((turn) => turn.trigger?.kind === "fire" && run.lines.stepsOf(turn).some(isBuild));
    return round === undefined ? [] : fieldsBehind(run, run.lines.stepsOf(round).filter(isBuild));
  }

  private sets(part: Part, { probe }: Step): boolean {
    return this.has(part, changedField(probe));
  }

  /** Whether the last of some steps depends on the field that `write` changes, unless every step does. */
  private feeds(write: Step, isTarget: ProbeFilter): boolean {
    const { run } = this;
    const target = run.lastBefore(endOf(write.turn), run.outline.find(isTarget));
    if (target === undefined || isTarget(write.probe) || this.sets("term", write) || this.sets("role", write))
      return false;
    return fieldsBehind(run, [target, ...conditionsOf(run, target).slice(0, 3)]).includes(changedField(write.probe)!);
  }

  /** Returns the field that the turns with an event of a kind most often change first, among the changes that fit. */
  private fieldSetBy<Kind extends TraceEvent["kind"]>(
    kind: Kind,
    fits: (step: Step, event: EventOf<Kind>) => boolean,
  ): string[] {
    const { run } = this;
    const events = run.events.filter((event) => event.kind === kind && run.lines.turnAt(event.n)) as EventOf<Kind>[];
    const byPath = new Map(events.map((event) => [run.lines.turnAt(event.n)!.ran, event]));
    const names = [...byPath.values()].slice(0, SAMPLE).flatMap((event) => {
      const isChange = (step: Step): boolean => changedField(step.probe) !== undefined && !run.isRoutine(step.probe);
      const step = run.lines.stepsOf(run.lines.turnAt(event.n)!).find((each) => isChange(each) && fits(each, event));
      return step === undefined ? [] : changedField(step.probe)!;
    });
    return [...groupBy(names, String).values()].sort((a, b) => b.length - a.length).at(0) ?? [];
  }

  /** Returns one request or reply between servers of each shape. */
  private messages(kind: "send" | "answer"): Message[] {
    const texts = this.run.events.flatMap((event) =>
      event.kind !== kind || Math.max(event.server, event.to) >= this.run.servers
        ? []
        : "args" in event
          ? event.args
          : event.reply,
    );
    const beginnings = new Map(texts.map((text) => [text.slice(0, 60).replace(/\d+/g, ""), text]));
    const messages = [...beginnings.values()].slice(0, 4 * SAMPLE).map(fieldsOf);
    return [...new Map(messages.map((message) => [Object.keys(message).join(), message])).values()];
  }

  private keysWith(kind: "send" | "answer", isWanted: (value: unknown) => boolean): string[] {
    return this.messages(kind).flatMap((message) => Object.keys(message).filter((key) => isWanted(message[key])));
  }

  /** Returns the fields that only a kind of request has, except lists. The first request of a run asks for votes. */
  private fieldsOnlyIn(isWanted: (message: Message, position: number) => boolean): string[] {
    const others = this.messages("send").filter((message, i) => !isWanted(message, i));
    const keys = this.keysWith("send", (value) => !Array.isArray(value));
    return keys.filter(
      (key) => !others.some((message) => key in message) && !this.has("term", key) && !STATE_NAMES.term.test(key),
    );
  }
}
