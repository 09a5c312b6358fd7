/** What the diagnosis of Multi-Paxos finds. wording/px.ts has an example of each kind. */
import type { JsonText, NodeId, EventOf } from "../../engine/trace/event";
import type { SlotCommand } from "../../protocols/px/message";
import type { Acceptance } from "./acceptor";

export interface Proposed extends SlotCommand {
  ballot: number;
}

/** What a server certainly did wrong. */
export type PaxosMistake =
  /** `proposer` is undefined if the server itself made the first proposal. */
  | { kind: "second-proposal"; proposed: Proposed; first: JsonText; proposer: NodeId | undefined }
  | { kind: "promises-ignored"; proposed: Proposed; newest: JsonText }
  | { kind: "own-acceptance-ignored"; proposed: Proposed; own: Acceptance; isForgotten: boolean }
  | { kind: "lower-ballot-promised"; ballot: number; promised: number; candidate: NodeId }
  | { kind: "shared-ballot"; ballot: number; rival: NodeId; acceptor: NodeId }
  | { kind: "acceptance-omitted"; ballot: number; candidate: NodeId; omitted: Acceptance & { slot: number } }
  | { kind: "lower-ballot-accepted"; ballot: number; promised: number; replied: number }
  | { kind: "decision-unheard"; slot: number }
  | { kind: "too-few-acceptances"; slot: number; ballot: number; others: number; needed: number }
  | { kind: "applied-too-early"; slot: number; proposedSlot: number; followsSnapshot: boolean }
  | { kind: "applied-without-majority"; slot: number; command: JsonText }
  | { kind: "too-few-promises"; ballot: number; promises: number }
  | { kind: "leads-with-other-ballot"; ballot: number; prepared: number };

/** What a stuck run shows. */
export type PaxosSymptom =
  | { kind: "nobody-runs" }
  | { kind: "duel"; candidates: NodeId[]; ballots: number }
  | { kind: "follows-old-ballot"; ballot: number; promised: number }
  | { kind: "preempted"; leader: EventOf<"state">; promised: number }
  | { kind: "proposal-abandoned" | "slot-skipped"; leader: EventOf<"state">; slot: number }
  | { kind: "others-behind"; leader: EventOf<"state"> };
