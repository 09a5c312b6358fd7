/**
 * Tracks each Raft server's state at each event, for the timeline page. A value comes from the server's own fields, as
 * recorded by an inspected replay, if possible. Otherwise it is inferred from what the server sends, saves and applies,
 * or left unknown.
 */
import { parseFields } from "../../engine/trace/json-text";
import type { EventOf, JsonText, NodeId, TraceEvent } from "../../engine/trace/event";
import {
  BLANK_STATE,
  markInferred,
  type ObservedEntry,
  type Known,
  type Log,
  type ServerRole,
  type ObservedState,
} from "../server-state";
import { Servers } from "../server-tracker";
import { paperFieldsOf, withPaperNames } from "./paper-names";
import type { Fields } from "./parsing/json";

export interface ObservedRaftState extends ObservedState {
  /** Null if the server hasn't voted in this term. */
  votedFor: Known<NodeId | null>;
  /** A leader's nextIndex and matchIndex, as JSON. */
  nextIndex: Known<JsonText>;
  matchIndex: Known<JsonText>;
}

const BLANK: ObservedRaftState = { ...BLANK_STATE, votedFor: {}, nextIndex: {}, matchIndex: {} };

/** Common field names for the last index that a snapshot covers. */
export const SNAPSHOT_INDEX = ["lastIncludedIndex", "snapshotIndex"] as const;

/**
 * A change to a saved log: the first `kept` entries after index `base` stay, and the entries in `later` follow them.
 */
export interface SavedLogChange {
  base: number;
  kept: number;
  later: ObservedEntry[];
}

/**
 * What the tracker remembers about a server, besides the state that the page shows. A value is inferred only while
 * `fields` lacks the real one.
 */
interface Bookkeeping {
  /** The latest values of the fields of the server's Raft object, in this incarnation. */
  fields: Fields;
  /** The items of the server's own `log` field, including a dummy first entry if it has one. */
  entries: ObservedEntry[];
  /** Whether the log starts with a dummy entry, such as one for index 0. */
  hasDummy: boolean | undefined;
  /** The server's last vote, as far as its messages show. */
  vote?: { term: number; candidate: NodeId };
  hasSnapshot: boolean;
  /** The saved log, if saved-logs.ts has read it. It is more reliable than a log inferred from messages. */
  savedLog?: Log | undefined;
}

function roleIn(fields: Fields): ServerRole | undefined {
  for (const name of ["role", "state", "status"]) {
    const text = fields[name];
    const found = typeof text === "string" && /leader|candidate|follower/i.exec(text);
    if (found) return found[0].toLowerCase() as ServerRole;
  }
  return undefined;
}

function integer(value: unknown): number | undefined {
  return Number.isInteger(value) ? (value as number) : undefined;
}

function voteIn({ votedFor }: Fields): NodeId | null {
  return (integer(votedFor) ?? -1) < 0 ? null : (votedFor as NodeId);
}

function entryOf(inspected: unknown): ObservedEntry {
  const { term, command, index, ...rest } = withPaperNames(typeof inspected === "object" ? { ...inspected } : {});
  return { term: integer(term), command: JSON.stringify(command ?? rest), index: integer(index) };
}

class RaftServers extends Servers<ObservedRaftState> {
  private readonly bookkeeping: Bookkeeping[];
  /** The servers' requests by call number, which we need to interpret the replies. */
  private readonly requests = new Map<number, { method: string; args: JsonText }>();
  constructor(servers: number) {
    super(servers, BLANK);
    this.bookkeeping = Array.from({ length: servers }, newBookkeeping);
  }

  protected override onServerEvent(id: NodeId, event: TraceEvent & { server: NodeId }): void {
    switch (event.kind) {
      case "state":
        return this.state(id, event);
      case "send":
        this.requests.set(event.call, event);
        return this.onSend(id, event.method, paperFieldsOf(event.args));
      case "answer":
        return this.onAnswer(id, event);
      case "started":
        return this.recordStart(id, event);
      case "apply":
        return this.recordApply(id, event.index);
      case "applySnapshot":
        this.bookkeeping[id].hasSnapshot = true;
        return this.recordApply(id, event.index);
      case "snapshot":
        this.bookkeeping[id].hasSnapshot = true;
        return;
      case "save":
        return this.onSave(id, event.state);
      default:
        super.onServerEvent(id, event);
    }
  }

  protected override boot(id: NodeId, incarnation: number): void {
    const { hasSnapshot, hasDummy, savedLog } = this.bookkeeping[id];
    const { isCut, votedFor, log } = this.states[id];
    this.bookkeeping[id] = { ...newBookkeeping(), hasSnapshot, hasDummy, savedLog };
    const isFirst = incarnation === 1;
    // The server may have restored what it saved, but its volatile state is gone.
    this.states[id] = {
      ...BLANK,
      isUp: true,
      isCut,
      role: markInferred<ServerRole>("follower"),
      votedFor: isFirst ? markInferred(null) : asInferred(votedFor),
      log: isFirst ? markInferred({ first: 1, length: 0, entries: [] }) : asInferred(log),
      commitIndex: hasSnapshot ? {} : markInferred(0),
      lastApplied: hasSnapshot ? {} : markInferred(0),
    };
  }

  private state(id: NodeId, { term, isLeader }: EventOf<"state">): void {
    const { role: before, term: earlier, votedFor } = this.states[id];
    const { vote, fields } = this.bookkeeping[id];
    const hasVoted = vote?.term === term;
    const isCandidate = hasVoted && vote.candidate === id && before.value !== "leader";
    const role: ServerRole = isLeader ? "leader" : isCandidate ? "candidate" : "follower";
    this.change(id, { term: { value: term } });
    if (roleIn(fields) === undefined) this.change(id, { role: isLeader ? { value: role } : markInferred(role) });
    const hasNoVote = earlier.value !== undefined && term > earlier.value && !hasVoted;
    if (!("votedFor" in fields)) {
      const known = hasVoted ? markInferred(vote.candidate) : hasNoVote ? markInferred(null) : votedFor;
      this.change(id, { votedFor: known });
    }
  }

  private recordVote(id: NodeId, term: unknown, candidate: unknown): void {
    if (typeof term !== "number" || typeof candidate !== "number") return;
    this.bookkeeping[id].vote = { term, candidate };
    const { term: own } = this.states[id];
    if (own.value === term && !("votedFor" in this.bookkeeping[id].fields)) {
      this.change(id, { votedFor: markInferred(candidate) });
    }
  }

  private onSend(id: NodeId, method: string, args: Fields): void {
    if (/^Raft\.requestVote$/i.test(method) && args.candidateId === id) {
      this.recordVote(id, args.term, id);
      if (roleIn(this.bookkeeping[id].fields) === undefined && this.states[id].role.value !== "leader") {
        this.change(id, { role: markInferred<ServerRole>("candidate") });
      }
    }
    if (!/^Raft\.appendEntries$/i.test(method)) return;
    this.recordCommit(id, integer(args.leaderCommit));
    const previous = integer(args.prevLogIndex);
    const { entries } = args;
    if (previous !== undefined && Array.isArray(entries))
      this.recordEntries(id, previous + 1, () => entries.map(entryOf));
  }

  private onAnswer(id: NodeId, { call, reply }: EventOf<"answer">): void {
    const request = this.requests.get(call);
    if (request === undefined) return;
    const replyFields = paperFieldsOf(reply);
    if (replyFields.voteGranted === true) {
      const args = paperFieldsOf(request.args);
      return this.recordVote(id, args.term, args.candidateId);
    }
    if (replyFields.success === true) this.recordAccepted(id, paperFieldsOf(request.args));
  }

  /** Records that a follower accepted these entries (Figure 2, AppendEntries 3 to 5). */
  private recordAccepted(id: NodeId, { prevLogIndex, entries, leaderCommit }: Fields): void {
    const previous = integer(prevLogIndex);
    if (previous === undefined || !Array.isArray(entries)) return;
    const { role } = this.states[id];
    if (role.isInferred && role.value === "candidate") this.change(id, { role: markInferred<ServerRole>("follower") });
    const last = previous + entries.length;
    const commit = integer(leaderCommit);
    if (commit !== undefined) this.recordCommit(id, Math.min(commit, last));
    this.recordEntries(id, previous + 1, () => entries.map(entryOf));
  }

  private recordStart(id: NodeId, { index, term, isLeader }: EventOf<"started">): void {
    if (isLeader) this.recordEntries(id, index, () => [{ term, command: "" }]);
  }

  /**
   * Records that the log has these entries starting at `from`. If that leaves a gap, the earlier entries are forgotten.
   */
  private recordEntries(id: NodeId, from: number, read: () => readonly ObservedEntry[]): void {
    const { value: log, isInferred } = this.states[id].log;
    if (!isInferred || log === undefined || this.bookkeeping[id].savedLog !== undefined) return;
    const entries = read();
    if (from > log.first + log.length) this.change(id, { log: markInferred(growLog(undefined, from, entries)) });
    else if (entries.length > 0) this.change(id, { log: markInferred(overwriteLog(log, from, entries)) });
  }

  /** Records that the commit index is at least `index`. */
  private recordCommit(id: NodeId, index: number | undefined): void {
    if (index === undefined || "commitIndex" in this.bookkeeping[id].fields) return;
    const { commitIndex } = this.states[id];
    this.change(id, { commitIndex: markInferred(Math.max(index, commitIndex.value ?? 0)) });
  }

  private recordApply(id: NodeId, index: number): void {
    if (!("lastApplied" in this.bookkeeping[id].fields)) this.change(id, { lastApplied: { value: index } });
    this.recordCommit(id, index);
  }

  /** Infers the vote and the log from a saved state, if it is an object with `votedFor` and `log` fields. */
  private onSave(id: NodeId, state: string): void {
    const { fields } = this.bookkeeping[id];
    if ("votedFor" in fields && "log" in fields) return;
    const saved = parseFields(state);
    if (!("votedFor" in fields) && "votedFor" in saved) this.change(id, { votedFor: markInferred(voteIn(saved)) });
    if ("log" in fields || this.bookkeeping[id].savedLog !== undefined || !Array.isArray(saved.log)) return;
    const log = this.logOf(id, saved, saved.log.map(entryOf));
    this.change(id, { log: log === undefined ? {} : markInferred(log) });
  }

  protected override onInspectedFields(id: NodeId, inspected: Fields): void {
    Object.assign(this.bookkeeping[id].fields, inspected);
    const change: { -readonly [K in keyof ObservedRaftState]?: ObservedRaftState[K] } = {
      log: this.inspectedLog(id, inspected),
    };
    if ("votedFor" in inspected) change.votedFor = { value: voteIn(inspected) };
    const role = roleIn(inspected);
    if (role !== undefined) change.role = { value: role };
    for (const name of ["commitIndex", "lastApplied"] as const) {
      const value = integer(inspected[name]);
      if (value !== undefined) change[name] = { value };
    }
    const term = integer(inspected.currentTerm);
    if (term !== undefined) change.term = { value: term };
    for (const name of ["nextIndex", "matchIndex"] as const) {
      if (name in inspected) change[name] = { value: JSON.stringify(inspected[name]) };
    }
    this.change(id, change);
  }

  /** Returns the log from the server's own fields, or else from its disk. */
  private inspectedLog(id: NodeId, inspected: Fields): Known<Log> {
    const bookkeeping = this.bookkeeping[id];
    let { log: own } = this.states[id];
    if (Array.isArray(inspected.log)) {
      // A replay records a log as a change: the number of entries that stay, followed by the new ones.
      const [kept, ...later] = inspected.log as [number, ...unknown[]];
      bookkeeping.entries = [...bookkeeping.entries.slice(0, kept), ...later.map(entryOf)];
    }
    if ("log" in bookkeeping.fields && ["log", ...SNAPSHOT_INDEX].some((name) => name in inspected)) {
      const log = this.logOf(id, bookkeeping.fields, bookkeeping.entries);
      own = log === undefined ? {} : { value: log };
    }
    if (inspected.savedLog !== undefined) {
      const { base, kept, later } = inspected.savedLog as SavedLogChange;
      bookkeeping.savedLog = growLog(bookkeeping.savedLog, base + 1, [
        ...(bookkeeping.savedLog?.entries.slice(0, kept) ?? []),
        ...later,
      ]);
    }
    const isOwnUnknown = own.value === undefined || own.isInferred === true;
    return isOwnUnknown && bookkeeping.savedLog !== undefined ? markInferred(bookkeeping.savedLog) : own;
  }

  /** Builds a log from entries. Returns undefined if the index of the first entry is unknown. */
  private logOf(id: NodeId, fields: Fields, entries: readonly ObservedEntry[]): Log | undefined {
    const bookkeeping = this.bookkeeping[id];
    const { value: before } = this.states[id].log;
    const index = entries[0]?.index;
    if (index !== undefined && index > 0) return growLog(before, index, entries);
    // A first entry without a term, or with term 0, is a dummy. The first log seen decides.
    if (entries.length > 0) bookkeeping.hasDummy ??= !entries[0].term;
    else bookkeeping.hasDummy ??= false;
    const name = SNAPSHOT_INDEX.find((each) => integer(fields[each]) !== undefined);
    if (name === undefined && bookkeeping.hasSnapshot) return undefined;
    const covered = name === undefined ? 0 : Math.max(0, fields[name] as number);
    return growLog(before, covered + 1, entries.slice(bookkeeping.hasDummy ? 1 : 0));
  }
}

function asInferred<T>({ value }: Known<T>): Known<T> {
  return value === undefined ? {} : markInferred(value);
}

function newBookkeeping(): Bookkeeping {
  return { fields: {}, entries: [], hasDummy: undefined, hasSnapshot: false };
}

/** Returns a log with these entries. If they extend `before`, the two logs share one array. */
function growLog(before: Log | undefined, first: number, entries: readonly ObservedEntry[]): Log {
  const { length } = entries;
  if (before?.first !== first || before.length > length || before.entries.length !== before.length) {
    return { first, length, entries: [...entries] };
  }
  for (let i = 0; i < before.length; i++) {
    const a = before.entries[i];
    const b = entries[i];
    if (a !== b && (a.term !== b.term || a.command !== b.command)) return { first, length, entries: [...entries] };
  }
  (before.entries as ObservedEntry[]).push(...entries.slice(before.length));
  return { first, length, entries: before.entries };
}

/**
 * Returns the log with the entries in `later` written from index `from` on. If one conflicts, the rest of the log is
 * dropped.
 */
function overwriteLog(log: Log, from: number, later: readonly ObservedEntry[]): Log {
  const entries = log.entries.slice(0, log.length);
  const before = entries.slice(0, Math.max(0, from - log.first));
  const beyond = entries.slice(before.length);
  const written = later.slice(Math.max(0, log.first - from));
  const conflicts = written.some((entry, i) => beyond[i] !== undefined && beyond[i].term !== entry.term);
  const remaining = conflicts ? [] : beyond.slice(written.length);
  return growLog(log, log.first, [...before, ...written, ...remaining]);
}

export const raftServers = (servers: number): Servers<ObservedRaftState> => new RaftServers(servers);
