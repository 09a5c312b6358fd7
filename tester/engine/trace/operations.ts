/**
 * Reads a clerk's operation from its events, which come in two forms.
 *
 * Simple string operations (a read with a string argument and result, or a write with two string arguments and no
 * result) are stored in `key` and `value`. Any other operation is stored as JSON in `args` and `reply`, with an empty
 * `key`.
 *
 * String operations keep their own form so that stored trace hashes stay valid.
 */
import type { Json } from "./json-value";
import type { EventOf } from "./event";

/** An operation that a clerk is asked to perform. */
export type ClerkRequest = Pick<EventOf<"invoke">, "op" | "key" | "value" | "args" | "isWrite">;

/** The result of a clerk's operation. */
export type ClerkAnswer = Pick<EventOf<"ok">, "value" | "reply">;

/** Returns the arguments of an `invoke` event. */
export function argumentsOf({ key, value, args }: ClerkRequest): Json[] {
  if (args !== undefined) return JSON.parse(args) as Json[];
  return value === undefined ? [key] : [key, value];
}

/** Returns the result of an `ok` event, or null if the operation has none. */
export function resultOf({ value, reply }: ClerkAnswer): Json {
  return reply === undefined ? (value ?? null) : (JSON.parse(reply) as Json);
}

export function isWrite(request: ClerkRequest): boolean {
  return request.isWrite ?? request.value !== undefined;
}

/** Formats an operation as a call, such as `put("x", "1")`. `shorten` is applied to each argument. */
export function formatCall(request: ClerkRequest, shorten = (text: string): string => text): string {
  const args = argumentsOf(request).map((each) => shorten(JSON.stringify(each)));
  return `${request.op}(${args.join(", ")})`;
}

/** Returns the result as JSON, or undefined if the operation has none. */
export function formatResult({ value, reply }: ClerkAnswer): string | undefined {
  return reply ?? (value === undefined ? undefined : JSON.stringify(value));
}
