/** Sends the submission's RPCs, and dispatches incoming requests to its handlers. */
import {
  follow,
  getOwnPropertyDescriptor,
  getOwnPropertyNames,
  getPrototypeOf,
  hasOwn,
  indexOf,
  isSafeInteger,
} from "./builtins";
import { ObjectPrototype, own, parse, PromiseBuiltin, put, setAdd, setHas, slice } from "./builtins";
import { didYouMean } from "../near-name";
import { isValidMethodName, KILL_IS_NO_RPC, USUAL_SERVER } from "../wire";
import { toJson } from "./json";
import { countCall } from "./busy-line";
import { emit } from "./outbox";
import { misuse, show, reportError, reportNoHandler } from "./thrown";
import { node, type MethodParts } from "./node";

/** The name of the replica's class, such as `Raft`. */
let className = "";
let serverNames: readonly string[] = [];

/** Sets the classes that RPCs may name. Call it before the submission's modules run. */
export function setCallableClasses(replica: string, servers: readonly string[] | undefined): void {
  serverNames = servers ?? [USUAL_SERVER];
  className = replica;
}

function checkMethod(method: unknown): void {
  if (typeof method !== "string" || !isValidMethodName(method, className, serverNames)) {
    throw misuse(`call needs a method name such as "${className}.x" or "${serverNames[0]}.x", but got ${show(method)}`);
  }
  const dot = indexOf(method, ".");
  const owner = slice(method, 0, dot);
  const target = node.targets[owner];
  if (target === undefined) return; // a clerk or a half-built server can't check the name, so the receiver will
  const name = slice(method, dot + 1);
  if (handlerOf(target, name) === undefined)
    throw misuse(`calls "${method}", but ${describeMissingMethod(target, owner, name)}`, "no-such-method");
  setAdd(node.methods, method);
}

/** Returns the end of an error message: `class Raft has no public method requestVotes. Did you mean requestVote?` */
function describeMissingMethod(target: object, owner: string, name: string): string {
  if (name === "kill") return KILL_IS_NO_RPC;
  const names: string[] = [];
  for (let each = target; each !== ObjectPrototype && each !== null; each = getPrototypeOf(each) as object) {
    const own = getOwnPropertyNames(each);
    for (let i = 0; i < own.length; i++) {
      if (handlerOf(target, own[i]!) !== undefined) put(names, names.length, own[i]);
    }
  }
  return `class ${owner} has no public method ${name}${didYouMean(name, names)}`;
}

function call(to: number, method: string, args: unknown): Promise<unknown> {
  if (!setHas(node.methods, method)) checkMethod(method);
  const json = toJson(args, 'RPC argument of "' + method + '"', "args");
  countCall();
  const id = ++node.lastCall;
  emit("send", id, to, method, json);
  return new PromiseBuiltin((resolve) => (node.calls[id] = resolve));
}

interface PeerHandle {
  call(method: string, args: unknown): Promise<unknown>;
}

function peerAt(to: number): PeerHandle {
  return { call: (method: string, args: unknown) => call(to, method, args) };
}

/** Returns the submission's `peers` array. `servers` is its length, and `first` is the number of its first server. */
export function createPeers(servers: number, first = 0): PeerHandle[] {
  const peers: PeerHandle[] = [];
  for (let i = 0; i < servers; i++) put(peers, i, peerAt(first + i));
  return peers;
}

/** Returns the submission's `connect` function, which looks up a server by its name. */
export function createConnect(servers: number): (name: unknown) => PeerHandle {
  return (name) => {
    const to = typeof name === "string" ? +slice(name, 1) : -1;
    if (isSafeInteger(to) && to >= 0 && to < servers && name === "S" + to) return peerAt(to);
    throw misuse(`connect needs the name of a server, from "S0" to "S${servers - 1}", but got ${show(name)}`);
  };
}

/** Resolves one of this realm's calls with the parsed reply, or with undefined if there is none. */
export function settle(id: number, reply: string | undefined): void {
  const resolve = node.calls[id];
  if (resolve === undefined) return;
  node.calls[id] = undefined;
  resolve(reply === undefined ? undefined : parse(reply));
}

function answer(id: number, method: string, reply: unknown): void {
  emit("answer", id, reply === undefined ? "null" : toJson(reply, 'reply of "' + method + '"', "reply"));
}

function isPromiseLike(value: unknown): boolean {
  return typeof value === "object" && value !== null && typeof (value as { then?: unknown }).then === "function";
}

/** Whether the method is public but must not be called as an RPC. */
function isReservedMethod(name: string): boolean {
  return name === "constructor" || name === "kill";
}

function isFromObjectPrototype(name: string, found: unknown): boolean {
  return hasOwn(ObjectPrototype, name) && found === own(getOwnPropertyDescriptor(ObjectPrototype, name)!, "value");
}

function handlerOf(target: object, name: string): ((args: unknown) => unknown) | undefined {
  if (isReservedMethod(name)) return undefined;
  const found = (target as Record<string, unknown>)[name];
  return typeof found === "function" && !isFromObjectPrototype(name, found)
    ? (found as (args: unknown) => unknown)
    : undefined;
}

/** Returns the class that has this handler, or else the replica's class. */
function findOwnerClass(name: string): string {
  const owners = getOwnPropertyNames(node.targets);
  for (let i = 0; i < owners.length; i++) if (handlerOf(node.targets[owners[i]]!, name) !== undefined) return owners[i];
  return className;
}

/**
 * Splits `Raft.x`. The parts are cached, because V8 finds a property faster if it has seen the very same string before.
 */
function splitMethod(method: string): MethodParts {
  const dot = indexOf(method, ".");
  return (node.methodParts[method] ??= {
    className: slice(method, 0, dot),
    name: dot < 0 ? undefined : slice(method, dot + 1),
  });
}

/**
 * Dispatches an incoming request. The error message for an unknown method omits the caller's name, which only the host
 * knows and prepends later.
 */
export function serve(id: number, method: string, args: string): void {
  const { className, name } = splitMethod(method);
  if (name === undefined)
    return reportNoHandler(
      `called "${method}", but the name must start with its class, as in "${findOwnerClass(method)}.${method}"`,
    );
  const target = node.targets[className];
  if (target === undefined) return reportNoHandler(`called "${method}", but this server has no ${className}`);
  const handler = handlerOf(target, name);
  if (handler === undefined) {
    return reportNoHandler(`called "${method}", but ${describeMissingMethod(target, className, name)}`);
  }
  const reply = (target as Record<string, (args: unknown) => unknown>)[name]!(parse(args));
  if (!isPromiseLike(reply)) return answer(id, method, reply);
  void follow(
    reply,
    (value) => {
      try {
        answer(id, method, value);
      } catch (error) {
        reportError("throw", error);
      }
    },
    (error) => reportError("throw", error),
  );
}
