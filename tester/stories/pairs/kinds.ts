/** Sorts a program's messages into kinds, without knowing what their fields mean. */
import type { Message } from "../../engine/net/message";
import type { JsonText } from "../../engine/trace/event";

/** Objects that are nested deeper than this hold a service's data, whose shape says nothing about the message. */
const DEPTH_MAX = 2;

/** Matches a string such as `ErrWrongLeader`, which names a case instead of carrying data. */
const TAG = /^[A-Za-z_-]{0,24}$/;

/**
 * Returns a message's method and shape: its keys, booleans and tags, which numbers are negative, and which lists are
 * empty.
 */
export function kindOf(method: string, text: JsonText): string {
  return `${method} ${shapeOf(JSON.parse(text), 0)}`;
}

function shapeOf(value: unknown, depth: number): string {
  if (typeof value === "number") return value < 0 ? "-" : "#";
  if (typeof value === "string") return TAG.test(value) ? `"${value}"` : "text";
  if (typeof value !== "object" || value === null) return String(value);
  // A list at the top is a tuple of fields.
  if (Array.isArray(value) && depth > 0) return value.length === 0 ? "[]" : "list";
  if (depth === DEPTH_MAX) return "object";
  const fields = Object.entries(value).map(([key, field]) => `${key}:${shapeOf(field, depth + 1)}`);
  return `{${fields.join()}}`;
}

/** Remembers the kinds of message that each link has carried. A reply's kind includes that of its request. */
export class KindsSeen {
  private readonly seen = new Set<string>();

  /** @param requests the requests that replies may answer. The list may keep growing. */
  constructor(private readonly requests: readonly Message[]) {}

  /** Notes a message, and returns whether it is the first of its kind on its link. */
  isFirst({ from, to, part, call, method, text }: Message): boolean {
    const request = part === "reply" ? this.requests.find((each) => each.call === call) : undefined;
    const kind = `${from} ${to} ${part} ${kindOf(method, text)} ${request && kindOf(method, request.text)}`;
    return this.seen.size < this.seen.add(kind).size;
  }
}
