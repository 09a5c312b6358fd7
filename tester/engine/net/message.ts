import type { JsonText, NodeId, RpcPart } from "../trace/event";

/** A request or a reply in transit. */
export interface Message {
  readonly part: RpcPart;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The call's number, unique in the run. */
  readonly call: number;
  /**
   * The message's number on its link, from 0, which determines its delay and loss. A duplicate has the original's
   * number.
   */
  readonly number: number;
  /** The RPC's method name, in both the request and the reply. */
  readonly method: string;
  readonly text: JsonText;
  /**
   * True for a reply. Also true for a request from A to B that is sent at the instant A gets a message from B, because
   * some programs respond with a request instead of a reply.
   */
  readonly isAnswer: boolean;
  /** 0 for the original message. Duplicates of a request are numbered from 1. */
  readonly copy: number;
  readonly sentAtUs: number;
  /** The time at which the RPC fails if the receiver is unreachable. */
  readonly unreachableAtUs: number;
}

/** Selects messages for a hold or a capture. An omitted field matches every message. */
export interface Selector {
  from?: NodeId | readonly NodeId[] | undefined;
  to?: NodeId | readonly NodeId[] | undefined;
  part?: RpcPart | "answer";
  /**
   * A method name such as `"Raft.appendEntries"`. Use it only for steering: no verdict may depend on a submission's
   * names.
   */
  method?: string;
  /** An additional condition on the message. */
  where?: (message: Message) => boolean;
}

export function matches(selector: Selector, message: Message): boolean {
  return (
    isBetween(selector, message.from, message.to) &&
    isOfPart(selector, message) &&
    (selector.method === undefined || selector.method === message.method) &&
    (selector.where === undefined || selector.where(message))
  );
}

function isOfPart({ part }: Selector, message: Message): boolean {
  return part === "answer" ? message.isAnswer : part === undefined || part === message.part;
}

export function isBetween(selector: Selector, from: NodeId, to: NodeId): boolean {
  return covers(selector.from, from) && covers(selector.to, to);
}

function covers(selected: NodeId | readonly NodeId[] | undefined, node: NodeId): boolean {
  if (selected === undefined) return true;
  return typeof selected === "number" ? selected === node : selected.includes(node);
}

const PLURALS = { request: "requests", reply: "replies", answer: "answers", message: "messages" } as const;

/**
 * Describes the selected messages, such as `Raft.appendEntries requests from S0 to S1, S2`. Singular if `count` is 1.
 */
export function describeSelector(selector: Selector, name: (node: NodeId) => string, count?: number): string {
  const list = (nodes: NodeId | readonly NodeId[]): string => [nodes].flat().map(name).join(", ");
  const part = selector.part ?? "message";
  const what = [selector.method, count === 1 ? part : PLURALS[part]].filter((word) => word !== undefined);
  const from = selector.from === undefined ? "" : ` from ${list(selector.from)}`;
  const to = selector.to === undefined ? "" : ` to ${list(selector.to)}`;
  return what.join(" ") + from + to;
}
