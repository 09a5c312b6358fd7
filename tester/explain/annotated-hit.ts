/**
 * A hit of a replay that a report's code frame may mark, and what was found out about it, as data. wording/hits.ts
 * and wording/remarks.ts have an example of each kind.
 */
import type { Probe } from "../engine/runtime/program";
import type { NodeId, EventOf } from "../engine/trace/event";
import type { LoggedTurn } from "./replay/logged-turns";
import type { RecordedHit } from "./replay/probed";
import type { HitLine, SourceLine } from "./replay/ran-line";
import type { Delivery } from "./replay/service-tasks";
import type { ReplyFact, Divergence } from "./service/reply-facts";
import type { Try, ServiceOperation } from "./service/service-run";

export interface AnnotatedHit extends RecordedHit {
  column?: number | undefined;
  /** What to write beside the hit's line. */
  note?: HitNote | undefined;
  /** What to say about the hit above the frame. */
  remark?: Remark | undefined;
  /** Set if the run has no evidence against the hit, which then only says which lines to show. */
  isUnmarked?: boolean;
  /** Set if the code that matters ends at this hit. */
  endsWindow?: boolean;
  /** The lines to show in place of those around the hit, what they ran for, and that event. */
  listing?: { lines: readonly HitLine[]; about: ListingSubject; n: number };
}

export type HitNote =
  | { kind: "stopped-here" | "stopped-in-call" | "waits" | "deadlocked" | "stalled-before" | "stalled-in-call" }
  | { kind: "saved" | "saved-nothing" | "printed" | "built-snapshot" | "changed-state" | "loop-ended" }
  | { kind: "sent"; send: EventOf<"send"> }
  | { kind: "replied"; to: NodeId }
  | { kind: "returned" | "built-entry"; index: number }
  | { kind: "still-locked" | "waits-locked" | "calls-locked"; lock: string };

export type ListingSubject =
  | { kind: "turn" }
  /** `otherIndex` is set if another request's entry caused the reply. */
  | { kind: "request"; attempt: Try; otherIndex: number | undefined }
  /** A pass of the apply loop, and the client's write that it handles. */
  | { kind: "pass"; delivery: Delivery | undefined; write: ServiceOperation | undefined }
  | { kind: "result"; operation: ServiceOperation };

/** A place in the source, and the turn in which a node was there. */
export type Visit = Pick<RecordedHit, "turn" | "probe">;

export type Awaited = { kind: "timer" | "lock" | "channel" } | { kind: "reply"; from: NodeId };

/** The request or the reply that began a turn. */
export interface HandledMessage {
  from: NodeId;
  method: string;
  kind: "request" | "refused-request" | "reply";
}

/** A lock for which a thread waits, and where and when its holder took it. */
export interface HeldLock {
  lock: string;
  waiter: Visit;
  isSameThread: boolean;
  taken: Probe;
  atUs: number;
}

export type Remark =
  // Why some code, the target, didn't run.
  | { kind: "exited"; turn: LoggedTurn; target: Probe; exit: SourceLine }
  | { kind: "condition"; test: RecordedHit; target: Probe | undefined }
  | { kind: "wait"; wait: Visit; awaited: Awaited | undefined }
  | { kind: "waits-after-majority"; wait: Probe; silent: NodeId[] }
  | { kind: "skipped-pass"; wait: Remark; test: RecordedHit }
  | { kind: "stuck-flag"; flag: RecordedHit; test: Probe; cause: Remark }
  | { kind: "unchanged"; server: NodeId; message: HandledMessage; field: string }
  | { kind: "renewed"; field: string; message: HandledMessage; agoUs: number; test: Probe }
  // Timers
  | { kind: "timer-pending"; set: Visit; delayUs: number; isInterval: boolean }
  | { kind: "timer-lapsed"; set: Visit }
  | { kind: "timer-awaited" | "timer-set"; place: Probe }
  | { kind: "timer-cleared"; message: HandledMessage }
  // Locks
  | ({ kind: "lock-left"; exit: SourceLine } & HeldLock)
  /** `holderWait` is undefined if the holder is the waiter. */
  | ({ kind: "lock-held"; holderWait: { probe: Probe; object: string } | undefined } & HeldLock)
  // Services
  | {
      kind: "stopped-reader";
      server: NodeId;
      unread: readonly Delivery[];
      lastRead: Delivery | undefined;
      wait?: Visit;
    }
  | ({ kind: "divergence" } & Divergence)
  | ReplyFact;
