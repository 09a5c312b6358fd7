/**
 * What the Raft diagnosis knows about each server and each RPC, as far as the trace has revealed it. bookkeeping.ts
 * updates these records event by event, and the detectors read them.
 *
 * A turn is a server's handling of one event, its trigger. An incarnation is a server's life from one boot to the next
 * crash, counted from 1.
 */
import type { EventOf, NodeId } from "../../engine/trace/event";
import type { Trigger, Turn } from "../../engine/trace/turns";
import type { LogEnd, RaftReply, RaftRequest } from "./message";
import { ReportedLog } from "./reported-log";
import { logEnd, EMPTY_STATE, type SavedState, lastIndex } from "./saved-state";

export interface ServerSummary {
  /** The term that getState reported. */
  term: number;
  isLeader: boolean;
  /** The saved state, or undefined if it can't be read. */
  disk: SavedState | undefined;
}

export interface ObservedCall {
  send: EventOf<"send">;
  request: RaftRequest | undefined;
  /** Whether it is a pre-vote or a similar query, for a term that the sender hasn't entered. */
  mayBePreVote: boolean;
  /** Whether the sender was leader. If so, the request counts as a heartbeat regardless of its content. */
  isByLeader: boolean;
  /** The sender's incarnation when it sent the request. */
  incarnation: number;
  answer?: EventOf<"answer">;
  /** The parsed reply. It is empty if duplicates of the request got different replies. */
  reply?: RaftReply;
  /** Set once the sender has the call's outcome: a reply, or a failure. */
  isSettled?: true;
  /** Whether the reply reached the sender. */
  isReturned?: true;
  /** Set once the request has reached its handler. */
  delivery?: ObservedDelivery;
}

interface ObservedDelivery {
  at: EventOf<"deliver">;
  incarnation: number;
  before: ServerSummary;
  /** Whether the request queued up during a pause, and was handled in one turn with the other queued events. */
  isMerged: boolean;
  /** Whether the server's saved log matched its log in memory at that time. */
  isSettled: boolean;
  /** Whether the server had replied to all earlier requests that may change its log. */
  isAlone: boolean;
  /** The number of requests that the server had received in this incarnation, including this one. */
  number: number;
}

/** The part of a node's state that each boot resets. */
class VolatileNode {
  term: number;
  isLeader = false;
  /** Whether the node has saved anything since it booted. */
  hasSaved = false;
  /** The highest index applied. */
  applied = 0;
  /** The number of requests received. */
  requestsReceived = 0;
  /** The requests that the server hasn't replied to, and that may have changed its log in memory. */
  pending = new Set<number>();
  /** The last accepted command that hasn't appeared in a save yet, and the number of saves since it was accepted. */
  unsavedCommand: { index: number; saves: number } | undefined = undefined;
  /** The log is intact up to this index. An AppendEntries received since the boot may have removed later entries. */
  intactUpTo = Infinity;
  /** Whether the server has received a partly unreadable message. If so, its commit index is unknown. */
  hasUnread = false;
  /** The terms in which the server was a candidate. */
  candidateTerms = new Set<number>();
  /** The terms in which the server was leader. */
  led = new Set<number>();

  /** @param booted the saved state at boot, or undefined if it can't be read */
  constructor(readonly booted: SavedState | undefined) {
    this.term = booted?.term ?? 0;
  }
}

/** The state of one server or clerk, as far as the trace has revealed it. */
export class ObservedNode extends VolatileNode implements ServerSummary {
  incarnation = 0;
  /** The event number of the last boot. */
  bootAt = 0;
  isUp = false;
  isKilled = false;
  disk: SavedState | undefined = EMPTY_STATE;
  /** The last save, and the snapshot on disk. */
  save?: EventOf<"save">;
  snapshot?: string;
  /** The event in which the server last received a snapshot, from its service or from a leader. */
  snapshotAt?: number;
  /**
   * The last term in which the server received an unreadable message as leader. That message may have been an
   * acknowledgment.
   */
  unreadAsLeader = -1;
  /**
   * The last term in which the server received an unreadable message while not leader. That message may have been a
   * vote.
   */
  unreadCandidacy = -1;
  readonly reportedLog = new ReportedLog();

  /** @param savesNothing true if no server saves in this run, as is common before Lab 2C; `disk` is then meaningless */
  constructor(
    readonly id: NodeId,
    readonly savesNothing: boolean,
  ) {
    super(EMPTY_STATE);
  }

  /** The saved state, if it shows the server's log. */
  get savedLog(): SavedState | undefined {
    return this.savesNothing ? undefined : this.disk;
  }

  boot({ incarnation, n }: EventOf<"boot">): void {
    if (incarnation > 1) this.reportedLog.forget();
    Object.assign(this, new VolatileNode(this.disk), { incarnation, bootAt: n, isUp: true });
  }

  /** @param saved what the save holds, or undefined if it can't be read */
  recordSave(save: EventOf<"save">, saved: SavedState | undefined): void {
    this.disk = saved;
    this.save = save;
    this.hasSaved = true;
    if (save.snapshot !== undefined) this.snapshot = save.snapshot;
    const command = this.unsavedCommand;
    if (command === undefined) return;
    // Wait until the command is on disk, or until the second save: the first may have begun before it was accepted.
    command.saves++;
    if (command.saves > 1 || lastIndex(saved ?? EMPTY_STATE) >= command.index) this.unsavedCommand = undefined;
  }
}

/**
 * Whether a server's saved log matches its log in memory: no command or request, other than call number `exceptCall`,
 * awaits a save.
 */
export function isSettled({ pending, unsavedCommand, savesNothing }: ObservedNode, exceptCall?: number): boolean {
  return (
    !savesNothing &&
    unsavedCommand === undefined &&
    (pending.size === 0 || (pending.size === 1 && exceptCall !== undefined && pending.has(exceptCall)))
  );
}

/**
 * Whether the saved log matched the log in memory both before and after a request. Only then do the saves show its
 * effect.
 */
export function isSettledAround(server: ObservedNode, { delivery, send }: ObservedCall): boolean {
  return delivery?.isSettled === true && isSettled(server, send.call);
}

export interface KnownLogEnd extends LogEnd {
  /** False if the end is known only from the entries that the server has sent or confirmed. */
  isSaved: boolean;
}

/** Returns a lower bound on the end of a server's log, from its saved state or else from its own messages. */
export function knownLogEnd(server: ObservedNode): KnownLogEnd | undefined {
  const { savedLog: disk, reportedLog } = server;
  if (disk === undefined) return reportedLog.end && { ...reportedLog.end, isSaved: false };
  return isSettled(server) ? { ...logEnd(disk), isSaved: true } : undefined;
}

/** Returns the highest index that the service has received, including what its snapshot covered at boot. */
export function appliedBy({ applied, booted }: ObservedNode): number {
  return Math.max(applied, booted?.base ?? 0);
}

/** Returns the term of the request or reply that started a turn. */
export function termOfTrigger({ kind }: Trigger, call: ObservedCall | undefined): number | undefined {
  if (kind === "deliver") return call?.request?.term;
  return kind === "return" ? call?.reply?.term : undefined;
}

/** Whether a reply was sent in the same turn in which its request arrived. */
export function isOfTurn({ trigger, waited }: Turn, { call }: EventOf<"answer">): boolean {
  return [trigger, ...waited].some((each) => each.kind === "deliver" && each.call === call);
}

/** Whether no other request arrived between a request and its reply. If so, the reply is based on the saved log. */
export function isAnsweredAlone({ delivery }: ObservedCall, { requestsReceived, incarnation }: ObservedNode): boolean {
  return delivery !== undefined && delivery.incarnation === incarnation && delivery.number === requestsReceived;
}
