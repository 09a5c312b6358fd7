/**
 * Gives the diagnosis access to a Raft run's parsed messages and saved states. Their formats are the student's own and
 * have been inferred. This class hides each field whose inferred format the run doesn't confirm, so that no finding or
 * fact can rest on a misreading.
 */
import type { EventOf, TraceEvent } from "../../../engine/trace/event";
import { TraceIndex } from "../../trace-index";
import type { RaftReply, RaftRequest } from "../message";
import { parseRun, type ParsedRun } from "../parsing/parsed-run";
import type { SavedState } from "../saved-state";
import { isConfirmed, type Check } from "./check";
import {
  commitChecks,
  lastIndexChecks,
  prevIndexChecks,
  snapshotIndexChecks,
  successChecks,
  savedVoteChecks,
} from "./message-checks";
import { compactionChecks } from "./save-checks";

/** The fields that programs encode in different ways. */
export type EncodedField =
  | "lastLogIndex"
  | "prevLogIndex"
  | "leaderCommit"
  | "lastIncludedIndex"
  | "success"
  | "votedFor"
  | "compaction";

export class ConfirmedParse extends TraceIndex {
  readonly unconfirmed = new Set<EncodedField>();
  /** The saved states, as text, that a server wrote from its first snapshot on. */
  private readonly compacted: ReadonlySet<string>;

  /** What we read before any confirmation. Detectors use `read`, `requestOf` and `replyOf` instead. */
  readonly parsed: ParsedRun;
  /** Caches the last parsed state, because several detectors read the same save in a row. */
  private lastParsed: { state: string; saved: SavedState | undefined } | undefined;

  constructor(trace: readonly TraceEvent[]) {
    const parsed = parseRun(trace, (trace[0] as EventOf<"run">).servers);
    super(parsed.events, parsed.items);
    this.parsed = parsed;
    const { checks, states } = compactionChecks(parsed);
    this.compacted = states;
    this.confirmField("compaction", checks);
    this.confirmField("votedFor", savedVoteChecks(parsed));
    this.confirmField("prevLogIndex", prevIndexChecks(parsed));
    this.confirmField("success", successChecks(parsed));
    this.confirmField("leaderCommit", commitChecks(parsed));
    this.confirmField("lastIncludedIndex", snapshotIndexChecks(parsed));
    this.confirmField(
      "lastLogIndex",
      lastIndexChecks(parsed, (state) => this.read(state)),
    );
  }

  private confirmField(field: EncodedField, checks: readonly Check[]): void {
    if (!isConfirmed(checks)) this.unconfirmed.add(field);
  }

  /** Returns undefined if the state can't be read. */
  read(state: string): SavedState | undefined {
    if (this.lastParsed?.state !== state) this.lastParsed = { state, saved: this.parse(state) };
    return this.lastParsed.saved;
  }

  private parse(state: string): SavedState | undefined {
    const isHidden = this.unconfirmed.has("compaction") && this.compacted.has(state);
    const saved = isHidden ? undefined : this.parsed.savedStates.read(state);
    return saved && this.unconfirmed.has("votedFor") ? { ...saved, votedFor: undefined } : saved;
  }

  /** The parts of the reply that can't be read are undefined. */
  replyOf(answer: Pick<EventOf<"answer">, "call" | "reply">): RaftReply {
    const reply = this.parsed.replies.read(answer);
    const isHidden = this.unconfirmed.has("success") && this.parsed.messages.requestOf(answer.call)?.kind !== "vote";
    return isHidden ? { term: reply.term } : reply;
  }

  /** Returns a call's request, or undefined if it can't be read or isn't one of Raft's requests. */
  requestOf({ call }: Pick<EventOf<"send">, "call">): RaftRequest | undefined {
    const { unconfirmed } = this;
    const request = this.parsed.messages.requestOf(call);
    if (request === undefined) return undefined;
    if (request.kind === "vote") return unconfirmed.has("lastLogIndex") ? { ...request, log: undefined } : request;
    if (request.kind === "install") return unconfirmed.has("lastIncludedIndex") ? undefined : request;
    // Without a trusted position, report a heartbeat that may carry unreadable entries (`isLoaded`).
    if (request.kind === "append" && unconfirmed.has("prevLogIndex"))
      return { kind: "heartbeat", term: request.term, isLoaded: true };
    return unconfirmed.has("leaderCommit") ? { ...request, leaderCommit: undefined } : request;
  }
}
