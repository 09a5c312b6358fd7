/** The state of each server and each RPC, as far as the trace has revealed it. */
import type { EventOf, NodeId } from "../../engine/trace/event";
import type { LogEnd, RaftReply, RaftRequest } from "./message";
import { logEnd, type Saved } from "./saved-state";
import type { ReportedLog } from "./reported-log";
import type { Trigger, Turn } from "../../engine/trace/turns";

/** A server's term, role and saved state at one point in time. */
export interface ServerSummary {
  /** The term that getState reported. */
  term: number;
  isLeader: boolean;
  /** The saved state, or undefined if it can't be read. */
  disk: Saved | undefined;
}

/** An RPC and its outcome. */
export interface SeenCall {
  send: EventOf<"send">;
  request: RaftRequest | undefined;
  /** Whether it is a pre-vote or a similar query, for a term that the sender hasn't entered. */
  isProbe: boolean;
  /** Whether the sender was leader. If so, the request counts as a heartbeat regardless of its content. */
  isByLeader: boolean;
  /** The sender's incarnation when it sent the request. */
  incarnation: number;
  answer?: EventOf<"answer">;
  /** The parsed reply. It is empty if duplicates of the request got different replies. */
  reply?: RaftReply;
  isSettled?: true;
  /** Whether the reply reached the sender. */
  isReturned?: true;
  /** Set once the request has reached its handler. */
  delivery?: Delivery;
}

export interface Delivery {
  at: EventOf<"deliver">;
  incarnation: number;
  before: ServerSummary;
  isMerged: boolean;
  /** Whether the server's saved log matched its log in memory at that time. */
  isSettled: boolean;
  /** The number of requests that the server had received in this incarnation, including this one. */
  number: number;
}

/** The state of one server or clerk, as far as the trace has revealed it. */
export interface Seen extends ServerSummary {
  id: NodeId;
  incarnation: number;
  /** The event number of the server's last boot. */
  bootAt: number;
  isUp: boolean;
  /** The saved state at the last boot, and whether anything was saved since. */
  booted: Saved | undefined;
  hasSaved: boolean;
  /** The highest index applied in this incarnation. */
  applied: number;
  /** The number of requests received in this incarnation. */
  heard: number;
  /** The requests that the server hasn't replied to, and that may have changed its log in memory. */
  pending: Set<number>;
  /** The last accepted command that hasn't appeared in a save yet, and the number of saves since it was accepted. */
  taken: { index: number; saves: number } | undefined;
  /** The lowest index after which an AppendEntries may have truncated the log in this incarnation. */
  cutAfter: number;
  /** The last save, and the snapshot on disk. */
  save?: EventOf<"save">;
  snapshot?: string;
  /** Whether no server saves anything in this run, as in many programs before Lab 2C. The disks then don't show the logs. */
  savesNothing: boolean;
  /** Whether the tester has called `kill`. */
  isKilled: boolean;
  /** Whether the server received a partly unreadable message in this incarnation. If so, its commit index is unknown. */
  hasUnread: boolean;
  /** The last term in which the server received an unreadable message as leader. That message may have been an acknowledgment. */
  unreadAsLeader: number;
  /** The last term in which the server received an unreadable message while not leader. That message may have been a vote. */
  unreadCandidacy: number;
  /** The server's log, as reported by its own messages. */
  told: ReportedLog;
  /** The terms in which the server was a candidate in this incarnation. */
  stood: Set<number>;
  /** The terms in which the server was leader in this incarnation. */
  led: Set<number>;
}

/**
 * Whether a server's saved log matches its log in memory: no command or request is waiting to be saved, ignoring the call `but`.
 */
export function isSettled({ pending, taken, savesNothing }: Seen, but?: number): boolean {
  return (
    !savesNothing &&
    taken === undefined &&
    (pending.size === 0 || (pending.size === 1 && but !== undefined && pending.has(but)))
  );
}

/** Returns a lower bound on the end of a server's log, from its saved state or else from its own messages. */
export function ownEnd(server: Seen): (LogEnd & { how: "saved" | "sent or confirmed" }) | undefined {
  const { disk, savesNothing, told } = server;
  if (disk === undefined || savesNothing) return told.end && { ...told.end, how: "sent or confirmed" };
  return isSettled(server) ? { ...logEnd(disk), how: "saved" } : undefined;
}

/** Returns the highest index that the service has received. After a restart, that includes what the snapshot covers. */
export function appliedBy({ applied, booted }: Seen): number {
  return Math.max(applied, booted?.base ?? 0);
}

/** Returns the term of the request or reply that started a turn. */
export function termOfTrigger({ kind }: Trigger, call: SeenCall | undefined): number | undefined {
  if (kind === "deliver") return call?.request?.term;
  return kind === "return" ? call?.reply?.term : undefined;
}

/** Whether a reply was sent in the same turn in which its request arrived. */
export function isOfTurn({ trigger, waited }: Turn, { call }: EventOf<"answer">): boolean {
  return [trigger, ...waited].some((each) => each.kind === "deliver" && each.call === call);
}

/** Whether the server replies before it receives another request. If so, it based the reply on the log that is on its disk. */
export function isAnsweredAlone({ delivery }: SeenCall, { heard, incarnation }: Seen): boolean {
  return delivery !== undefined && delivery.incarnation === incarnation && delivery.number === heard;
}
