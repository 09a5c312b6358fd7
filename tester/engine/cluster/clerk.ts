/**
 * A scenario's handle to one clerk (a client of the replicated service), and the encoding of its operations and their
 * results.
 */
import type { Json } from "../trace/json-value";
import type { OperationSignature, ServiceInterface } from "../runtime/entries";
import type { EventIn } from "../runtime/mailbox";
import type { NodeId } from "../trace/event";
import { isJson } from "../trace/json-text";
import { resultOf, formatCall, type ClerkAnswer, type ClerkRequest } from "../trace/operations";

type ClerkService = Pick<ServiceInterface, "name" | "operations">;

/** A client of the lab part's service. Each clerk has its own globals, and runs at most one operation at a time. */
export class Clerk {
  /** The operation in progress, if there is one. */
  open: ClerkRequest | undefined;
  /** The most recent operation, whether or not it has returned. */
  last: ClerkRequest | undefined;
  /** The duration of the clerk's slowest operation so far, in ms. */
  longestMs = 0;

  constructor(
    /** The clerk's node number, as used in events and faults. */
    readonly id: NodeId,
    private readonly service: ClerkService,
    private readonly nowMs: () => number,
    private readonly operate: (
      clerk: NodeId,
      request: ClerkRequest,
      onAnswer: (text: string | undefined) => void,
    ) => void,
  ) {}

  /** Describes the most recent operation, such as `C0's get("x")`. @internal */
  describeLastOperation(names: { name(node: NodeId): string }): string {
    return `${names.name(this.id)}'s ${formatCall(this.last!)}`;
  }

  /** Short for `ask("get", key)`. */
  async get(key: string): Promise<string> {
    return await this.ask<string>("get", key);
  }

  /** Short for `ask("put", key, value)`. */
  async put(key: string, value: string): Promise<void> {
    await this.ask("put", key, value);
  }

  /** Short for `ask("append", key, value)`. */
  async append(key: string, value: string): Promise<void> {
    await this.ask("append", key, value);
  }

  /** Starts an operation, and resolves with its result. The promise stays pending if the service never replies. */
  ask<Result = Json>(op: string, ...args: Json[]): Promise<Result> {
    if (this.open !== undefined)
      throw new Error("this scenario starts an operation on a clerk that is still running another one");
    const request = buildRequest(this.service, op, args);
    this.last = request;
    this.open = request;
    const beganAtMs = this.nowMs();
    return new Promise((resolve) => {
      this.operate(this.id, request, (text) => {
        this.open = undefined;
        this.longestMs = Math.max(this.longestMs, this.nowMs() - beganAtMs);
        resolve(resultOf(encodeAnswer(request.args !== undefined, text)) as Result);
      });
    });
  }
}

/**
 * Whether an operation has the shape of a key/value operation: a read that takes a key and returns a string, or a write
 * that takes a key and a value and returns nothing. A trace stores these in a short form (trace/operations.ts).
 */
function isOnStrings({ takes, returns, isWrite }: OperationSignature): boolean {
  return `${Object.values(takes).join()}:${returns}` === (isWrite ? "string,string:void" : "string:string");
}

/** Whether one of these operations has this name, and takes such arguments. */
export function acceptsArguments(operations: ClerkService["operations"], op: string, args: readonly Json[]): boolean {
  if (!Object.hasOwn(operations, op)) return false;
  const types = Object.values(operations[op].takes);
  const isOfType = (type: string, i: number): boolean =>
    !["string", "number", "boolean"].includes(type) || typeof args[i] === type;
  return types.length === args.length && types.every(isOfType);
}

/**
 * Checks a call against the service's interface, and encodes it. A key/value operation gets `key` and `value`. Any
 * other operation gets `args`, its arguments as JSON, so the presence of `args` tells the two forms apart.
 */
function buildRequest({ name, operations }: ClerkService, op: string, args: readonly Json[]): ClerkRequest {
  if (!Object.hasOwn(operations, op))
    throw new Error(`this scenario calls ${op}, but the service "${name}" has no such operation`);
  const signature = operations[op];
  const parameters = Object.keys(signature.takes);
  if (args.length !== parameters.length)
    throw new Error(
      `this scenario calls ${op}(${parameters.join(", ")}) with the wrong number of arguments: ${JSON.stringify(args)}`,
    );
  if (!isOnStrings(signature)) return { op, key: "", args: JSON.stringify(args), isWrite: signature.isWrite };
  const [key, value] = args as string[];
  return signature.isWrite ? { op, key, value } : { op, key };
}

/** Returns the event that starts an operation in a clerk's realm. */
export function buildOperationEvent(
  operation: number,
  { op, key, value, args, isWrite = false }: ClerkRequest,
): EventIn {
  return args === undefined ? ["operation", operation, op, key, value] : ["ask", operation, op, args, isWrite];
}

/**
 * Converts a clerk's result to the fields of an `ok` event. A trace embeds `reply` as raw JSON, so it must be valid.
 */
export function encodeAnswer(isInJson: boolean, text: string | undefined): ClerkAnswer {
  return isInJson && text !== undefined && isJson(text) && !text.includes("\n") ? { reply: text } : { value: text };
}
