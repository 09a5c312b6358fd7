/**
 * Collects what a Raft run proves through the lab's interface alone, such as the index and term of each command.
 * Students choose their own formats for messages and saved state, and the parsers in this folder infer those formats by
 * matching them against this evidence.
 */
import { getOrInsert } from "../../../base/get-or-insert";
import { canonical, canonicalOf } from "../../../engine/trace/canonical";
import type { EventOf, JsonText, NodeId, TraceEvent } from "../../../engine/trace/event";
import type { Turn } from "../../../engine/trace/turns";
import { isKind } from "../../search-lists";
import type { ObservedEntry } from "../message";

/**
 * The fraction of the evidence that an inferred layout must explain. It is below 1 because bugs can contradict the
 * layout.
 */
export const MIN_SHARE = 0.8;

/**
 * The minimum length of a recognizable command. Shorter values, such as `0`, appear in too many places to prove
 * anything.
 */
const COMMAND_LENGTH_MIN = 4;

/** The state of a server in the turn (its handling of one event) in which it sent or saved something. */
interface TurnContext {
  /** The term and the role at the end of the turn. */
  term?: number | undefined;
  isLeader: boolean;
  /** The term at the start of the turn. */
  termBefore?: number | undefined;
  /** Whether the term increased during the turn. */
  hasTermRisen: boolean;
  /** Whether the message may be a reply, because its sender is handling a request from its receiver. */
  isAnswering: boolean;
  /** The highest applied index before the turn, and after it. */
  applied: readonly number[];
}

/**
 * The facts that a run proves regardless of the program's data formats: the index and term of each command, and each
 * server's term.
 */
export class Evidence {
  /** All commands passed to `start`, however short. */
  private readonly started = new Set<string>();
  private readonly knownIndices = new Map<string, Set<number>>();
  /** The term of each command that a leader accepted, keyed by `index command`. */
  private readonly termsByIndexAndCommand = new Map<string, number>();
  private readonly termsOfIndices = new Map<number, Set<number>>();
  /** The last index of each snapshot. */
  readonly snapshots = new Set<number>();
  readonly snapshotTexts = new Set<string>();
  /** The last index of each snapshot that a service made, keyed by the snapshot's content. */
  readonly snapshotEnds = new Map<string, number>();
  private readonly indicesBySnapshot = new Map<string, number[]>();
  /** The event in which the first command appears. Before it, all logs are empty. */
  readonly firstCommandAt: number;
  /** The first event in which each server made or had a snapshot. */
  private readonly snapshotAt = new Map<NodeId, number>();
  private readonly contexts = new Map<number, TurnContext>();

  constructor(events: readonly TraceEvent[], turns: readonly Turn[]) {
    const commands = new Map<NodeId, string>();
    const first = events.find(isKind("start", "apply", "invoke"));
    this.firstCommandAt = first?.n ?? Infinity;
    for (const event of events) {
      if (event.kind === "start") {
        commands.set(event.server, event.command);
        this.started.add(canonical(event.command));
      }
      if (event.kind === "started" && event.isLeader) this.recordCommand(commands.get(event.server), event);
      else if (event.kind === "apply") this.recordCommand(event.command, event);
      else if ("snapshot" in event && event.snapshot !== undefined) this.learnSnapshot(event, event.snapshot);
    }
    this.learnTurns(turns);
  }

  get hasCommands(): boolean {
    return this.firstCommandAt < Infinity;
  }

  private learnSnapshot(event: EventOf<"snapshot" | "applySnapshot" | "save">, text: string): void {
    if (text !== "" && !this.snapshotAt.has(event.server)) this.snapshotAt.set(event.server, event.n);
    if (event.kind === "snapshot") this.snapshotEnds.set(text, event.index);
    this.snapshotTexts.add(text);
    if (event.kind === "save") return;
    this.snapshots.add(event.index);
    this.indicesBySnapshot.set(text, [...this.endsOf(text), event.index]);
  }

  /** Returns the indices with which a service has made or received this snapshot. */
  endsOf(snapshot: string): readonly number[] {
    return this.indicesBySnapshot.get(snapshot) ?? [];
  }

  private recordCommand(command: JsonText | undefined, { index, term }: { index: number; term?: number }): void {
    if (command === undefined || command.length < COMMAND_LENGTH_MIN || command === "null") return;
    const key = canonical(command);
    getOrInsert(this.knownIndices, key, () => new Set()).add(index);
    if (term === undefined) return;
    this.termsByIndexAndCommand.set(`${index} ${key}`, term);
    getOrInsert(this.termsOfIndices, index, () => new Set()).add(term);
  }

  /** Records a `TurnContext` for every effect of every turn, by event number. */
  private learnTurns(turns: readonly Turn[]): void {
    const states = new Map<NodeId, { term: number; isLeader: boolean }>();
    const applied = new Map<NodeId, number>();
    for (const { server, trigger, waited, effects } of turns) {
      const before = states.get(server)?.term ?? 0;
      const reported = effects.findLast(isKind("state"));
      const after = reported ?? states.get(server);
      if (reported !== undefined) states.set(server, reported);
      const appliedIndices = effects.flatMap((each) =>
        each.kind === "apply" || each.kind === "applySnapshot" ? each.index : [],
      );
      const highest = trigger.kind === "boot" ? 0 : (applied.get(server) ?? 0);
      applied.set(server, Math.max(highest, ...appliedIndices));
      const { term, isLeader = false } = after ?? {};
      const context = { term, isLeader, hasTermRisen: (term ?? 0) > before, applied: [highest, applied.get(server)!] };
      for (const effect of effects) {
        const to = effect.kind === "send" ? effect.to : undefined;
        const isAnswering = [trigger, ...waited].some((each) => each.kind === "deliver" && each.from === to);
        this.contexts.set(effect.n, { ...context, termBefore: before, isAnswering });
      }
    }
  }

  hasSnapshot(server: NodeId, n: number): boolean {
    return n >= (this.snapshotAt.get(server) ?? Infinity);
  }

  /** Whether no snapshot existed yet at event `n`, so that no log had been compacted. */
  isBeforeSnapshots(n: number): boolean {
    return n < Math.min(...this.snapshotAt.values());
  }

  /**
   * Whether a leader accepted an entry with this term at `index`. Returns undefined if no entry is known at that index.
   */
  hasTerm(index: number, term: unknown): boolean | undefined {
    return this.termsOfIndices.get(index)?.has(term as number);
  }

  /** Returns the context of a send, a reply or a save, given its event number. */
  at(n: number): TurnContext {
    return this.contexts.get(n) ?? { isLeader: false, hasTermRisen: false, isAnswering: false, applied: [] };
  }

  /** Returns the log index of a command, or undefined if the value isn't a command or appears at several indices. */
  indexOf(value: unknown): number | undefined {
    const knownIndices = this.indicesOf(value);
    return knownIndices?.size === 1 ? [...knownIndices][0] : undefined;
  }

  /**
   * Checks entries that are said to follow index `before`. Returns true if the run shows any of their commands at the
   * index that this implies, false if it shows them only at other indices, and undefined if it shows none of them.
   */
  isPlacedAfter(before: number, entries: readonly ObservedEntry[]): boolean | undefined {
    let isPlaced: false | undefined;
    for (const [i, { command }] of entries.entries()) {
      const knownIndices = command === undefined ? undefined : this.knownIndices.get(canonical(command));
      if (knownIndices?.has(before + 1 + i)) return true;
      if (knownIndices !== undefined) isPlaced = false;
    }
    return isPlaced;
  }

  /** Whether this value was passed to `start`. That proves little for a short value such as a number. */
  wasStarted(value: unknown): boolean {
    return value !== undefined && this.started.has(canonicalOf(value));
  }

  /** Whether the run has any command that is long enough to recognize. */
  get knowsCommands(): boolean {
    return this.knownIndices.size > 0;
  }

  isCommand(value: unknown): boolean {
    return this.indicesOf(value) !== undefined;
  }

  /** Returns the term of a command at an index, if a leader's `start` returned one. */
  termOf(value: unknown, index: number): number | undefined {
    return this.termsByIndexAndCommand.get(`${index} ${canonicalOf(value)}`);
  }

  private indicesOf(value: unknown): ReadonlySet<number> | undefined {
    if (value === undefined || this.knownIndices.size === 0) return undefined;
    const json = JSON.stringify(value);
    return json.length < COMMAND_LENGTH_MIN ? undefined : this.knownIndices.get(canonical(json));
  }
}
