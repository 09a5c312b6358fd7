/**
 * What the detectors find, with a union for each of their folders. Each mistake is made by the server that its finding
 * blames, and `from` and `to` are the peers that it dealt with. wording/raft/ has an example of each kind.
 */
import type { JsonText, NodeId } from "../../../engine/trace/event";
import type { LogEnd, SentNumber, AppendRequest } from "../message";
import type { KnownLogEnd } from "../observed-node";
import type { SavedState } from "../saved-state";

export type RaftMistake =
  | TermMistake
  | ElectionMistake
  | LogMistake
  | CommitMistake
  | PersistenceMistake
  | SnapshotMistake;

/** `term` is the server's own term, and `otherTerm` is the one that contradicts it. */
export type TermMistake = { term: number } & (
  | { kind: "higher-request-ignored"; from: NodeId; otherTerm: number; termAfter: number; isAccepted: boolean }
  | { kind: "higher-reply-ignored"; from: NodeId; otherTerm: number; termAfter: number }
  | { kind: "unrequested-vote"; votedFor: NodeId; keptFromTerm: number | undefined }
  | { kind: "leads-in-learned-term" | "leader-runs-again"; otherTerm: number }
  | { kind: "appends-without-leading" }
  | { kind: "old-request-accepted"; from: NodeId; otherTerm: number; isVote: boolean }
  | { kind: "deposed-by-old-request"; from: NodeId; otherTerm: number }
  | { kind: "deposed-by-old-requests"; requests: number }
  | { kind: "leader-sends-other-term" | "candidate-sends-other-term" | "replies-with-other-term"; otherTerm: number }
  | {
      kind: "overshoots-received-term" | "saves-lower-term" | "restarts-in-lower-term" | "goes-back";
      otherTerm: number;
    }
);

/** What became of a server's first vote in a term, by the time of its second. */
export type FirstVote = "same-boot" | "unreadable" | "nothing-saved" | "saved" | "cleared" | "unsaved";

export type ElectionMistake =
  | { kind: "log-of-own-term"; term: number; reported: LogEnd }
  | {
      kind: "log-misreported" | "log-lost-in-restart" | "log-invented";
      term: number;
      reported: LogEnd;
      known: KnownLogEnd;
    }
  | { kind: "vote-lost-in-restart" | "vote-dropped"; term: number; votedFor: NodeId }
  /** `first` is undefined if the server first voted for itself. */
  | { kind: "second-vote"; term: number; first: NodeId | undefined; second: NodeId; firstVote: FirstVote }
  | { kind: "handler-never-returns"; method: string; calls: number }
  | { kind: "handler-returns-nothing"; method: string }
  | { kind: "timer-reset-by-old-term"; term: number; from: NodeId; otherTerm: number }
  | { kind: "refusal-restarts-the-timer"; term: number; from: NodeId }
  | { kind: "vote-for-older-log"; term: number; candidate: NodeId; reported: LogEnd; known: KnownLogEnd }
  | { kind: "majority-ignored"; term: number; voters: NodeId[] }
  | { kind: "own-vote-unsaved" | "leads-after-restart"; term: number }
  /** `staleTerm` is set if the deciding reply was for a request from that other term. */
  | { kind: "too-few-votes"; term: number; votes: number; servers: number; staleTerm: number | undefined };

export type LogMistake =
  | { kind: "previous-entry-not-saved"; from: NodeId; previous: LogEnd; saved: SavedState }
  | { kind: "new-entry-not-saved"; from: NodeId; entry: LogEnd; saved: SavedState }
  | {
      kind: "saves-other-command" | "applies-other-command";
      from: NodeId;
      index: number;
      sent: JsonText;
      own: JsonText;
    }
  | { kind: "matching-entries-cut" | "log-too-long"; from: NodeId; oldEnd: number; newEnd: number; sentEnd: number }
  | { kind: "rejected-entry-saved"; from: NodeId; request: AppendRequest; entry: LogEnd }
  | { kind: "entries-kept-after-conflict"; from: NodeId; index: number }
  | { kind: "cut-on-rejection"; from: NodeId; prevLogIndex: number; oldEnd: number; newEnd: number }
  | { kind: "cut-without-conflict"; from: NodeId; oldEnd: number; newEnd: number }
  | {
      kind: "previous-entry-never-reported";
      from: NodeId;
      previous: LogEnd;
      ownTerm: number | undefined;
      ownEnd: number;
    }
  | { kind: "confirmed-entry-dropped"; from: NodeId; index: number; shortEnd: number }
  | { kind: "saved-command-changed"; term: number; index: number; before: JsonText; after: JsonText }
  | { kind: "command-saved-twice"; command: JsonText; first: number; index: number }
  | { kind: "sends-other-term"; to: NodeId; index: number; sentTerm: number; savedTerm: number }
  | { kind: "sends-other-command"; to: NodeId; index: number; sent: JsonText; own: JsonText; isSaved: boolean }
  | { kind: "command-sent-twice"; to: NodeId; command: JsonText; first: number; index: number }
  | { kind: "started-entry-moved"; command: JsonText; promised: LogEnd; saved: LogEnd }
  | { kind: "applied-at-other-index"; command: JsonText; promised: number; index: number }
  | { kind: "refused-command-saved"; index: number };

/** A server applies an entry that it can only have committed as leader of `term`, which it may have left since. */
export interface LeaderApply {
  index: number;
  term: number;
  isInTerm: boolean;
}

/** What a leader may have counted in place of a confirmation. */
export type Miscount =
  | { kind: "earlier-term" }
  | { kind: "reply-of-other-term"; from: NodeId; term: number }
  | { kind: "rejection"; from: NodeId }
  | { kind: "shorter-request"; from: NodeId; sentEnd: number };

/** `index` is the index that the server applies. */
export type CommitMistake = { index: number } & (
  | { kind: "wrong-first-entry"; snapshotEnd: number }
  | { kind: "out-of-order"; lastApplied: number; followsSnapshot: "old" | "unapplied" | undefined }
  | { kind: "commit-unheard" }
  | { kind: "beyond-leader-commit"; term: number; leaderCommit: SentNumber }
  | { kind: "beyond-match"; term: number; matched: number }
  | { kind: "applied-despite-mismatch"; from: NodeId; mismatchAt: number; isRefused: boolean }
  | { kind: "own-copy-unsaved"; savedEnd: number }
  | (LeaderApply & { kind: "older-term-counted"; newestTerm: number })
  | (LeaderApply & { kind: "claim-believed"; from: NodeId; claimed: number; sentEnd: number })
  | (LeaderApply & { kind: "too-few-copies"; holders: NodeId[]; followers: number; miscount: Miscount | undefined })
);

export type PersistenceMistake =
  | { kind: "save-lacks-entry" | "log-not-restored"; index: number; savedEnd: number }
  | { kind: "save-lacks-vote"; term: number; votedFor: NodeId }
  | { kind: "term-not-restored"; savedTerm: number; term: number }
  | { kind: "entry-not-restored"; index: number; savedTerm: number; term: number }
  | { kind: "term-unsaved" | "vote-unsaved"; to: NodeId; term: number }
  | { kind: "snapshot-unsaved"; to: NodeId; index: number; savedEnd: number };

/** `index` is the last index of the snapshot in question, and `base` is the index after which a saved log starts. */
export type SnapshotMistake =
  | { kind: "old-snapshot-delivered"; index: number; applied: number }
  | {
      kind: "installs-wrong-term" | "compacts-with-wrong-term" | "sends-wrong-term";
      index: number;
      term: number;
      wrongTerm: number;
    }
  | { kind: "matching-entries-discarded"; index: number; oldEnd: number; newEnd: number }
  | { kind: "conflict-outlasts-install"; index: number }
  | { kind: "compaction-changes-entries"; index: number; oldEnd: number; hasFewer: boolean }
  | { kind: "compacts-without-snapshot"; base: number }
  | { kind: "snapshot-ahead-of-log" | "trims-again"; index: number; base: number }
  | { kind: "base-not-restored" | "snapshot-goes-back"; oldBase: number; base: number }
  | { kind: "compacted-entry-returns"; base: number; appliedAt: number; savedAt: number }
  | { kind: "snapshot-mislabeled"; index: number; sentIndex: number };
