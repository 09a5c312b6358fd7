/** What the diagnosis of Viewstamped Replication finds. wording/vr.ts has an example of each kind. */
import type { JsonText, NodeId, TraceEvent, EventOf } from "../../engine/trace/event";
import type { DescribedLog } from "./view-change-logs";

/** A message that a recovering replica must not send. */
export interface Participation {
  message: "view-change" | "prepare-ok";
  view: number;
}

/** A log that ends at `opNumber`, although the replica had reported operations up to `reported`. */
export interface ShortenedLog {
  kind: "sends-shorter-log" | "op-number-reused";
  reported: number;
  opNumber: number;
}

/** What a replica did wrong. */
export type VrMistake =
  | { kind: "early-do-view-change" | "too-few-logs"; view: number; others: number; needed: number }
  | (ShortenedLog & { followsCheckpoint: boolean })
  | { kind: "normal-view-never-started"; claimed: number }
  | { kind: "normal-view-too-old"; claimed: number; ledIn: number }
  | { kind: "log-sent-to-backup"; view: number; to: NodeId; primary: NodeId }
  | { kind: "recovers-without-primary"; sent: Participation }
  | { kind: "recovers-with-too-few"; sent: Participation; replies: { from: NodeId; view: number }[] }
  | { kind: "replies-during-view-change"; view: number; reply: JsonText }
  | { kind: "old-log-kept"; ownNumber: number; opNumber: number }
  | { kind: "asked-view-forgotten" | "asked-view-ignored" | "current-view-ignored"; view: number; laterView: number }
  | { kind: "commit-unheard"; index: number; committed: number }
  | { kind: "too-few-backups"; index: number; view: number; backups: number; needed: number }
  | { kind: "primary-out-of-turn"; view: number; primary: NodeId }
  | { kind: "own-log-ignored"; view: number; opNumber: number; normalIn: number }
  | { kind: "better-log-ignored"; view: number; opNumber: number; best: DescribedLog }
  | { kind: "operations-skipped" | "operations-repeated"; view: number; index: number; applied: number }
  | { kind: "executed-too-early"; index: number; opNumber: number; followsCheckpoint: boolean };

/** What a replica does in a stuck run. */
export type VrSymptom =
  | { kind: "never-asks-for-log" }
  | { kind: "stops-asking"; last: TraceEvent }
  | { kind: "keeps-asking"; hasExecuted: boolean }
  | { kind: "asks-from-later-view"; view: number; othersView: number }
  | { kind: "stays-in-view"; view: number }
  | { kind: "prepare-abandoned"; index: number }
  | { kind: "log-behind"; ownNumber: number; primary: NodeId; opNumber: number }
  | { kind: "commit-ignored"; index: number; primary: NodeId }
  | { kind: "operation-never-arrives"; executed: EventOf<"apply">; hasRestarted: boolean };
