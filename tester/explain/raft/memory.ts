/**
 * Tells the Raft diagnosis what a server's vote and log were in memory, before and after each turn (its handling of one
 * event). The values come from an inspected replay, a second run that records the servers' fields. Saves and messages
 * only suggest what is in a server's memory, so the fields overrule them.
 *
 * Without fields, as in another language or in the message that a grade stores, a report's sentences rest on what was
 * saved, sent or answered. A long suite (claims.long.test.ts) compares the printed sentences with the fields, for every
 * buggy Raft in the kit's bank of bugs.
 */
import { countBefore } from "../../engine/trace/count-before";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { isTurn, type Turn } from "../../engine/trace/turns";
import type { Known, Log } from "../server-state";
import type { ConfirmedParse } from "./confirming/confirmed-parse";
import { endOfAppend, type LogEnd } from "./message";
import type { RuleName } from "./rule";
import { lastIndex, termOfEntry, type SavedState } from "./saved-state";
import { raftServers } from "./server-tracker";

/**
 * These rules are about what a server holds in memory, but their detectors read its saves. Such a finding is dropped if
 * a replay shows that the save differed from the memory.
 */
export const RULES_READ_FROM_SAVES: readonly RuleName[] = [
  "vote-kept-in-its-term",
  "vote-survives-a-crash",
  "matching-entries-kept",
  "snapshot-replaces-its-prefix",
  "restored-as-saved",
];

/** The rules whose findings a server's fields may overrule: those above, and those whose detectors ask `Memory`. */
export const RULES_ABOUT_MEMORY: ReadonlySet<string> = new Set<RuleName>([
  ...RULES_READ_FROM_SAVES,
  "previous-entry-checked",
  "refusal-changes-nothing",
  "conflicts-removed",
  "entries-stored-as-sent",
  "saved-before-answered",
]);

/** A log in a server's memory, with the indices of Figure 2. */
export class LogInMemory {
  constructor(private readonly log: Log) {}

  get lastIndex(): number {
    return this.log.first + this.log.length - 1;
  }

  /** Undefined if a snapshot covers the last entry. */
  get end(): LogEnd | undefined {
    const index = this.lastIndex;
    const term = this.termOfIndex(index);
    return term === undefined ? undefined : { index, term };
  }

  /** Returns undefined if the log ends before the index, or a snapshot covers it. */
  termOfIndex(index: number): number | undefined {
    if (index === 0) return 0;
    return index > this.lastIndex ? undefined : this.log.entries[index - this.log.first]?.term;
  }

  /** Returns undefined if a snapshot covers the index. */
  has({ index, term }: LogEnd): boolean | undefined {
    return index > 0 && index < this.log.first ? undefined : this.termOfIndex(index) === term;
  }

  /** Whether a saved log has the same entries, apart from those that either has compacted. */
  equals(saved: SavedState): boolean {
    const isShared = (i: number) => {
      const index = saved.base + 1 + i;
      return this.has({ index, term: termOfEntry(saved, index)! }) !== false;
    };
    return lastIndex(saved) === this.lastIndex && saved.entries.every((_, i) => isShared(i));
  }
}

/** A server's fields at the end of a turn. A field that can't be read is undefined. */
export interface FieldsInMemory {
  votedFor?: NodeId | null | undefined;
  log?: LogInMemory | undefined;
}

/** Whether a saved log can stand for the log in memory. That is false only if the fields contradict it. */
export function mayBeInMemory(saved: SavedState | undefined, { log }: FieldsInMemory): boolean {
  return saved === undefined || log === undefined || log.equals(saved);
}

/** A server's fields after the turn whose last event has number `n`. */
interface TurnEnd extends FieldsInMemory {
  n: number;
  server: NodeId;
}

export class Memory {
  private readonly turnEnds: ReadonlyMap<NodeId, readonly TurnEnd[]>;
  private readonly areLogsConfirmed: boolean;

  /** @param states empty if the run wasn't inspected. Then nothing is known. */
  constructor(run: ConfirmedParse, trace: readonly TraceEvent[], states: readonly Inspected[]) {
    this.turnEnds = Map.groupBy(turnEndsIn(trace, states, run.servers), ({ server }) => server);
    this.areLogsConfirmed = this.turnEnds.size > 0 && this.agreesWithRequests(run);
  }

  /** Returns a server's fields just before it handles an event. Nothing is known before a boot. */
  before({ kind, server, n }: TraceEvent & { server: NodeId }): FieldsInMemory {
    return kind === "boot" ? {} : this.withoutUnconfirmedLog(this.endsOf(server)[this.firstFrom(server, n) - 1]);
  }

  after(turn: Turn): FieldsInMemory {
    return this.withoutUnconfirmedLog(this.endOf(turn));
  }

  /** Returns the fields recorded after a turn. A turn that ended early (`isCut`) has none. */
  private endOf({ server, trigger, effects, isCut }: Turn): TurnEnd | undefined {
    return isCut ? undefined : this.endsOf(server)[this.firstFrom(server, (effects.at(-1) ?? trigger).n)];
  }

  private endsOf(server: NodeId): readonly TurnEnd[] {
    return this.turnEnds.get(server) ?? [];
  }

  /** Returns the position of a server's first turn that ends at event `n` or later. */
  private firstFrom(server: NodeId, n: number): number {
    return countBefore(this.endsOf(server), n);
  }

  /**
   * Hides the log unless the run confirms how we read its indices. An empty log stays, since it is empty in any format.
   */
  private withoutUnconfirmedLog({ votedFor, log }: FieldsInMemory = {}): FieldsInMemory {
    return { votedFor, log: this.areLogsConfirmed || log?.lastIndex === 0 ? log : undefined };
  }

  /**
   * A log's indices are inferred from its fields' names. They are right if every leader holds the entries that it
   * sends, and some request reaches the end of its leader's log.
   */
  private agreesWithRequests(run: ConfirmedParse): boolean {
    const sent = run.items.filter(isTurn).flatMap((turn) => {
      const log = this.endOf(turn)?.log;
      return log === undefined ? [] : lastEntriesSent(run, turn).map((entry) => ({ log, entry }));
    });
    return (
      sent.every(({ log, entry }) => log.has(entry) !== false) &&
      sent.some(({ log, entry }) => log.lastIndex === entry.index)
    );
  }
}

/** Returns the last entry of each AppendEntries that a server sends as leader, unless it steps down in this turn. */
function lastEntriesSent(run: ConfirmedParse, { effects }: Turn): LogEnd[] {
  if (effects.some((each) => each.kind === "state" && !each.isLeader)) return [];
  return effects.flatMap((send) => {
    const request = send.kind === "send" ? run.requestOf(send) : undefined;
    const sender = request && run.parsed.evidence.at(send.n);
    if (request?.kind !== "append" || request.entries.length === 0 || !sender!.isLeader) return [];
    return sender!.term === request.term ? [{ index: endOfAppend(request), term: request.entries.at(-1)!.term }] : [];
  });
}

function observedValue<T>({ value, isInferred }: Known<T>): T | undefined {
  return isInferred ? undefined : value;
}

function turnEndsIn(events: readonly TraceEvent[], states: readonly Inspected[], servers: number): TurnEnd[] {
  const own = states.filter(({ server }) => server < servers);
  if (own.every(({ fields }) => fields === "{}")) return [];
  const tracker = raftServers(servers);
  const byEvent = Map.groupBy(own, ({ n }) => n);
  return events.flatMap((event) => {
    const ended = byEvent.get(event.n) ?? [];
    tracker.take(event, ended);
    return ended.map(({ n, server }) => {
      const { votedFor, log } = tracker.states[server];
      const entries = observedValue(log);
      return { n, server, votedFor: observedValue(votedFor), log: entries && new LogInMemory(entries) };
    });
  });
}
