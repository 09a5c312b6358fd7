/** Hides each field whose reading the run doesn't confirm, so that no finding or fact can rest on it. */
import type { EventOf } from "../../../engine/trace/event";
import type { RaftReply, RaftRequest } from "../message";
import type { Readings } from "../reading/readings";
import type { SavedState } from "../saved-state";
import { isConfirmed, type Check } from "./check";
import { commitChecks, lastIndexChecks, prevIndexChecks, snapshotIndexChecks } from "./message-checks";
import { successChecks } from "./reply-checks";
import { compactionChecks } from "./save-checks";
import { savedVoteChecks } from "./vote-checks";

/** The fields that programs encode in different ways, as the report names them. */
export type EncodedField =
  | "lastLogIndex"
  | "prevLogIndex"
  | "leaderCommit"
  | "lastIncludedIndex"
  | "success"
  | "votedFor"
  | "a compacted log";

export class ConfirmedReadings {
  readonly unconfirmed = new Set<EncodedField>();
  private readonly compacted: ReadonlySet<string>;

  constructor(private readonly readings: Readings) {
    const { checks, states } = compactionChecks(readings);
    this.compacted = states;
    this.test("a compacted log", checks);
    this.test("votedFor", savedVoteChecks(readings));
    this.test("prevLogIndex", prevIndexChecks(readings));
    this.test("success", successChecks(readings));
    this.test("leaderCommit", commitChecks(readings));
    this.test("lastIncludedIndex", snapshotIndexChecks(readings));
    this.test(
      "lastLogIndex",
      lastIndexChecks(readings, (state) => this.read(state)),
    );
  }

  private test(field: EncodedField, checks: readonly Check[]): void {
    if (!isConfirmed(checks)) this.unconfirmed.add(field);
  }

  read(state: string): SavedState | undefined {
    const isHidden = this.unconfirmed.has("a compacted log") && this.compacted.has(state);
    const saved = isHidden ? undefined : this.readings.savedStates.read(state);
    return saved && this.unconfirmed.has("votedFor") ? { ...saved, votedFor: undefined } : saved;
  }

  replyOf(answer: Pick<EventOf<"answer">, "call" | "reply">): RaftReply {
    const reply = this.readings.replies.read(answer);
    const isHidden = this.unconfirmed.has("success") && this.readings.messages.requestOf(answer.call)?.kind !== "vote";
    return isHidden ? { term: reply.term } : reply;
  }

  requestOf(call: number): RaftRequest | undefined {
    const { unconfirmed } = this;
    const request = this.readings.messages.requestOf(call);
    if (request === undefined) return undefined;
    if (request.kind === "vote") return unconfirmed.has("lastLogIndex") ? { ...request, log: undefined } : request;
    if (request.kind === "install") return unconfirmed.has("lastIncludedIndex") ? undefined : request;
    if (request.kind === "append" && unconfirmed.has("prevLogIndex"))
      return { kind: "heartbeat", term: request.term, isLoaded: true };
    return unconfirmed.has("leaderCommit") ? { ...request, leaderCommit: undefined } : request;
  }
}
