/**
 * Defines a protocol's picture, which tells the timeline page how to draw its runs: which server state is shown, and
 * how messages are labeled.
 */
import { abridge } from "../base/text/abridge";
import { methodName, type JsonText, type NodeId, type RpcPart } from "../engine/trace/event";
import type { Numbers } from "../engine/trace/numbers";
import type { Known, ServerRole, ObservedState } from "./server-state";
import type { Servers } from "./server-tracker";

export interface StateFact {
  name: string;
  text: Known<string>;
}

export interface MessageToLabel {
  /** The RPC's method, such as `Raft.requestVote`. */
  method: string;
  part: RpcPart;
  json: JsonText;
}

/** A message's category: it carries entries, is a heartbeat, accepts a request or rejects one. */
export type Gist = "entries" | "heartbeat" | "yes" | "no";

/** A leader's nextIndex and matchIndex for one server. */
export interface PeerProgress {
  next: number | undefined;
  match: number | undefined;
}

export interface Picture<S extends ObservedState = ObservedState> {
  /** The protocol's names for "term" and "index", if they differ from Raft's. */
  numbers?: Numbers;
  /** The protocol's words for "snapshot" and "committed", if they differ from Raft's. */
  logWords?: { snapshot: string; committed: string };
  servers(count: number): Servers<S>;
  /** Returns a server's known state, in display order. */
  factsOf(state: S, nameOf: (node: NodeId) => string): StateFact[];
  labelOf(message: MessageToLabel): string;
  gistOf?(message: MessageToLabel): Gist | undefined;
  /** Returns a short note to show below a server's role, such as `voted for S1`. */
  noteOf?(state: S, nameOf: (node: NodeId) => string): string | undefined;
  /** Returns the leader's view of how far another server has caught up. */
  progressOf?(leader: S, server: number): PeerProgress | undefined;
  /** Returns the last index of a server's log, for cases in which the log's entries aren't known. */
  endOf?(state: S): number | undefined;
}

/** Returns a protocol's word for a role, such as "primary" for a leader. */
export function roleWord(picture: Picture, role: ServerRole): string {
  const facts = picture.factsOf({ ...picture.servers(0).blank, role: { value: role } }, String);
  return facts.find(({ name }) => name === "role")?.text.value ?? role;
}

export function formatKnown<T>({ value, isInferred }: Known<T>, format: (value: T) => string = String): Known<string> {
  return value === undefined ? {} : { value: format(value), ...(isInferred && { isInferred }) };
}

/** Describes the end of a log: `to 7, last term 2`. */
export function logWords(log: ObservedState["log"]): Known<string> {
  return formatKnown(log, ({ first, length, entries }) => {
    if (length === 0) return first === 1 ? "empty" : `snapshot to ${first - 1}`;
    return `to ${first + length - 1}, last term ${entries[length - 1].term ?? "?"}`;
  });
}

/** Labels a message of an unknown format with the start of its JSON. */
export function plainLabel({ method, part, json }: MessageToLabel): string {
  return `${part === "reply" ? "→" : methodName(method)} ${abridge(json, ({ length }) => length <= 32)}`;
}
